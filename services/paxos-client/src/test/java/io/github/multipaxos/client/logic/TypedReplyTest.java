package io.github.multipaxos.client.logic;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.OutcomeUnknownException;
import io.github.multipaxos.client.Answer;
import io.github.multipaxos.client.envelope.Keyed;
import java.util.List;
import org.junit.jupiter.api.Test;

class TypedReplyTest {

  record Ship(String secret) {}

  @Test
  void anUnreadableResultNamesTheTypeOfItsRequestButNotTheValues() {
    TypedReply reply =
        request -> {
          throw new IllegalArgumentException("expected a boolean");
        };
    Ship ship = new Ship("1234");

    for (Object request : List.of(ship, new Keyed("key", 1, ship, null))) {
      assertThatThrownBy(() -> TypedReply.open(new Answer<>(reply, 1), request, false))
          .isInstanceOf(OutcomeUnknownException.class)
          .hasMessageContainingAll("result of Ship;", "another type", "expected a boolean")
          .hasMessageNotContaining("1234");
    }
  }
}

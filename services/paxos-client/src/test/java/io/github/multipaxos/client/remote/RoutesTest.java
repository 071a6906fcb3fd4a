package io.github.multipaxos.client.remote;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.client.wire.Address;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class RoutesTest {

  /** A client warns that it reaches no member only then, and not while one member restarts. */
  @Test
  void haveAllFailedOnlyWhenTheLastAddressHas() {
    Routes routes = new Routes(List.of(new Address("a", 7101), new Address("b", 7101)));

    for (Route route : routes.all()) {
      assertThat(routes.haveAllFailed()).isFalse();
      route.onFailure(new IOException("cannot connect"));
    }

    assertThat(routes.haveAllFailed()).isTrue();
  }
}

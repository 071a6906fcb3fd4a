package io.github.multipaxos.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import io.github.multipaxos.message.Message;
import io.github.multipaxos.model.NodeId;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Does for the router what the compiler of Java 21 does for a switch over a sealed type. */
class MessageRoutesTest {

  @Test
  void everyKindOfMessageHasExactlyOneBranchInTheRouter() {
    JavaClass router = MainClasses.ALL.get("io.github.multipaxos.protocol.MessageRouter");
    List<String> routed =
        router.getMethod("route", NodeId.class, Message.class).getInstanceofChecks().stream()
            .map(check -> check.getRawType().getName())
            .toList();

    assertThat(routed)
        .as("the branches of MessageRouter.route")
        .containsExactlyInAnyOrderElementsOf(kindsOf(Message.class).distinct().toList());
  }

  private static Stream<String> kindsOf(Class<?> type) {
    return type.isSealed()
        ? Arrays.stream(type.getPermittedSubclasses()).flatMap(MessageRoutesTest::kindsOf)
        : Stream.of(type.getName());
  }
}

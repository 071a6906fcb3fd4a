package io.github.multipaxos.testkit.conformance;

import static org.junit.jupiter.api.Assertions.assertFalse;

import io.github.multipaxos.message.Forward;
import io.github.multipaxos.message.Message;
import io.github.multipaxos.model.Decree;

/** Checks what {@code equals} does not: that a list of commands has not become flat on its way. */
final class FlatForms {
  private static final String RULE =
      "a list of commands may come back with staysFlat() only if it had it, because an earlier"
          + " release may have to read it";

  private FlatForms() {}

  static void assertNotGained(Decree given, Decree returned) {
    assertFalse(isFlat(returned) && !isFlat(given), RULE);
  }

  static void assertNotGained(Message given, Message returned) {
    assertFalse(isFlat(returned) && !isFlat(given), RULE);
  }

  private static boolean isFlat(Decree decree) {
    return decree instanceof Decree.CommandBatch batch && batch.commandList().staysFlat();
  }

  private static boolean isFlat(Message message) {
    return message instanceof Message.Accept accept
        ? isFlat(accept.decree())
        : message instanceof Forward forward && forward.commandList().staysFlat();
  }
}

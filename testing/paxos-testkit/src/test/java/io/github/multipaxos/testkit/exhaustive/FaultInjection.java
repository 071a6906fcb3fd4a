package io.github.multipaxos.testkit.exhaustive;

import io.github.multipaxos.message.Message;
import io.github.multipaxos.record.LogRecord;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * Injects faults into nodes, for tests of the explorer itself.
 *
 * @param recovers selects the records that a restarted node finds
 * @param replaces returns the message that is sent in place of the given one
 * @param waitsForDisk whether vows wait until their records are durable
 */
record FaultInjection(
    Predicate<LogRecord> recovers, UnaryOperator<Message> replaces, boolean waitsForDisk) {

  static final FaultInjection NONE =
      new FaultInjection(record -> true, UnaryOperator.identity(), true);

  FaultInjection recovering(Predicate<LogRecord> only) {
    return new FaultInjection(only, replaces, waitsForDisk);
  }

  FaultInjection replacing(UnaryOperator<Message> replacement) {
    return new FaultInjection(recovers, replacement, waitsForDisk);
  }

  FaultInjection withoutWaiting() {
    return new FaultInjection(recovers, replaces, false);
  }
}

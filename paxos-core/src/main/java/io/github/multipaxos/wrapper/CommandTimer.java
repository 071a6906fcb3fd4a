package io.github.multipaxos.wrapper;

import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Tells a state machine that times its requests when they begin and end. The thread that applies
 * calls it.
 */
public interface CommandTimer {

  /** The default of the setting {@code slow-request-threshold}. */
  Duration DEFAULT_THRESHOLD = Duration.ofSeconds(1);

  /** Stands for a time that is not known. */
  long UNKNOWN = Long.MIN_VALUE;

  /** The timer of a state machine that times nothing. */
  CommandTimer NONE = new CommandTimer() {};

  /** Called once, when the node starts. */
  default void attach(String cluster, LongSupplier clock, Duration slowThreshold) {}

  /** Says that the commands of a slot begin or go on. It is not called for a replayed slot. */
  default void enterSlot(long slot, long nowNanos) {}

  /** Says that no command follows for now. */
  default void leaveSlot() {}

  /** Says that a command has ended, which this node had taken from its caller at this time. */
  default void endCommand(long takenNanos) {}

  /** Says that a read has ended. */
  default void endRead(long slot, long takenNanos, long deadlineNanos) {}
}

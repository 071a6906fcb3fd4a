package io.github.multipaxos.log.tool;

import io.github.multipaxos.node.state.SlotJump;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;

/**
 * Refuses to continue old data with a clock that is behind it (rule L20). Data cannot tell whether
 * another cluster has continued it before, so only the clock lifts a {@link SlotJump} above that
 * cluster. A longer jump would be no remedy: the next one, with a right clock, would be below it.
 */
public final class ClockCheck {

  /** Members tolerate as much between their clocks (rule T3). */
  private static final Duration TOLERANCE = Duration.ofSeconds(5);

  private ClockCheck() {}

  /** Throws if the time {@code now} is before the time at which the data was {@code written}. */
  public static void require(Instant written, Instant now) throws IOException {
    if (now.plus(TOLERANCE).isBefore(written)) {
      throw new IOException(
          "the clock of this machine shows "
              + now
              + ", but the data was written at "
              + written
              + ". With a clock that is behind, the new cluster can repeat ids, fencing tokens and"
              + " the keys of outboxes, whose receivers then drop new rows. Correct the clock, and"
              + " repeat the command. If it is right, and that of the old cluster was ahead, add"
              + " --trust-clock");
    }
  }
}

package io.github.multipaxos.client.remote;

import java.time.Duration;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Compares the member in use with a rival, by sending both the same probe at the same time. The
 * favourite wins unless it is clearly slower in three rounds. A round begins only after the last
 * has ended, so that one pause of a member cannot decide. Used only by the client's event loop.
 */
final class Race {

  /** A difference of less than this is no reason to move. */
  static final long MARGIN_NANOS = 20_000_000;

  private static final int ROUNDS = 3;
  private static final long BREAK_NANOS = 200_000_000;
  private static final long TIMEOUT_NANOS = 2_000_000_000;
  private static final long NEVER = Long.MAX_VALUE / 4;

  /** A probe waits behind the client's own bytes. This is what one takes at 10 Mbit/s. */
  private static final long NANOS_PER_BYTE = 800;

  final ServerConnection rival;
  private final ServerConnection present;
  private final long clusterId;
  private final long timeoutNanos;
  private final LongSupplier nanos;
  private @Nullable Round round;
  private long nextRoundNanos;
  private int lostRounds;

  private record Round(Lap ofPresent, Lap ofRival, long excusedNanos) {}

  /** The way of one probe. */
  private final class Lap {
    private final long sentNanos = nanos.getAsLong();

    /** Negative while the probe is under way; {@code NEVER} if it has failed. */
    private long tookNanos = -1;

    Lap(Call<?> probe, ServerConnection connection) {
      var _ =
          probe.result.whenComplete(
              (reply, failure) -> tookNanos = failure == null ? elapsed() : NEVER);
      connection.start(probe, clusterId, 0);
    }

    private long elapsed() {
      return nanos.getAsLong() - sentNanos;
    }

    boolean hasEnded() {
      return tookNanos >= 0 || elapsed() >= timeoutNanos;
    }

    boolean isAnswered() {
      return tookNanos >= 0 && tookNanos != NEVER;
    }

    /** Returns the time of the answer, or the least that it can still be. */
    long took() {
      if (tookNanos >= 0) {
        return tookNanos;
      }
      return hasEnded() ? NEVER : elapsed();
    }
  }

  /**
   * Creates a race, which sends nothing yet.
   *
   * @param delayNanos how long the member in use takes to answer
   */
  Race(
      ServerConnection present,
      ServerConnection rival,
      long clusterId,
      long delayNanos,
      LongSupplier nanos) {
    this.present = present;
    this.rival = rival;
    this.clusterId = clusterId;
    this.timeoutNanos = TIMEOUT_NANOS + 2 * delayNanos;
    this.nanos = nanos;
    this.nextRoundNanos = nanos.getAsLong();
  }

  static boolean isClearlySlower(long nanos, long thanNanos) {
    return nanos > 2 * thanNanos && nanos - thanNanos > MARGIN_NANOS;
  }

  /**
   * Takes the next step, and returns the winner; null while there is none.
   *
   * @param sample a recent request, of which the probes are made
   */
  @Nullable ServerConnection step(Call<?> sample, boolean favoursRival) {
    ServerConnection favourite = favoursRival ? rival : present;
    if (round != null) {
      return judge(round, favoursRival);
    } else if (nanos.getAsLong() - nextRoundNanos >= 0) {
      Duration timeout = Duration.ofNanos(timeoutNanos);
      Call<?> probe = sample.probe(timeout);
      if (!probe.isUrgent && !present.hasRoomFor(probe)) {
        return favourite; // the client's own queries would slow down any member
      }
      long excused = present.bytesUnderWay() * NANOS_PER_BYTE;
      round = new Round(new Lap(probe, present), new Lap(sample.probe(timeout), rival), excused);
    }
    return null;
  }

  private @Nullable ServerConnection judge(Round last, boolean favoursRival) {
    Lap favourite = favoursRival ? last.ofRival() : last.ofPresent();
    Lap other = favoursRival ? last.ofPresent() : last.ofRival();
    long excused = favoursRival ? 0 : last.excusedNanos();
    if (favourite.isAnswered() && !isClearlySlower(favourite.took() - excused, other.took())) {
      return favoursRival ? rival : present;
    } else if (!favourite.hasEnded() || !other.hasEnded()) {
      return null;
    } else if (!other.isAnswered() || excused >= timeoutNanos) {
      return present;
    } else if (++lostRounds == ROUNDS) {
      return favoursRival ? present : rival;
    }
    round = null;
    nextRoundNanos = nanos.getAsLong() + BREAK_NANOS;
    return null;
  }
}

package io.github.multipaxos.node.client;

import static io.github.multipaxos.retry.Shedding.SHORT_WAIT_NANOS;

import io.github.multipaxos.OutcomeUnknownException;
import io.github.multipaxos.PaxosException;
import io.github.multipaxos.retry.Shedding;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Limits the operations of one kind that a node has sent and not finished, so that the wait for the
 * state machine stays short. Nothing can overtake or withdraw a chosen command.
 *
 * <p>One operation at a time is measured, the probe. If it took {@code t} as the last of {@code n}
 * operations, then {@code n * target / t} can finish within the target (Little's law). Each probe
 * sets the limit anew, so a pause or an election is forgotten after one round trip.
 */
final class Window {

  private static final int FIRST_LIMIT = 16;

  /**
   * The next operations may be dearer than those measured, so the limit stays near what is used.
   */
  private static final int MAX_GROWTH = 8;

  private final LongSupplier clock;
  private final long maxDelayNanos;
  private final Runnable onRoom;
  private final AtomicInteger inFlight = new AtomicInteger();
  private volatile int limit = FIRST_LIMIT;
  private volatile @Nullable PendingOperation<?> probe;
  private volatile int probeRank;
  private volatile long expectedNanos;

  // The rest is guarded by this.
  private long probeSentNanos;
  private int liveRank; // without the commands that have timed out, which may be applied already
  private long probeDueNanos; // after it was sent; negative until it waits for the state machine
  private boolean isProbeCrowded;
  private long answeredNanos;
  private long leastNanos = Long.MAX_VALUE;
  private long lastNanos;
  private long lastNanosEach;
  private long nanosEach;
  private long queryNanos = -1; // a moving mean; negative for commands
  private int slowProbes;
  private int carefulProbes;
  private int timedOut;
  private int owed;
  private long owedSlot;

  /**
   * Creates an empty window.
   *
   * @param maxDelayNanos how much longer than the fastest an operation may take in all
   * @param onRoom called when an operation has ended
   */
  Window(LongSupplier clock, long maxDelayNanos, Runnable onRoom) {
    this.clock = clock;
    this.maxDelayNanos = maxDelayNanos;
    this.onRoom = onRoom;
    this.answeredNanos = clock.getAsLong();
  }

  /** Threads that ask at the same time may each exceed the limit by one. */
  boolean hasRoom() {
    return inFlight.get() < limit;
  }

  /** Counts an operation that is about to be sent. */
  void enter(PendingOperation<?> operation, long nowNanos) {
    operation.setWindow(this);
    int rank = inFlight.incrementAndGet();
    // The first operation of a batch takes as long as the last, but says nothing of its size.
    if (probe == null || rank / 2 >= probeRank || (rank >= limit && rank > probeRank)) {
      beginProbe(operation, rank, nowNanos);
    }
  }

  private synchronized void beginProbe(PendingOperation<?> operation, int rank, long nowNanos) {
    probe = operation;
    probeRank = rank;
    liveRank = Math.max(1, rank - timedOut - owed);
    probeSentNanos = nowNanos;
    probeDueNanos = -1;
    isProbeCrowded = false;
    boolean isAlone = rank == 1 && nowNanos == operation.beganNanos(); // it has not waited
    if (isAlone && nowNanos - answeredNanos > SHORT_WAIT_NANOS) { // the load has ended
      lastNanos = 0;
      expectedNanos = 0;
      slowProbes = 0;
      if (nowNanos - answeredNanos > Shedding.CALM_NANOS) { // as TCP does after idleness
        limit = Math.min(limit, FIRST_LIMIT);
      }
    }
  }

  /** Forgets the least delay, because a new leader may be farther away. */
  synchronized void onNewLeader() {
    leastNanos = Long.MAX_VALUE;
  }

  /** Returns the operation that is being measured. */
  @Nullable PendingOperation<?> probe() {
    return probe;
  }

  /** Reports that the protocol is done with an operation, which now waits for the state machine. */
  synchronized void onDue(PendingOperation<?> operation) {
    if (operation == probe && probeDueNanos < 0) {
      probeDueNanos = Math.max(0, clock.getAsLong() - probeSentNanos);
    }
  }

  /** Reports that other groups have delayed a step. Their operations count in no rank here. */
  void onCrowded() {
    if (probe != null) {
      synchronized (this) {
        isProbeCrowded = true;
      }
    }
  }

  long nanos() {
    return clock.getAsLong();
  }

  /** Reports how long the query of a probe has run. */
  synchronized void onQuery(long nanos) {
    queryNanos = queryNanos < 0 ? nanos : queryNanos + (nanos - queryNanos) / 4;
  }

  /** Frees the place of an operation, unless it is a command that may still be applied. */
  void onEnd(PendingOperation<?> operation, @Nullable Throwable failure) {
    if (operation == probe) {
      endProbe(operation, !(failure instanceof PaxosException));
    }
    if (failure instanceof OutcomeUnknownException) {
      synchronized (this) {
        timedOut++;
      }
    } else {
      inFlight.decrementAndGet();
      onRoom.run();
    }
  }

  private synchronized void endProbe(PendingOperation<?> operation, boolean isAnswered) {
    if (operation != probe) {
      return;
    }
    probe = null;
    if (!isAnswered) {
      if (probeDueNanos >= 0) {
        onProbeOverdue(operation);
      }
      return;
    }
    answeredNanos = clock.getAsLong();
    long took = Math.max(1, answeredNanos - probeSentNanos);
    long line = probeDueNanos > took - took / 8 ? probeDueNanos : 0; // if it hardly waited
    long alone = probeDueNanos < 0 ? took : probeDueNanos + (took - probeDueNanos) / probeRank;
    if (isProbeCrowded) { // or the groups of a host would take each other's load for a slow line
      line = 0;
      alone = leastNanos == Long.MAX_VALUE ? 0 : alone;
    }
    // So few operations do not slow the consensus, so the line or the disk has become slower.
    leastNanos = Math.max(Math.min(leastNanos, alone), probeRank <= FIRST_LIMIT ? line : 0);
    long target = target(operation, took);
    boolean isTooSmall = probeRank >= limit && carefulProbes == 0;
    long most = Math.max(FIRST_LIMIT, (long) probeRank * (isTooSmall ? MAX_GROWTH : 2));
    // More operations would not lengthen the line.
    long fixed = took < target ? Math.min(leastNanos, line) : 0;
    int fitting = (int) Math.min(most, fitting(target - fixed, Math.max(1, took - fixed)));
    // A probe with few ahead of it says little about what else would fit.
    limit = took < target ? Math.max(fitting, limit - limit / 8) : fitting;
    slowProbes = took >= target - target / 4 ? slowProbes + 1 : 0;
    carefulProbes = isSaturated() ? 2 : Math.max(0, carefulProbes - 1); // one may be lucky

    // The better of two probes, because a pause delays only one.
    long usual = Math.min(took, lastNanos);
    expectedNanos = usual + Math.max(0, usual - leastNanos) / 2;
    nanosEach = Math.min(took / probeRank, lastNanosEach);
    lastNanos = took;
    lastNanosEach = took / probeRank;
  }

  /**
   * Distrusts the measurements, because the probe has timed out while it waited for the state
   * machine. Otherwise each next probe would be sent too late as well, and none would correct them.
   */
  private void onProbeOverdue(PendingOperation<?> operation) {
    expectedNanos = Math.max(expectedNanos, Math.min(operation.timeoutNanos() / 2, maxDelayNanos));
    lastNanos = Long.MAX_VALUE;
    lastNanosEach = Long.MAX_VALUE;
  }

  /**
   * Returns how long the probe should have taken at most. The time for consensus may be that of a
   * long line or a slow disk, which more operations would not lengthen, so only the timeout bounds
   * it. Cheap queries are not blamed for the commands that they wait for.
   */
  private long target(PendingOperation<?> operation, long took) {
    long waited = probeDueNanos < 0 ? 0 : Math.max(0, took - probeDueNanos);
    long rest = took - (queryNanos < 0 ? waited : Math.min(waited, queryNanos * probeRank));
    long least = leastNanos == Long.MAX_VALUE ? 0 : leastNanos;
    long spare = Math.max(0, operation.timeoutNanos() - least);
    // Little, because a stall that outlasts the timeout leaves all that is in flight unknown.
    // But a crowded thread needs large batches, since its rounds are long even with small ones.
    long wanted = isProbeCrowded ? spare : Math.max(spare / 8, 2 * least);
    long queued = Math.min(Math.min(spare / 3, maxDelayNanos), wanted);
    long consensus = Math.max(0, took - waited);
    return Math.min(rest + Math.max(SHORT_WAIT_NANOS, consensus), least + queued);
  }

  /** The root lets a node with few operations gain its share from one that keeps the queue full. */
  private int fitting(long target, long took) {
    return (int) Math.ceil(liveRank * (double) target / took + Math.sqrt(liveRank)); // saturates
  }

  /**
   * Lowers the limit while the probe is late, and frees the places of commands that have timed out
   * once the state machine has passed all that was chosen then.
   */
  void onTick(long nowNanos, long appliedSlot, long chosenSlot) {
    if (inFlight.get() == 0) {
      return;
    }
    int freed = 0;
    synchronized (this) {
      PendingOperation<?> operation = probe;
      long took = nowNanos - probeSentNanos;
      if (operation != null && took > 0 && took > target(operation, took)) {
        limit = Math.min(limit, fitting(target(operation, took), took));
      }
      if (owed == 0) {
        owed = timedOut;
        owedSlot = chosenSlot;
        timedOut = 0;
      }
      if (appliedSlot >= owedSlot) {
        freed = owed;
        owed = 0;
      }
    }
    if (freed > 0) {
      inFlight.addAndGet(-freed);
      onRoom.run();
    }
  }

  /** Returns how much time an operation needs if it is sent now, with a margin. */
  long expectedNanos() {
    return inFlight.get() == 0 ? 0 : expectedNanos;
  }

  /** Returns the same for an operation that has waited, and that others will follow at once. */
  long expectedUnderLoadNanos() {
    return expectedNanos;
  }

  /** Returns the time between the ends of two operations. */
  synchronized long nanosEach() {
    return nanosEach;
  }

  /** Returns whether the limit has stopped growing, so that {@link #nanosEach} is the capacity. */
  synchronized boolean isSaturated() {
    return slowProbes >= 2;
  }

  synchronized boolean hasAnsweredSince(long nanos) {
    return answeredNanos - nanos > 0;
  }
}

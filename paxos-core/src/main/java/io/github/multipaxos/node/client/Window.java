package io.github.multipaxos.node.client;

import static io.github.multipaxos.retry.Shedding.SHORT_WAIT_NANOS;

import io.github.multipaxos.OutcomeUnknownException;
import io.github.multipaxos.retry.DelayEstimator;
import io.github.multipaxos.retry.Failures;
import io.github.multipaxos.retry.Shedding;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Limits the operations of one kind that a node has sent and not finished, so that the wait for the
 * state machine stays short. Nothing can overtake or withdraw a chosen command.
 *
 * <p>If the probe of the {@link DelayEstimator} took {@code t} as the last of {@code n} operations,
 * then {@code n * target / t} can finish within the target (Little's law). Each probe sets the
 * limit anew, so a pause or an election is forgotten after one round trip. A probe is <i>due</i>
 * when the protocol is done with it. Its delay from then on is known to be queueing.
 */
final class Window {

  /** The limit of an idle node. So few operations do not slow the protocol down. */
  private static final int FIRST_LIMIT = 16;

  /**
   * The next operations may cost more than those measured, so the limit stays near what is used.
   */
  private static final int MAX_GROWTH = 8;

  private final LongSupplier clock;
  private final long maxDelayNanos;
  private final Runnable onRoom;
  private final DelayEstimator<PendingOperation<?>> delay;

  // The difference of these two is in flight. They may overflow.
  private final AtomicInteger entered = new AtomicInteger();
  private final AtomicInteger left = new AtomicInteger();
  private volatile int limit = FIRST_LIMIT;
  private volatile int slowProbes; // in a row

  // The rest is guarded by this.
  private int probeNumber; // the value of entered that counts it
  private int liveLoad; // without the commands that have timed out, which may be applied already
  private long probeDueNanos; // after it was sent; negative until it is due
  private int probeBacklog; // the unfinished operations up to it, when it became due
  private int probeTraffic; // the commands of all nodes that were chosen until then
  private boolean isProbeCrowded;
  private boolean isProbePaced;
  private boolean hasHeadroom; // the last probe was quick, and has not filled the window
  private long costNanos = SHORT_WAIT_NANOS; // of one operation in the state machine
  private long queryNanos = -1; // a moving mean; negative for commands
  private long doubtedPace; // nanoseconds for each chosen command, before a test of the base delay
  private long lateNanos; // when a probe last missed its target
  private long lateTookNanos; // how long that probe took

  // Commands that have timed out keep their places: first as timedOut, and from the next tick on as
  // unapplied, until the state machine has reached unappliedSlot.
  private int timedOut;
  private int unapplied;
  private long unappliedSlot;

  /**
   * Creates an empty window.
   *
   * @param maxDelayNanos how much longer than the base delay an operation may take in all
   * @param onRoom called when an operation has ended
   */
  Window(LongSupplier clock, long maxDelayNanos, Runnable onRoom) {
    this.clock = clock;
    this.maxDelayNanos = maxDelayNanos;
    this.onRoom = onRoom;
    this.delay = new DelayEstimator<>(clock.getAsLong());
    this.lateNanos = clock.getAsLong() - Shedding.CALM_NANOS;
  }

  /** Returns the estimator, which changes only under the lock of this window. */
  DelayEstimator<PendingOperation<?>> delay() {
    return delay;
  }

  int inFlight() {
    return entered.get() - left.get();
  }

  /** Threads that ask at the same time may each exceed the limit by one. */
  boolean hasRoom() {
    return inFlight() < Math.min(limit, delay.maxLoad());
  }

  /** Counts an operation that is about to be sent. */
  void enter(PendingOperation<?> operation, long nowNanos) {
    operation.setWindow(this);
    int number = entered.incrementAndGet();
    int load = Math.max(1, number - left.get());
    if (delay.wantsProbe(load, load >= Math.min(limit, delay.maxLoad()))) {
      beginProbe(operation, number, load, nowNanos);
    }
  }

  private synchronized void beginProbe(
      PendingOperation<?> operation, int number, int load, long nowNanos) {
    delay.beginProbe(operation, load, nowNanos);
    probeNumber = number;
    liveLoad = Math.max(1, load - timedOut - unapplied);
    probeDueNanos = -1;
    probeTraffic = 0;
    isProbeCrowded = false;
    isProbePaced = false;
    boolean isAlone = load == 1 && nowNanos == operation.beganNanos(); // it has not waited
    if (isAlone && delay.silenceNanos(nowNanos) > SHORT_WAIT_NANOS) { // the load has ended
      delay.onIdle();
      slowProbes = 0;
      hasHeadroom = true;
      if (delay.silenceNanos(nowNanos) > Shedding.CALM_NANOS) { // as TCP does after idleness
        limit = Math.min(limit, FIRST_LIMIT);
      }
    } else if (hasHeadroom && load >= limit) { // a burst begins
      long fitting = (target(operation, delay.baseNanos()) - delay.baseNanos()) / costNanos;
      limit = (int) Math.max(limit, Math.min(burstLimit(operation), fitting));
    }
  }

  /**
   * Returns the least limit that can grow to a burst of 65,536 within half the timeout. It is high
   * only where the timeout allows few round trips, because it trusts the cost of past operations.
   */
  private int burstLimit(PendingOperation<?> operation) {
    long rounds = operation.timeoutNanos() / 2 / Math.max(1, delay.baseNanos());
    return FIRST_LIMIT * (int) Math.pow(MAX_GROWTH, (int) Math.max(0, 5 - Math.max(1, rounds)));
  }

  /** Reports that so many commands, of any node, were chosen. */
  synchronized void onChosen(int commands) {
    probeTraffic += probeDueNanos < 0 ? commands : 0;
  }

  /** Reports that the protocol is done with an operation, which now waits for the state machine. */
  @SuppressWarnings("ReferenceEquality") // Only the same operation is the probe.
  synchronized void onDue(PendingOperation<?> operation) {
    if (operation == delay.probe() && probeDueNanos < 0) {
      probeDueNanos = delay.probeAgeNanos(clock.getAsLong());
      probeBacklog = Math.max(1, probeNumber - left.get() - timedOut - unapplied);
    }
  }

  /** Reports that other groups have delayed a step. Their operations count in no load here. */
  void onCrowded() {
    if (delay.probe() != null) {
      synchronized (this) {
        isProbeCrowded = true;
      }
    }
  }

  /** Reports that a member paces, so that commands wait at the leader however few they are. */
  synchronized void onPaced() {
    isProbePaced = true;
  }

  long nanos() {
    return clock.getAsLong();
  }

  /** Reports how long the query of a probe has run. */
  synchronized void onQuery(long nanos) {
    queryNanos = queryNanos < 0 ? nanos : queryNanos + (nanos - queryNanos) / 4;
  }

  /** Frees the place of an operation, unless it is a command that may still be applied. */
  @SuppressWarnings("ReferenceEquality") // Only the same operation is the probe.
  void onEnd(PendingOperation<?> operation, @Nullable Throwable failure) {
    if (operation == delay.probe()) {
      endProbe(operation, !Failures.isOfTheCluster(failure));
    }
    if (failure instanceof OutcomeUnknownException) {
      synchronized (this) {
        timedOut++;
      }
    } else {
      left.incrementAndGet();
      onRoom.run();
    }
  }

  @SuppressWarnings("ReferenceEquality") // Only the same operation is the probe.
  private synchronized void endProbe(PendingOperation<?> operation, boolean isAnswered) {
    if (operation != delay.probe()) {
      return;
    }
    long now = clock.getAsLong();
    long took = delay.probeAgeNanos(now);
    if (!isAnswered) {
      if (operation.remainingNanos(now) < operation.timeoutNanos() / 4) {
        delay.onTimedOut(took, now);
      }
      delay.endProbe(0, now);
      lateNanos = now;
      lateTookNanos = took;
      return;
    }
    int load = delay.probeLoad();
    boolean wasFull = load >= Math.min(limit, delay.maxLoad());
    long waited = waitedNanos(took);
    if (waited > 0 || costNanos == SHORT_WAIT_NANOS) {
      costNanos = Math.max(1, queryNanos < 0 ? waited / Math.max(1, probeBacklog) : queryNanos);
    }
    // The groups of a host must not take each other's load for a long line, nor any node the pace.
    boolean isExplained = isProbeCrowded || isProbePaced;
    long unexplained = Math.min(took - waited, isExplained ? delay.baseNanos() : took);
    boolean isTest = delay.isTesting();
    // Several nodes may fill the queue of one leader, so the commands of all count as load. But a
    // node must accept a delay that it cannot shorten: if its share of them is tiny, or if the
    // cluster's throughput has fallen during a light test, which a queue would have prevented.
    int traffic = Math.max(probeTraffic, load);
    long pace = unexplained / traffic;
    boolean isLight =
        traffic <= FIRST_LIMIT
            || (isTest
                ? load <= FIRST_LIMIT && pace > doubtedPace + doubtedPace / 16
                : load <= traffic / FIRST_LIMIT);
    long formerBase = delay.baseNanos();
    delay.onAnswered(isLight ? 1 : traffic, unexplained, now);
    delay.endProbe(load, now);
    long base = delay.baseNanos();
    long target = target(operation, took);
    if (base / 2 > formerBase && lateTookNanos <= base + base / 8) {
      lateNanos = now - Shedding.CALM_NANOS; // a slower line has made that probe late, not a queue
    }
    if (took < target) {
      long wanted = Math.min(Math.max(FIRST_LIMIT, 2L * load), fitting(target, took));
      if (now - lateNanos >= Shedding.CALM_NANOS) { // or this probe may only have been lucky
        // The base delay does not grow with the load, so more may fit than Little's law says.
        long more = Math.min(fitting(target - base, Math.max(1, took - base)), target / costNanos);
        long most =
            wasFull
                ? Math.max(burstLimit(operation), (long) load * MAX_GROWTH)
                : Math.max(FIRST_LIMIT, 2L * load);
        wanted = Math.min(most, Math.max(more, fitting(target, took)));
      }
      // A probe with a light load says little about what else would fit, so the limit falls slowly.
      limit = (int) Math.max(wanted, limit - limit / 8);
    } else if (!isTest) {
      limit = fitting(target, took);
    }
    slowProbes = took >= target - target / 4 ? slowProbes + 1 : 0;
    if (wasFull && (isSaturated() || took >= target)) {
      lateNanos = now;
      lateTookNanos = took;
    }
    hasHeadroom = !wasFull && slowProbes == 0;
    if (wasFull && unexplained - base > (target - base) / 2) {
      doubtedPace = pace;
      delay.testBase(now);
    }
  }

  /** Returns how much of the probe's delay has passed since it became due. */
  private long waitedNanos(long took) {
    return probeDueNanos < 0 ? 0 : Math.max(0, took - probeDueNanos);
  }

  /**
   * Returns how long the probe should have taken at most: the base delay and a share of the rest of
   * the timeout, of which only a short time may be spent waiting for the state machine. The wait of
   * a cheap query for commands does not count there, because fewer queries would not shorten it.
   */
  private long target(PendingOperation<?> operation, long took) {
    long waited = waitedNanos(took);
    long ownWait = queryNanos < 0 ? waited : Math.min(waited, queryNanos * delay.probeLoad());
    long base = delay.baseNanos();
    long spare = Math.max(0, operation.timeoutNanos() - base);
    // The share is small, because a stall that outlasts the timeout leaves all that is in flight
    // unknown. But a crowded thread needs large batches, since its rounds are long with any batch.
    long wanted = isProbeCrowded ? spare : Math.max(operation.timeoutNanos() / 8 - base, 2 * base);
    long queued = Math.min(Math.min(spare / 3, maxDelayNanos), wanted);
    return Math.min(took - ownWait + Math.max(SHORT_WAIT_NANOS, took - waited), base + queued);
  }

  /** The root lets a node with few operations gain its share from one that keeps the queue full. */
  private int fitting(long target, long took) {
    return (int) Math.ceil(liveLoad * (double) target / took + Math.sqrt(liveLoad)); // saturates
  }

  /**
   * Lowers the limit while the probe is late, and frees the places of commands that have timed out
   * once the state machine has passed all that was chosen then.
   */
  void onTick(long nowNanos, long appliedSlot, long chosenSlot) {
    if (inFlight() == 0) {
      return;
    }
    int freed = 0;
    synchronized (this) {
      PendingOperation<?> probe = delay.probe();
      long took = delay.probeAgeNanos(nowNanos);
      if (probe != null && took > target(probe, took)) {
        limit = Math.min(limit, fitting(target(probe, took), took));
      }
      if (appliedSlot < chosenSlot) { // the state machine has work, however slowly it answers
        delay.onProgress(nowNanos);
      }
      if (unapplied == 0) {
        unapplied = timedOut;
        unappliedSlot = chosenSlot;
        timedOut = 0;
      }
      if (appliedSlot >= unappliedSlot) {
        freed = unapplied;
        unapplied = 0;
      }
    }
    if (freed > 0) {
      left.addAndGet(freed);
      onRoom.run();
    }
  }

  /** Returns whether the limit has stopped growing, so that the measured pace is the capacity. */
  boolean isSaturated() {
    return slowProbes >= 2;
  }
}

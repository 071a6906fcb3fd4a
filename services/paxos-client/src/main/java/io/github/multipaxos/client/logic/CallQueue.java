package io.github.multipaxos.client.logic;

import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.Registration;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.retry.DelayEstimator;
import io.github.multipaxos.retry.Retry;
import io.github.multipaxos.retry.Retry.Turn;
import io.github.multipaxos.retry.RetryTimer;
import io.github.multipaxos.retry.Shedding;
import io.github.multipaxos.retry.WaitingLine;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The calls of clients that wait unsent for a place in a window, in the order of their arrival. It
 * rejects them by the rule of {@link Shedding}, as a node does, and keeps the budget for their
 * retries. Thread-safe.
 *
 * <p>It measures the calls with a {@link DelayEstimator}, by which their owner may size its window.
 */
public final class CallQueue {

  private static final int MAX_WAITING = 65_536;

  /** After a search for expired calls, the next waits this long for each call that is left. */
  private static final long REST_NANOS_PER_CALL = 200;

  private final RetryTimer timer;
  private final Supplier<String> timedOut;

  // The rest is guarded by this.
  private final WaitingLine<Call> urgent = new WaitingLine<>(Call::deadlineNanos);
  private final WaitingLine<Call> ordinary = new WaitingLine<>(Call::deadlineNanos);
  private final DelayEstimator<Call> delay;
  private final Shedding shedding;
  private final RetryBudget budget;
  private @Nullable RuntimeException closed;
  private boolean isDraining;

  // All calls that wait share one timer.
  private Registration expiry = () -> {};
  private boolean isTimerSet;
  private long expiryNanos;

  // Calls are shed in runs, because a shed call may have a sequence number already, and each gap in
  // those numbers stalls the window of its session. After one is shed, the next meets a stricter
  // rule.
  private boolean hasShedNewcomer;
  private boolean hasShedOldest;

  /** The probe is often the call that a member rejects. The next success then stands in for it. */
  private boolean hasProbeFailed;

  private int inFlight;
  private int successes; // may overflow

  /** The call that was started last, until it or the probe ends. */
  private @Nullable Call newest;

  /** A call, which is either started or rejected. */
  public abstract static class Call implements Retry.Queued {
    private final CallQueue queue;
    private final long beganNanos;
    private final long timeoutNanos;
    private final boolean isUrgent;

    // The rest is guarded by the queue.
    private long startedNanos;
    private int load;
    private int earlierSuccesses;
    private boolean hasFilledWindow;
    private boolean wasRetried;

    /** Creates a call whose time runs from now. An urgent one waits only behind its like. */
    protected Call(CallQueue queue, long timeoutNanos, boolean isUrgent) {
      this.queue = queue;
      this.beganNanos = queue.timer.nanos();
      this.timeoutNanos = timeoutNanos;
      this.isUrgent = isUrgent;
    }

    /** Called in the order of the queue, under its lock. */
    protected void onAdded() {}

    /** Returns whether the caller has lost interest, so that the call is dropped. */
    protected boolean isWithdrawn() {
      return false;
    }

    /** Takes a place in the window, if there is one. Called under the lock of the queue. */
    protected abstract boolean takeRoom();

    /** Sends the call. When it has ended, free its place and call {@link CallQueue#onEnd}. */
    protected abstract void start(long leftNanos);

    /**
     * Reports that this call has taken the last place of the window, and has succeeded as the probe
     * of {@link CallQueue#delay}. Called under the lock of the queue, before further calls start.
     */
    protected void onFullWindowMeasured(long nowNanos) {}

    /** Fails a call that has no place. Called by any thread. */
    protected abstract void reject(RuntimeException why);

    @Override
    public final Turn turn(boolean mayBeApplied) {
      return queue.turn(this, mayBeApplied);
    }

    private long deadlineNanos() {
      return beganNanos
          + Math.min(timeoutNanos, Long.MAX_VALUE / 4); // differences must not overflow
    }
  }

  /**
   * Creates an empty queue.
   *
   * @param timedOut the message for a call that has waited in vain while nothing was answered
   */
  public CallQueue(RetryTimer timer, Supplier<String> timedOut) {
    this.timer = timer;
    this.timedOut = timedOut;
    this.delay = new DelayEstimator<>(timer.nanos());
    this.shedding = new Shedding(delay);
    this.budget = new RetryBudget(timer.nanos());
  }

  /** Returns the estimator, which changes only under the lock of this queue. */
  public DelayEstimator<?> delay() {
    return delay;
  }

  /** Starts a call now or in its turn, or rejects it. */
  public void add(Call call) {
    RuntimeException why;
    synchronized (this) {
      call.onAdded();
      why = closed;
      if (inFlight == 0
          && isEmpty()
          && delay.silenceNanos(call.beganNanos) > Shedding.SHORT_WAIT_NANOS) {
        delay.onIdle();
      }
      // While the queue is drained, an earlier call may have left its line and not started yet.
      boolean isFirst = !isDraining && urgent.size() == 0 && lineOf(call).size() == 0;
      if (why == null && !(isFirst && tryEnter(call, call.beganNanos))) {
        if (!sheds(call)) {
          lineOf(call).add(call);
          expireAt(call.deadlineNanos());
          return;
        }
        why = overloaded();
      }
    }
    if (why == null) {
      call.start(call.timeoutNanos);
    } else {
      call.reject(why);
    }
  }

  /** Takes a place for a call if there is one, and chooses the probe. */
  private boolean tryEnter(Call call, long nowNanos) {
    boolean hasRoom = call.takeRoom();
    if (hasRoom) {
      call.startedNanos = nowNanos;
      call.load = ++inFlight;
      call.earlierSuccesses = successes;
      newest = call;
    }
    if (newest != null) {
      newest.hasFilledWindow = !hasRoom;
      if (delay.wantsProbe(newest.load, !hasRoom)) {
        delay.beginProbe(newest, newest.load, newest.startedNanos);
      }
    }
    return hasRoom;
  }

  private WaitingLine<Call> lineOf(Call call) {
    return call.isUrgent ? urgent : ordinary;
  }

  private void expireAt(long nanos) {
    if (!isTimerSet || nanos - expiryNanos < 0) {
      expiry.close();
      isTimerSet = true;
      expiryNanos = nanos;
      expiry = timer.schedule(Math.max(0, nanos - timer.nanos()), this::expire);
    }
  }

  private void cancelExpiry() {
    expiry.close();
    isTimerSet = false;
  }

  private void expire() {
    List<Runnable> rejections = new ArrayList<>();
    synchronized (this) {
      long now = timer.nanos();
      cancelExpiry();
      for (WaitingLine<Call> line : List.of(urgent, ordinary)) {
        for (Call call : line.removeDueBy(now)) {
          rejections.add(rejectLate(call, now));
        }
        if (line.size() > 0) {
          expireAt(now + Math.max(line.earliest() - now, line.size() * REST_NANOS_PER_CALL));
        }
      }
    }
    rejections.forEach(Runnable::run);
  }

  private boolean sheds(Call call) {
    WaitingLine<Call> line = lineOf(call);
    Call first = line.peek();
    if (first == null) {
      return false;
    }
    long now = call.beganNanos;
    if (line.size() >= MAX_WAITING) {
      shedding.onLate(call.timeoutNanos, now);
      return true;
    }
    // The pace of a cold node says little about a burst, so it counts only when a call has waited
    // long while others were answered.
    long waited = now - first.beganNanos;
    boolean isSaturated = waited - delay.silenceNanos(now) > call.timeoutNanos / 4;
    int ahead = hasShedNewcomer ? 2 * line.size() : line.size();
    hasShedNewcomer = shedding.shedsNewcomer(ahead, isSaturated, call.timeoutNanos, now);
    return hasShedNewcomer;
  }

  /** Counts a call that cannot finish in time, and returns what rejects it outside the lock. */
  private Runnable rejectLate(Call call, long nowNanos) {
    RuntimeException why =
        shedding.onLate(call.timeoutNanos, nowNanos)
            ? overloaded()
            : new RejectedException(ErrorCodes.DEADLINE, timedOut.get());
    return () -> call.reject(why);
  }

  private static RejectedException overloaded() {
    return new RejectedException(
        ErrorCodes.OVERLOADED,
        "more requests wait than can finish in time, and this one was not sent; retry after a pause",
        Duration.ofNanos(Shedding.SHORT_WAIT_NANOS));
  }

  /**
   * Reports the end of a call whose place is free again, and starts the next ones.
   *
   * @param failure null if the call has succeeded
   */
  @SuppressWarnings("ReferenceEquality") // Only the same call counts.
  public void onEnd(Call call, @Nullable Throwable failure) {
    long now = timer.nanos();
    boolean isWaitedFor;
    synchronized (this) {
      inFlight--;
      if (failure == null && hasProbeFailed) {
        delay.beginProbe(call, call.load, call.startedNanos);
      }
      newest = call == newest || call == delay.probe() ? null : newest;
      if (failure == null) {
        successes++;
        budget.onSuccess(call.wasRetried);
        delay.onAnswered(call.load, now - call.startedNanos, now);
      } else if (Retry.isOverload(failure)) {
        delay.onProgress(now);
        shedding.onLate(call.timeoutNanos, now);
      } else if (call.deadlineNanos() - now < Shedding.shortWaitNanos(call.timeoutNanos)) {
        delay.onTimedOut(now - call.startedNanos, now);
      }
      if (call == delay.probe()) {
        hasProbeFailed = failure != null;
        delay.endProbe(failure == null ? successes - call.earlierSuccesses : 0, now);
        if (failure == null && call.hasFilledWindow) {
          call.onFullWindowMeasured(now);
        }
      }
      isWaitedFor = !isEmpty();
    }
    if (isWaitedFor) {
      drain();
    }
  }

  /** Returns whether calls wait although those that are sent take only a short time. */
  public synchronized boolean wantsMoreRoom() {
    return !isEmpty() && delay.previousNanos() < Shedding.SHORT_WAIT_NANOS;
  }

  private boolean isEmpty() {
    return urgent.size() + ordinary.size() == 0;
  }

  /** Starts the calls for which there is room. One thread does so at a time, without recursion. */
  public void drain() {
    synchronized (this) {
      if (isDraining || isEmpty()) {
        return;
      }
      isDraining = true;
    }
    try {
      for (Runnable step = next(); step != null; step = next()) {
        step.run();
      }
    } catch (RuntimeException | Error e) {
      synchronized (this) {
        isDraining = false;
      }
      throw e;
    }
  }

  private synchronized @Nullable Runnable next() {
    WaitingLine<Call> line = urgent.size() == 0 ? ordinary : urgent;
    Call call = line.peek();
    Runnable step = call == null ? null : stepOf(call);
    if (step == null) {
      isDraining = false;
    } else {
      line.poll();
    }
    if (isEmpty()) {
      cancelExpiry();
    }
    return step;
  }

  private @Nullable Runnable stepOf(Call call) {
    if (call.isWithdrawn()) {
      return () -> {};
    }
    long now = timer.nanos();
    long left = call.deadlineNanos() - now;
    long margin = hasShedOldest ? Shedding.shortWaitNanos(call.timeoutNanos) / 2 : 0;
    hasShedOldest = left <= delay.neededNanos(call.timeoutNanos) + margin;
    if (hasShedOldest) {
      return rejectLate(call, now);
    }
    return tryEnter(call, now) ? () -> call.start(left) : null;
  }

  /**
   * Without budget a call waits for it, as part of a burst, or under overload gives up. One that
   * may have been applied never gives up early, because only a retry can tell its outcome.
   */
  private synchronized Turn turn(Call call, boolean mayBeApplied) {
    long now = timer.nanos();
    if (call.isUrgent) {
      return Turn.RETRY;
    } else if (!mayBeApplied
        && shedding.sheds(call.timeoutNanos, (double) (now - call.startedNanos), now)) {
      return Turn.GIVE_UP; // its retries are a wait too, and hold up the window
    } else if (budget.take(now)) {
      call.wasRetried = true;
      return Turn.RETRY;
    }
    return !mayBeApplied && shedding.sheds(call.timeoutNanos, Double.MAX_VALUE, now)
        ? Turn.GIVE_UP
        : Turn.WAIT;
  }

  /** Rejects the calls that wait, now or later. */
  public void close(RuntimeException why) {
    List<Call> waiting;
    synchronized (this) {
      closed = why;
      waiting = urgent.removeAll();
      waiting.addAll(ordinary.removeAll());
      cancelExpiry();
    }
    waiting.forEach(call -> call.reject(why));
  }
}

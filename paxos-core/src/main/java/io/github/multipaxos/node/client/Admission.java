package io.github.multipaxos.node.client;

import io.github.multipaxos.PaxosException;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.RejectionReason;
import io.github.multipaxos.retry.Shedding;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides which operations of one kind are sent, wait or are shed (rule C9). What finds no place in
 * the {@link Window} waits here in the order of arrival. It has no number yet and no other node
 * knows it, so it can be rejected safely.
 *
 * <p>An operation may wait as long as it can still finish in time, so a burst is accepted. Once one
 * cannot, the load is more than a burst: as in CoDel, newcomers may then wait only briefly, until
 * nothing has been shed for a second. The queue is therefore short when an overload ends.
 */
final class Admission {

  private final LongSupplier clock;
  private final Runnable wake;
  private final Window window;
  private final PaxosException overloaded;
  private final BiConsumer<PendingOperation<?>, PaxosException> reject;

  /** Includes the operation that is being sent, so that its caller's next cannot overtake it. */
  private final AtomicInteger waitingCount = new AtomicInteger();

  // The rest is guarded by this.
  private final Queue<Waiting> waiting = new ArrayDeque<>(0);
  private long earliestDeadline;
  private final Shedding shedding = new Shedding();
  private @Nullable Supplier<PaxosException> closed;

  private static final class Waiting {
    final PendingOperation<?> operation;
    final Runnable send;

    Waiting(PendingOperation<?> operation, Runnable send) {
      this.operation = operation;
      this.send = send;
    }
  }

  /**
   * Creates an instance with nothing in flight.
   *
   * @param wake has the protocol thread call {@link #admit}
   * @param reject fails an operation that has not been sent
   */
  Admission(
      LongSupplier clock,
      long maxDelayNanos,
      Runnable wake,
      PaxosException overloaded,
      BiConsumer<PendingOperation<?>, PaxosException> reject) {
    this.clock = clock;
    this.wake = wake;
    this.overloaded = overloaded;
    this.reject = reject;
    this.window = new Window(clock, maxDelayNanos, this::wakeIfDue);
  }

  Window window() {
    return window;
  }

  /** Returns whether a new operation is to be rejected at once. */
  boolean sheds(long timeoutNanos) {
    return (waitingCount.get() > 0 || timeoutNanos < window.expectedNanos())
        && shedsUnderLoad(timeoutNanos);
  }

  private synchronized boolean shedsUnderLoad(long timeoutNanos) {
    long now = clock.getAsLong();
    double wait = (double) waitingCount.get() * window.nanosEach();
    if (window.isSaturated() && wait + window.expectedNanos() > timeoutNanos) {
      onShed(timeoutNanos, now);
      return true;
    }
    return shedding.sheds(timeoutNanos, wait, now);
  }

  private synchronized void onShed(long timeoutNanos, long nowNanos) {
    shedding.onShed(timeoutNanos, nowNanos);
  }

  /** Reports a refusal by the limits of size, which a long queue reaches before its timeouts. */
  void onRefusal(RejectedException refusal, long timeoutNanos) {
    if (refusal.reason() == RejectionReason.OVERLOADED && !isEmpty() && window.isSaturated()) {
      onShed(timeoutNanos, clock.getAsLong());
    }
  }

  synchronized boolean isShedding(long nowNanos) {
    return shedding.isShedding(nowNanos);
  }

  /** Returns true if the caller is to send the operation now. If not, it calls {@link #await}. */
  boolean tryEnter(PendingOperation<?> operation) {
    if (waitingCount.get() > 0 || !window.hasRoom()) {
      return false;
    }
    window.enter(operation, operation.beganNanos());
    return true;
  }

  /** Queues an operation, for which the protocol thread runs {@code send} in its turn. */
  void await(PendingOperation<?> operation, Runnable send) {
    Supplier<PaxosException> why;
    synchronized (this) {
      why = closed;
      if (why == null) {
        if (waiting.isEmpty() || operation.remainingNanos(earliestDeadline) < 0) {
          earliestDeadline = operation.deadlineNanos();
        }
        waiting.add(new Waiting(operation, send));
        waitingCount.incrementAndGet();
      }
    }
    if (why != null) {
      reject.accept(operation, why.get());
    }
    wakeIfDue();
  }

  private void wakeIfDue() {
    if (isDue()) {
      wake.run();
    }
  }

  /** Returns whether {@link #admit} has work. */
  boolean isDue() {
    return waitingCount.get() > 0 && window.hasRoom();
  }

  boolean isEmpty() {
    return waitingCount.get() == 0;
  }

  /** Sends the waiting operations for which there is room, in order if one thread calls this. */
  void admit(Supplier<PaxosException> timedOut) {
    int count = waitingCount.get();
    long now = count == 0 ? 0 : clock.getAsLong();
    for (; count > 0 && window.hasRoom(); count--) {
      Waiting next = poll();
      if (next == null) {
        return;
      }
      PendingOperation<?> operation = next.operation;
      if (operation.remainingNanos(now) > window.expectedUnderLoadNanos()) {
        window.enter(operation, now);
        next.send.run();
        waitingCount.decrementAndGet();
      } else {
        waitingCount.decrementAndGet();
        drop(operation, now, window.hasAnsweredSince(operation.beganNanos()), timedOut);
      }
    }
  }

  private synchronized @Nullable Waiting poll() {
    return waiting.poll();
  }

  private void drop(
      PendingOperation<?> operation, long now, boolean isBusy, Supplier<PaxosException> timedOut) {
    boolean isShed = isBusy || operation.remainingNanos(now) > 0;
    if (isShed) {
      onShed(operation.timeoutNanos(), now);
    }
    reject.accept(operation, isShed ? overloaded : timedOut.get());
  }

  /**
   * Rejects the waiting operations that can no longer finish in time. Called by any thread.
   *
   * @param timedOut the failure if the cluster answers nothing, which is no overload
   */
  void onTick(long now, long appliedSlot, long chosenSlot, Supplier<PaxosException> timedOut) {
    window.onTick(now, appliedSlot, chosenSlot);
    if (isEmpty()) {
      return;
    }
    boolean isBehind = appliedSlot < chosenSlot;
    boolean isAnswering = window.hasAnsweredSince(now - Shedding.CALM_NANOS);
    for (PendingOperation<?> late : removeDueBy(now + (isAnswering ? window.expectedNanos() : 0))) {
      boolean isBusy = isBehind || (isAnswering && window.hasAnsweredSince(late.beganNanos()));
      drop(late, now, isBusy, timedOut);
    }
  }

  private synchronized List<PendingOperation<?>> removeDueBy(long nanos) {
    List<PendingOperation<?>> due = new ArrayList<>();
    if (earliestDeadline - nanos <= 0) {
      long least = Long.MAX_VALUE / 2;
      for (int count = waiting.size(); count > 0; count--) {
        Waiting next = waiting.remove();
        long remaining = next.operation.remainingNanos(nanos);
        if (remaining <= 0) {
          due.add(next.operation);
          waitingCount.decrementAndGet(); // or the protocol thread would spin during callbacks
        } else {
          waiting.add(next);
          least = Math.min(least, remaining);
        }
      }
      earliestDeadline = nanos + least;
    }
    return due;
  }

  /** Rejects the operations that wait, now or later. */
  void close(Supplier<PaxosException> why) {
    synchronized (this) {
      closed = why;
    }
    for (Waiting next = poll(); next != null; next = poll()) {
      waitingCount.decrementAndGet();
      reject.accept(next.operation, why.get());
    }
  }
}

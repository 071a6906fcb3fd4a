package io.github.multipaxos.node.client;

import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.PaxosException;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.retry.DelayEstimator;
import io.github.multipaxos.retry.Failures;
import io.github.multipaxos.retry.Shedding;
import io.github.multipaxos.retry.WaitingLine;
import java.util.List;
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
 * <p>{@link Shedding} decides how long it may wait.
 */
final class Admission {

  private final LongSupplier clock;
  private final Runnable wake;
  private final Window window;
  private final DelayEstimator<PendingOperation<?>> delay;
  private final Shedding shedding;
  private final PaxosException overloaded;
  private final Supplier<PaxosException> timedOut;
  private final BiConsumer<PendingOperation<?>, PaxosException> reject;

  /** Includes the operation that is being sent, so that its caller's next cannot overtake it. */
  private final AtomicInteger waitingCount = new AtomicInteger();

  // The rest is guarded by this.
  private final WaitingLine<Waiting> waiting =
      new WaitingLine<>(it -> it.operation.deadlineNanos());
  private @Nullable Supplier<PaxosException> closed;

  private record Waiting(PendingOperation<?> operation, Runnable send) {}

  /**
   * Creates an instance with nothing in flight.
   *
   * @param wake has the protocol thread call {@link #admit}
   * @param timedOut the failure if the cluster answers nothing, which is no overload
   * @param reject fails an operation that has not been sent
   */
  Admission(
      LongSupplier clock,
      long maxDelayNanos,
      Runnable wake,
      PaxosException overloaded,
      Supplier<PaxosException> timedOut,
      BiConsumer<PendingOperation<?>, PaxosException> reject) {
    this.clock = clock;
    this.wake = wake;
    this.overloaded = overloaded;
    this.timedOut = timedOut;
    this.reject = reject;
    this.window = new Window(clock, maxDelayNanos, this::wakeIfDue);
    this.delay = window.delay();
    this.shedding = new Shedding(delay);
  }

  Window window() {
    return window;
  }

  /** Returns whether a new operation is to be rejected at once. */
  boolean sheds(long timeoutNanos) {
    return (!isEmpty() || (timeoutNanos < delay.expectedNanos() && window.inFlight() > 0))
        && shedding.shedsNewcomer(
            waitingCount.get(), window.isSaturated(), timeoutNanos, clock.getAsLong());
  }

  /** Reports a refusal by the limits of size, which a long queue reaches before its timeouts. */
  void onRefusal(RejectedException refusal, long timeoutNanos) {
    if (Failures.groupOf(refusal).equals(ErrorCodes.OVERLOADED)
        && !isEmpty()
        && window.isSaturated()) {
      shedding.onLate(timeoutNanos, clock.getAsLong());
    }
  }

  boolean isShedding(long nowNanos) {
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
  void admit() {
    int count = waitingCount.get();
    long now = count == 0 ? 0 : clock.getAsLong();
    for (; count > 0 && window.hasRoom(); count--) {
      Waiting next = poll();
      if (next == null) {
        return;
      }
      PendingOperation<?> operation = next.operation;
      if (operation.remainingNanos(now) > delay.neededNanos(operation.timeoutNanos())) {
        window.enter(operation, now);
        next.send.run();
        waitingCount.decrementAndGet();
      } else {
        waitingCount.decrementAndGet();
        drop(operation, now);
      }
    }
  }

  private synchronized @Nullable Waiting poll() {
    return waiting.poll();
  }

  private void drop(PendingOperation<?> operation, long now) {
    boolean isOverload = shedding.onLate(operation.timeoutNanos(), now);
    reject.accept(operation, isOverload ? overloaded : timedOut.get());
  }

  /** Rejects the waiting operations that can no longer finish in time. Called by any thread. */
  void onTick(long now, long appliedSlot, long chosenSlot) {
    window.onTick(now, appliedSlot, chosenSlot);
    if (!isEmpty()) {
      long needed = delay.isServing(Long.MAX_VALUE, now) ? delay.expectedNanos() : 0;
      removeDueBy(now + needed).forEach(late -> drop(late.operation, now));
    }
  }

  private synchronized List<Waiting> removeDueBy(long nanos) {
    List<Waiting> due = waiting.removeDueBy(nanos);
    waitingCount.addAndGet(-due.size()); // or the protocol thread would spin during callbacks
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

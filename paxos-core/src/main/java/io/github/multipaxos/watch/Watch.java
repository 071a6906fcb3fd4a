package io.github.multipaxos.watch;

import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.RejectedException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.concurrent.Flow;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * One subscription to a feed: passes what its cursor finds to the subscriber, as far as that has
 * asked for it. At most one task of it is on the executor at a time.
 *
 * @param <E> the event type
 */
final class Watch<E> implements Flow.Subscription {

  /** After so many slots, a task makes way for others on the executor. */
  private static final int SLOTS_PER_TASK = 256;

  private final Ring<E> ring;
  private final Ring.Cursor cursor;
  private final String prefix;
  private final Flow.Subscriber<? super Update<E>> subscriber;
  private final Executor executor;
  private final AtomicLong demand = new AtomicLong();

  /** The wake-ups that no task has dealt with. It starts at 1, so that onSubscribe comes first. */
  private final AtomicInteger wakeUps = new AtomicInteger(1);

  private volatile boolean isOver;
  private volatile @Nullable RuntimeException misuse;
  private long toldThrough;

  Watch(
      Ring<E> ring,
      String prefix,
      long afterSlot,
      Flow.Subscriber<? super Update<E>> subscriber,
      Executor executor) {
    this.ring = ring;
    this.prefix = prefix;
    this.subscriber = Objects.requireNonNull(subscriber, "subscriber");
    this.executor = executor;
    this.toldThrough = afterSlot;
    this.cursor = new Ring.Cursor(prefix, afterSlot, this::wake);
  }

  void start() {
    ring.open(cursor);
    guarded(() -> subscriber.onSubscribe(this));
    schedule();
  }

  @Override
  public void request(long count) {
    if (count < 1) {
      misuse = new IllegalArgumentException("request() needs at least 1, was " + count);
    } else {
      demand.accumulateAndGet(count, (had, more) -> had + more < 0 ? Long.MAX_VALUE : had + more);
    }
    wake();
  }

  @Override
  public void cancel() {
    isOver = true;
    ring.close(cursor);
  }

  private void wake() {
    if (wakeUps.getAndIncrement() == 0) {
      schedule();
    }
  }

  private void schedule() {
    try {
      executor.execute(() -> guarded(this::run));
    } catch (RuntimeException e) { // it must not reach the thread that applies the commands
      fail(e);
    }
  }

  private void guarded(Runnable calls) {
    try {
      calls.run();
    } catch (Exception | Error e) { // other languages throw checked exceptions too
      fail(e);
    }
  }

  private void fail(Throwable failure) {
    if (!isOver) {
      cancel();
      last(() -> subscriber.onError(failure));
    }
  }

  /** Sends the last signal. If that throws, the subscriber can no longer be told. */
  private static void last(Runnable signal) {
    try {
      signal.run();
    } catch (Exception | Error e) {
      Thread thread = Thread.currentThread();
      thread.getUncaughtExceptionHandler().uncaughtException(thread, e);
    }
  }

  private void run() {
    int slots = 0;
    for (int seen = wakeUps.get(); seen > 0; seen = wakeUps.addAndGet(-seen)) {
      while (deliverNext()) {
        if (++slots == SLOTS_PER_TASK) {
          schedule();
          return;
        }
      }
    }
  }

  /** Returns whether there may be more to deliver. */
  private boolean deliverNext() {
    String stopped = ring.stopped();
    RuntimeException failure =
        stopped == null ? misuse : new RejectedException(ErrorCodes.STOPPED, stopped);
    if (failure != null) {
      fail(failure);
    }
    Ring.Found<E> found = isOver || demand.get() == 0 ? null : ring.next(cursor);
    if (found instanceof Ring.Slot<E> slot) {
      List<E> matching = slot.matching(prefix);
      if (!matching.isEmpty()) {
        deliver(new Update.Events<>(slot.slot(), matching));
      }
    } else if (found instanceof Ring.Notice<E> notice) {
      if (notice.update() instanceof Update.Gap) {
        deliver(notice.update());
        if (!isOver) {
          cancel();
          last(subscriber::onComplete);
        }
      } else if (notice.update().slot() > toldThrough) {
        deliver(notice.update());
      }
    }
    return found != null;
  }

  private void deliver(Update<E> update) {
    toldThrough = update.slot();
    demand.decrementAndGet();
    subscriber.onNext(update);
  }
}

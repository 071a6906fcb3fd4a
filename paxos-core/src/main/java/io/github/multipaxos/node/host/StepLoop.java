package io.github.multipaxos.node.host;

import io.github.multipaxos.node.base.Activity;
import io.github.multipaxos.node.base.FailStop;
import io.github.multipaxos.node.base.Ticks;
import io.github.multipaxos.protocol.step.SafetyViolation;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Has a host take a step whenever it has events, and at least once per tick. The steps run on a
 * single-threaded executor, the protocol thread, which may have other tasks too. If the executor is
 * the transport's event loop, messages are processed without a context switch.
 */
final class StepLoop {

  /**
   * How long a leader waits for a proposal that could carry its commit index to the followers. It
   * is long enough for a caller to wake up and propose again, and short enough for idle followers
   * to apply a command within a millisecond.
   */
  private static final long ANNOUNCE_NANOS = 200_000;

  private final FailStop failStop;
  private final AtomicBoolean isAwake = new AtomicBoolean();
  private final CountDownLatch hasEnded = new CountDownLatch(1);
  private volatile @Nullable Started started;
  private volatile @Nullable ScheduledFuture<?> ticking;
  private volatile @Nullable Thread thread;
  private volatile boolean isClosed;
  private @Nullable ScheduledFuture<?> announcing; // used by the protocol thread only

  /** The work of the protocol thread. */
  interface Steps {
    /** Returns whether a step would find events, and could process them. */
    boolean hasEvents();

    /** Returns whether {@link #step} has not been called during the current tick. */
    boolean isTickDue();

    /** Processes the events that are waiting, and lets the protocol's timers advance. */
    void step();

    /** Returns whether the commit index waits for a proposal to carry it to the followers. */
    boolean isAnnouncementHeld();

    /** Sends the commit index by itself. */
    void announce();

    /** Fails the proposals and reads that the protocol has not finished. No step follows. */
    void lastStep();
  }

  private record Started(ScheduledExecutorService executor, Runnable onWakeup) {}

  StepLoop(FailStop failStop) {
    this.failStop = failStop;
  }

  /**
   * Starts taking steps on the executor, which must have a single thread.
   *
   * @param iterations shows the watchdog when a step is running
   */
  void start(
      Steps steps, Activity iterations, ScheduledExecutorService on, Ticks ticks, Duration tick) {
    started = new Started(on, () -> onWakeup(steps, iterations));
    ticking =
        on.scheduleAtFixedRate(
            () -> onTick(steps), ticks.nanosUntilNext(), tick.toNanos(), TimeUnit.NANOSECONDS);
    wake();
  }

  /** Schedules a step. Called by any thread, after it has put an event into the inbox. */
  void wake() {
    Started now = started;
    if (now != null && !isAwake.get() && isAwake.compareAndSet(false, true)) {
      try {
        now.executor().execute(now.onWakeup());
      } catch (RejectedExecutionException e) {
        if (!isClosed && !now.executor().isShutdown()) {
          failStop.fail(
              "the event loop refuses tasks; remove io.netty.eventLoop.maxPendingTasks or another"
                  + " limit of its queue, and restart the node",
              e);
        }
        hasEnded.countDown(); // the loop cannot run again
      }
    }
  }

  private void onWakeup(Steps steps, Activity iterations) {
    isAwake.set(false); // first, so that events put from now on are not missed
    runSafely(steps, iterations);
    if (steps.hasEvents() && hasEnded.getCount() > 0) {
      wake();
    }
  }

  /** With a second caller of the step, the JIT compiler would compile it once for each level. */
  private void onTick(Steps steps) {
    if (steps.isTickDue()) {
      wake();
    }
  }

  private void runSafely(Steps steps, Activity iterations) {
    if (hasEnded.getCount() == 0) {
      return;
    }
    thread = Thread.currentThread();
    boolean isLast = isClosed;
    iterations.begin();
    try {
      run(steps, isLast);
    } catch (SafetyViolation e) { // its message is a complete sentence
      failStop.fail(String.valueOf(e.getMessage()), e);
    } catch (Throwable e) {
      failStop.onError("protocol", e);
    } finally {
      iterations.end();
    }
    if (isLast || failStop.hasFailed()) {
      end();
    }
  }

  private void run(Steps steps, boolean isLast) {
    if (failStop.hasFailed()) {
      return;
    }
    if (isLast) {
      steps.lastStep();
    } else {
      steps.step();
      scheduleAnnouncement(steps);
    }
  }

  private void scheduleAnnouncement(Steps steps) {
    Started now = started;
    if (!steps.isAnnouncementHeld()) {
      cancelAnnouncement();
    } else if (announcing == null && now != null && !steps.hasEvents()) {
      try {
        announcing =
            now.executor().schedule(() -> announce(steps), ANNOUNCE_NANOS, TimeUnit.NANOSECONDS);
      } catch (RejectedExecutionException e) {
        steps.announce(); // the executor is ending
      }
    }
  }

  private void announce(Steps steps) {
    announcing = null;
    try {
      if (!failStop.hasFailed()) {
        steps.announce();
      }
    } catch (Throwable e) {
      failStop.onError("protocol", e);
    }
  }

  private void cancelAnnouncement() {
    if (announcing != null) {
      announcing.cancel(false);
      announcing = null;
    }
  }

  private void end() {
    ScheduledFuture<?> timer = ticking;
    if (timer != null) {
      timer.cancel(false);
    }
    cancelAnnouncement();
    hasEnded.countDown();
  }

  /** Returns whether the calling thread is the protocol thread. */
  boolean isCurrent() {
    return Thread.currentThread().equals(thread);
  }

  /**
   * Takes the last step, and returns whether it ended within {@code timeout}. Called by any thread
   * except the protocol thread.
   */
  boolean close(Duration timeout) throws InterruptedException {
    isClosed = true;
    wake();
    return started == null || hasEnded.await(timeout.toNanos(), TimeUnit.NANOSECONDS);
  }
}

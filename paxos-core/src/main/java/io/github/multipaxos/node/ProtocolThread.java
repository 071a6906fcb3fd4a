package io.github.multipaxos.node;

import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.protocol.Event;
import io.github.multipaxos.protocol.SafetyViolation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Runs an iteration of the {@link NodeLoop} whenever the inbox has events, and at least once per
 * tick. The iterations run on a single-threaded executor, which may have other tasks too. If the
 * executor is the transport's event loop, messages are processed without a context switch.
 */
final class ProtocolThread {

  /**
   * Reserves the first position in a batch of events for the tick event, which carries the current
   * time. The real tick replaces it once the batch is complete, because the clock must be read
   * after the inbox has been drained.
   */
  private static final Event.Tick NO_TIME = new Event.Tick(0, 0, 0);

  private final NodeId self;
  private final NodeLoop loop;
  private final Inbox inbox;
  private final Ticks ticks;
  private final FailStop failStop;
  private final Activity iterations;
  private final AtomicBoolean isAwake = new AtomicBoolean();
  private final AtomicLong lastTick = new AtomicLong(-1); // written by the protocol thread
  private final CountDownLatch hasEnded = new CountDownLatch(1);
  private volatile @Nullable ScheduledExecutorService executor;
  private volatile @Nullable Thread thread;
  private volatile boolean isClosed;
  private @Nullable ScheduledFuture<?> ticking;

  ProtocolThread(
      NodeId self,
      NodeLoop loop,
      Inbox inbox,
      Ticks ticks,
      FailStop failStop,
      Activity iterations) {
    this.iterations = iterations;
    this.self = self;
    this.loop = loop;
    this.inbox = inbox;
    this.ticks = ticks;
    this.failStop = failStop;
  }

  /** Starts running the loop on the executor, which must have a single thread. */
  void start(ScheduledExecutorService on, Duration tick) {
    executor = on;
    ticking =
        on.scheduleAtFixedRate(
            this::tick, ticks.nanosUntilNext(), tick.toNanos(), TimeUnit.NANOSECONDS);
    wake();
  }

  /**
   * Schedules an iteration of the loop. Called by any thread, after it has put an event into the
   * inbox.
   */
  void wake() {
    ScheduledExecutorService on = executor;
    if (on != null && !isAwake.get() && isAwake.compareAndSet(false, true)) {
      try {
        on.execute(this::onWakeup);
      } catch (RejectedExecutionException e) {
        hasEnded.countDown(); // the executor has ended, and the loop cannot run again
      }
    }
  }

  private void onWakeup() {
    isAwake.set(false); // first, so that events put from now on are not missed
    runSafely();
    if (hasEvents() && hasEnded.getCount() > 0) {
      wake();
    }
  }

  /**
   * Runs an iteration of the loop if none has run during the current tick, so that the protocol's
   * timers advance while the node is idle.
   */
  private void tick() {
    if (ticks.now() > lastTick.getPlain()) {
      runSafely();
    }
  }

  private void runSafely() {
    if (hasEnded.getCount() == 0) {
      return;
    }
    thread = Thread.currentThread();
    boolean isLast = isClosed;
    iterations.begin();
    try {
      run(isLast);
    } catch (SafetyViolation e) { // its message is a complete sentence
      failStop.fail(e.getMessage(), e);
    } catch (Throwable e) {
      failStop.onError("protocol", e);
    } finally {
      iterations.end();
    }
    if (isLast || failStop.hasFailed()) {
      end();
    }
  }

  private void run(boolean isLast) {
    if (failStop.hasFailed()) {
      return;
    }
    if (isLast) {
      loop.runOnce(List.of(new Event.Closing(), new Event.LogClosing()));
    } else {
      runOnce();
    }
  }

  private void end() {
    if (ticking != null) {
      ticking.cancel(false);
    }
    hasEnded.countDown();
  }

  /**
   * Drains the inbox, and passes the current tick followed by the drained events to the loop. The
   * clock is read after the inbox is drained. If the clock were read first, a pause of this thread
   * could make the protocol process new events with an outdated time, which is unsafe for leases
   * (rule R6).
   */
  void runOnce() {
    if (!loop.canRun()) {
      lastTick.lazySet(ticks.now());
      return; // the next tick tries again
    }
    List<Event> events = new ArrayList<>();
    events.add(NO_TIME);
    inbox.drainTo(self, events);
    Event.Tick now = ticks.event();
    lastTick.lazySet(now.tick());
    events.set(0, now);
    loop.runOnce(events);
  }

  /**
   * Returns whether the inbox has events and the loop can run. The loop is suspended while the log
   * cannot write. Called by the protocol thread.
   */
  boolean hasEvents() {
    return !inbox.isEmpty() && loop.canRun();
  }

  /**
   * Returns the number of ticks since the last iteration of the loop; at most 1 unless the protocol
   * thread is blocked. The count also restarts when the protocol thread wakes up but skips the loop
   * because log writes are stalled. Called by any thread.
   */
  long ticksSinceIteration() {
    return Math.max(0, ticks.now() - lastTick.get());
  }

  /** Returns whether the calling thread is the protocol thread. */
  boolean isCurrent() {
    return thread == Thread.currentThread();
  }

  /**
   * Runs a final iteration of the loop, which fails the proposals and reads that the protocol has
   * not finished. Returns whether that iteration ended within {@code timeout}. Called by any thread
   * except the protocol thread.
   */
  boolean close(Duration timeout) throws InterruptedException {
    isClosed = true;
    wake();
    return executor == null || hasEnded.await(timeout.toNanos(), TimeUnit.NANOSECONDS);
  }
}

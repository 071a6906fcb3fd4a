package io.github.multipaxos.task;

import io.github.multipaxos.logging.AsyncLogger;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Lets a thread that produces a run of work wake its consumers once, at the end. A consumer that is
 * woken for the first item catches up and sleeps again, so a run would cost many changes of threads
 * and several rounds of consensus.
 */
public final class Wakeups {

  /** Held only while code runs that must not block. */
  public static final Wakeups FOR_REQUESTS = new Wakeups();

  /** Held while commands are applied. One may block, so whoever defers must also have a timer. */
  public static final Wakeups FOR_REPLIES = new Wakeups();

  private static final Logger LOG = AsyncLogger.of("io.github.multipaxos.client");

  @SuppressWarnings("ThreadLocalUsage") // the only two instances are static
  private final ThreadLocal<@Nullable List<Runnable>> deferred = new ThreadLocal<>();

  private Wakeups() {}

  /** Begins a run on this thread, and returns what {@link #release} needs in a finally block. */
  public boolean hold() {
    boolean isOutermost = deferred.get() == null;
    if (isOutermost) {
      deferred.set(new ArrayList<>());
    }
    return isOutermost;
  }

  /** Ends a run, and unless it is within another, wakes the consumers. */
  public void release(boolean isOutermost) {
    List<Runnable> all = isOutermost ? deferred.get() : null;
    if (all != null) {
      deferred.set(null);
      wakeAll(all);
    }
  }

  /** Ends a run as {@link #release} does, but leaves waking the consumers to an executor. */
  public void releaseOn(Executor later, boolean isOutermost) {
    List<Runnable> all = isOutermost ? deferred.get() : null;
    if (all != null) {
      deferred.set(null);
      later.execute(() -> wakeAll(all));
    }
  }

  /** Wakes the consumers amid a long run, so that they work on its first part meanwhile. */
  public void passOn() {
    List<Runnable> all = deferred.get();
    if (all != null && !all.isEmpty()) {
      deferred.set(new ArrayList<>());
      wakeAll(all);
    }
  }

  private static void wakeAll(List<Runnable> all) {
    for (int i = 0; i < all.size(); i++) {
      try {
        all.get(i).run();
      } catch (RuntimeException | Error e) { // a client that gets no thread must not stop a node
        LOG.error("cannot wake a thread; check the limit of threads", e);
      }
    }
  }

  /**
   * Wakes a consumer at the end of this thread's run and returns true, or at once if it has none.
   */
  public boolean wake(Runnable consumer) {
    List<Runnable> all = deferred.get();
    if (all == null) {
      consumer.run();
    } else if (all.isEmpty() || !all.get(all.size() - 1).equals(consumer)) {
      all.add(consumer);
    }
    return all != null;
  }
}

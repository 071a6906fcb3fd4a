package io.github.multipaxos.client.logic;

import io.github.multipaxos.task.Daemons;
import io.github.multipaxos.task.Wakeups;
import io.github.multipaxos.wrapper.TableLimits;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The threads that run queries beside {@code apply} (rule SV5). Idle ones end. Thread-safe. */
public final class QueryPool {

  /** Serves the nodes that have neither a host nor a setting. */
  public static final QueryPool COMMON = new QueryPool(TableLimits.DEFAULT_QUERY_THREADS);

  public static final int MAX_WAITING = 1024;

  /** So many more may wait if they are urgent. */
  private static final int URGENT_PLACES = 64;

  private final int threads;
  private final Executor executor;
  private final Deque<Runnable> waiting = new ArrayDeque<>();
  private final Runnable startWorkers = this::startWorkers;
  private int working;

  /** The queries of a run that has not woken the pool yet. */
  private int newQueries;

  public QueryPool(int threads) {
    this(threads, newThreads(threads));
  }

  /** Creates a pool on an executor that runs no task on the calling thread. */
  public QueryPool(int threads, Executor executor) {
    this.threads = threads;
    this.executor = executor;
  }

  private static Executor newThreads(int threads) {
    ThreadPoolExecutor pool =
        new ThreadPoolExecutor(
            threads,
            threads,
            10,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(),
            Daemons.named("paxos-queries"));
    pool.allowCoreThreadTimeOut(true);
    return pool;
  }

  /** Queues a query that does not throw, and returns false if too many wait. */
  public boolean offer(Runnable query, boolean isUrgent) {
    boolean isQueued = add(query, isUrgent);
    if (isQueued) {
      Wakeups.FOR_REPLIES.wake(startWorkers);
    }
    return isQueued;
  }

  private synchronized boolean add(Runnable query, boolean isUrgent) {
    if (waiting.size() >= MAX_WAITING + (isUrgent ? URGENT_PLACES : 0)) {
      return false;
    }
    newQueries++;
    if (isUrgent) {
      waiting.addFirst(query);
    } else {
      waiting.addLast(query);
    }
    return true;
  }

  /** Starts a free thread for each new query, because any of them may be slow. */
  private synchronized void startWorkers() {
    for (; newQueries > 0 && working < threads; newQueries--) {
      executor.execute(this::work);
      working++;
    }
    newQueries = 0;
  }

  /** Frees the place of a query that nobody awaits any more, and the version that it keeps. */
  public synchronized void withdraw(Runnable query) {
    waiting.remove(query);
  }

  private void work() {
    for (Runnable query = next(); query != null; query = next()) {
      query.run();
      Thread.interrupted(); // The next query must not inherit the interrupt of this one.
    }
  }

  private synchronized @Nullable Runnable next() {
    working -= waiting.isEmpty() ? 1 : 0;
    return waiting.poll();
  }

  /** The pools of one host, by their number of threads. */
  private record OfHost(Map<Integer, QueryPool> pools) {}

  /** Returns the pool of a node, which the groups of a host share if they have the same limit. */
  public static QueryPool of(TableLimits limits) {
    return limits
        .shared()
        .get(OfHost.class, () -> new OfHost(new ConcurrentHashMap<>()))
        .pools
        .computeIfAbsent(limits.queryThreads(), QueryPool::new);
  }
}

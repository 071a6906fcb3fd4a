package io.github.multipaxos.client.timing;

import static io.github.multipaxos.client.timing.RequestType.UNKNOWN;

import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.wrapper.CommandTimer;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;

/**
 * The types of requests of one replica. It counts each request under its type, and logs the slow
 * ones. {@link ApplyTimer} and {@link QueryTimer} take the times. Thread-safe.
 */
public final class RequestTimes {

  /** The default of the setting {@code slow-request-threshold}. */
  public static final Duration DEFAULT_THRESHOLD = CommandTimer.DEFAULT_THRESHOLD;

  private static final Logger LOG = AsyncLogger.of("io.github.multipaxos.requests");

  private record Key(String name, boolean isPooled) {}

  private record Node(String cluster, LongSupplier nanos, long thresholdNanos) {}

  private static final Node NO_NODE = new Node("", () -> 0, Long.MAX_VALUE);

  private final Map<Key, RequestType> types = new ConcurrentHashMap<>();
  private final ApplyTimer apply = new ApplyTimer(this);
  private final LineLimit waitedForApply = new LineLimit();
  private final LineLimit waitedForPool = new LineLimit();
  private final LineLimit stillRunning = new LineLimit();
  private volatile Node node = NO_NODE;
  private volatile boolean isAttached;

  /**
   * Begins to measure, because a node runs the state machine.
   *
   * @param nanos the monotonic clock of the node
   * @param threshold the time from which a request is logged; zero to log none
   */
  public void attach(String cluster, LongSupplier nanos, Duration threshold) {
    node = new Node(cluster, nanos, threshold.isZero() ? Long.MAX_VALUE : threshold.toNanos());
    isAttached = true;
  }

  boolean isAttached() {
    return isAttached;
  }

  long nanos() {
    return node.nanos.getAsLong();
  }

  boolean isLong(long nanos) {
    return nanos >= node.thresholdNanos;
  }

  /** Returns the type with a name among those that run on the thread that applies commands. */
  public RequestType applied(String name) {
    return typeOf(new Key(name, false));
  }

  /** Returns the type with a name among those that run in the pool of queries. */
  public RequestType pooled(String name) {
    return typeOf(new Key(name, true));
  }

  private RequestType typeOf(Key key) {
    return types.computeIfAbsent(key, it -> new RequestType(it.name, it.isPooled));
  }

  public ApplyTimer apply() {
    return apply;
  }

  /** Returns the types so far, ordered by their threads and names. */
  public List<RequestType> types() {
    return types.values().stream()
        .sorted(Comparator.comparing(RequestType::thread).thenComparing(RequestType::name))
        .toList();
  }

  /** Returns the times of the last {@link RequestType#RECENT_MINUTES} minutes. */
  public RequestType.Times recent(RequestType type) {
    return type.recent(nanos());
  }

  /**
   * Logs a request if it was slow, or has not ended in time. Each type has its own limit for the
   * requests that have run, because those that wait behind them would use up a common one. Called
   * by one thread at a time for the pool, and by one for the other types.
   *
   * @param isCutShort whether the timeout has passed or the caller has gone
   */
  void logIfSlow(
      RequestType type,
      RequestOutcome outcome,
      long slot,
      long waiting,
      long running,
      boolean isCutShort,
      long nowNanos) {
    long threshold = node.thresholdNanos;
    boolean isSlow = Math.max(0, waiting) + Math.max(0, running) >= threshold;
    if (!isSlow && (!isCutShort || threshold == Long.MAX_VALUE)) {
      return;
    }
    boolean hasRunLong = isLong(running);
    LineLimit limit = type.isPooled() ? waitedForPool : waitedForApply;
    if (hasRunLong || (isCutShort && running != UNKNOWN)) {
      limit = hasRunLong ? type.slowLines() : type.endedLines();
    }
    long omitted = limit.admit(nowNanos);
    if (omitted >= 0) {
      String line =
          (hasRunLong ? "a request has run long" : "a request was not answered promptly")
              + (" type=" + type.name() + " thread=" + type.thread())
              + (" slot=" + (slot == UNKNOWN ? "-" : slot))
              + (" waiting=" + millis(waiting) + " running=" + millis(running))
              + (" outcome=" + outcome.label() + " cluster=" + node.cluster)
              + (" omitted=" + omitted);
      if (hasRunLong) {
        LOG.warn("{}", line);
      } else {
        LOG.info("{}", line);
      }
    }
  }

  /** Logs a query that keeps its thread although nobody waits for it. */
  void logRunning(RequestType type, long running, Thread thread, long nowNanos) {
    if (stillRunning.admit(nowNanos) >= 0) {
      Throwable stack = new Throwable("stack trace of " + thread.getName());
      stack.setStackTrace(thread.getStackTrace());
      String line = "a query has been running for {} type={} cluster={}";
      LOG.warn(line, millis(running), type.name(), node.cluster, stack);
    }
  }

  private static String millis(long nanos) {
    return nanos == UNKNOWN ? "-" : TimeUnit.NANOSECONDS.toMillis(nanos) + "ms";
  }
}

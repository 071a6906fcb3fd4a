package io.github.multipaxos.testkit.simulation.engine;

import io.github.multipaxos.OutcomeUnknownException;
import io.github.multipaxos.RejectedException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletionException;

/** The outcomes of an {@link OpenLoad} in a span of time. Each counts in the span of its end. */
public final class Tally {

  private final List<Long> latencies = new ArrayList<>();
  private final Map<String, Integer> failures = new TreeMap<>();
  private int sent;
  private long lastSuccessNanos;
  private long longestGapNanos;

  Tally(long beginNanos) {
    lastSuccessNanos = beginNanos;
  }

  void onSent() {
    sent++;
  }

  void onSuccess(long beganNanos, long nowNanos) {
    latencies.add(nowNanos - beganNanos);
    extendGapTo(nowNanos);
    lastSuccessNanos = nowNanos;
  }

  void onFailure(Throwable thrown) {
    if (thrown instanceof CompletionException && thrown.getCause() != null) {
      onFailure(thrown.getCause());
    } else if (thrown instanceof RejectedException rejected) {
      failures.merge(rejected.code(), 1, Integer::sum);
    } else {
      boolean isUnknown = thrown instanceof OutcomeUnknownException;
      failures.merge(isUnknown ? "UNKNOWN" : thrown.getClass().getSimpleName(), 1, Integer::sum);
    }
  }

  void extendGapTo(long nowNanos) {
    longestGapNanos = Math.max(longestGapNanos, nowNanos - lastSuccessNanos);
  }

  /** Returns how many calls began. */
  public int sent() {
    return sent;
  }

  public int successes() {
    return latencies.size();
  }

  /**
   * Returns the number of failures by the reason of a rejection, by {@code UNKNOWN} for an unknown
   * outcome, or else by the simple name of the exception.
   */
  public Map<String, Integer> failures() {
    return Collections.unmodifiableMap(failures);
  }

  /** Returns the least latency that so many percent of the successes have not exceeded. */
  public Duration percentile(double percent) {
    if (latencies.isEmpty()) {
      throw new IllegalStateException("no call has succeeded: " + this);
    }
    Collections.sort(latencies);
    int rank = (int) Math.ceil(latencies.size() * percent / 100);
    return Duration.ofNanos(latencies.get(Math.max(rank, 1) - 1));
  }

  /** Returns the longest time without a success, also at the beginning and the end of the span. */
  public Duration longestGap() {
    return Duration.ofNanos(longestGapNanos);
  }

  @Override
  public String toString() {
    String counts =
        "%d sent, %d succeeded, failed %s, longest gap %s"
            .formatted(sent, successes(), failures, longestGap());
    return latencies.isEmpty()
        ? counts
        : "%s, p50 %s, p99 %s".formatted(counts, percentile(50), percentile(99));
  }
}

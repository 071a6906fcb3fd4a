package io.github.multipaxos.replica;

import java.time.Duration;

/** How many rows of an outbox the next batch may have (rule TB12). */
final class BatchSize {

  /** A receiver with a limit would fail at every doubling, and each failure costs a pause. */
  private static final Duration CALM = Duration.ofSeconds(10);

  private final int max;
  private int rows;
  private long growsAtNanos;

  BatchSize(int max, long nowNanos) {
    this.max = max;
    this.rows = max;
    this.growsAtNanos = nowNanos;
  }

  int rows() {
    return rows;
  }

  void onSuccess(long nowNanos) {
    if (nowNanos - growsAtNanos >= 0) {
      rows = Math.min(max, 2 * rows);
    }
  }

  /** If even one row fails, the size is not the cause, and may grow again at the first success. */
  void onFailure(int failedRows, long nowNanos) {
    rows = Math.max(1, failedRows / 2);
    growsAtNanos = nowNanos + (failedRows == 1 ? 0 : CALM.toNanos());
  }
}

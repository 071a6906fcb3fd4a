package io.github.multipaxos.replica.outbox;

import java.time.Duration;

/** How many rows of an outbox the next batch may have (rule TB12). */
final class BatchSize {

  /** A receiver with a limit would fail at every doubling, and each failure costs a pause. */
  private static final Duration CALM = Duration.ofSeconds(10);

  private final int max;
  private int rows;
  private long growsAtNanos;
  private boolean hasJustGrown;

  BatchSize(int max, long nowNanos) {
    this.max = max;
    this.rows = max;
    this.growsAtNanos = nowNanos;
  }

  int rows() {
    return rows;
  }

  void onSuccess(long nowNanos) {
    hasJustGrown = rows < max && nowNanos - growsAtNanos >= 0;
    if (hasJustGrown) {
      rows = Math.min(max, 2 * rows);
    }
  }

  /** Only a failure right after a doubling shows a limit. Any other may be an outage. */
  void onFailure(int failedRows, long nowNanos) {
    rows = Math.max(1, failedRows / 2);
    growsAtNanos = nowNanos + (hasJustGrown && failedRows > 1 ? CALM.toNanos() : 0);
    hasJustGrown = false;
  }
}

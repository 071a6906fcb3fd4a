package io.github.multipaxos.node.storage;

import io.github.multipaxos.record.LogRecord;
import java.util.concurrent.atomic.AtomicLong;

/** Counts the damaged and missing records that this node finds in its log. Thread-safe. */
public final class LogDamage {

  private final AtomicLong found = new AtomicLong();

  /** Increments the damage count if a record replayed at startup is a marker for lost records. */
  void onReplayed(LogRecord record) {
    if (record instanceof LogRecord.Lost) {
      found.incrementAndGet();
    }
  }

  /** Counts a record that could not be read. */
  void onUnreadable() {
    found.incrementAndGet();
  }

  public long found() {
    return found.get();
  }
}

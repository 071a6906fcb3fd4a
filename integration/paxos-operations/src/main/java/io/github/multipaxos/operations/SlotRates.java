package io.github.multipaxos.operations;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/** Keeps how many slots were chosen in each of the last 300 periods. Thread-safe. */
final class SlotRates {

  static final int PERIODS = 300;

  private final Deque<Long> rates = new ArrayDeque<>();
  private long slot;
  private long nanos;

  /** Begins at that slot and time. */
  SlotRates(long slot, long nanos) {
    this.slot = slot;
    this.nanos = nanos;
  }

  /** Ends a period with the last chosen slot and the time. */
  synchronized void add(long nowSlot, long nowNanos) {
    if (nowNanos <= nanos) {
      return;
    }
    if (rates.size() == PERIODS) {
      rates.removeFirst();
    }
    rates.addLast(Math.round((nowSlot - slot) * 1e9 / (nowNanos - nanos)));
    slot = nowSlot;
    nanos = nowNanos;
  }

  /** Returns the slots per second in each period, the oldest first. */
  synchronized List<Long> perSecond() {
    return List.copyOf(rates);
  }
}

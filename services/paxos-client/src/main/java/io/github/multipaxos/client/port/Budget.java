package io.github.multipaxos.client.port;

import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** An amount of which no more than a limit is in use. Thread-safe. */
public final class Budget {
  private final long limit;
  private final @Nullable Budget whole;
  private final AtomicLong used = new AtomicLong();

  public Budget(long limit) {
    this(limit, null);
  }

  private Budget(long limit, @Nullable Budget whole) {
    this.whole = whole;
    this.limit = limit;
  }

  public boolean take(long amount) {
    if (used.getAndUpdate(now -> now + amount <= limit ? now + amount : now) + amount > limit) {
      return false;
    } else if (whole != null && !whole.take(amount)) {
      used.addAndGet(-amount);
      return false;
    }
    return true;
  }

  public void give(long amount) {
    used.addAndGet(-amount);
    if (whole != null) {
      whole.give(amount);
    }
  }

  /** Returns a part of this budget: a half, or what one connection may use if that is more. */
  public Budget half(long perConnection) {
    return new Budget(Math.max(limit / 2, perConnection), this);
  }

  public long limit() {
    return limit;
  }

  public long used() {
    return used.get();
  }
}

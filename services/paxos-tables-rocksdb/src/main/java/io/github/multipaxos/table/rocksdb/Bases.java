package io.github.multipaxos.table.rocksdb;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The bases of one database that have not ended, oldest first (rule ST5). */
final class Bases {
  private static final Duration MAX_IDLE = Duration.ofMinutes(10);

  private final List<Base.Pin> pins = new ArrayList<>();
  private @Nullable Base current;

  Base add(Base base) {
    pins.removeIf(Base.Pin::hasEnded);
    pins.add(base.pin);
    return base;
  }

  /** Lets each base keep the present rows. Called before a batch changes them. */
  void takeAll() {
    pins.forEach(Base.Pin::take);
  }

  /** Notes the base to which all live trees have moved. */
  void setCurrent(Base base) {
    if (current != null && !current.isShared) {
      current.pin.end();
    }
    current = base;
  }

  long currentSequence() {
    return current == null ? 0 : current.pin.sequence;
  }

  boolean hasAnyBefore(long sequence) {
    return pins.stream().anyMatch(it -> it.sequence < sequence && !it.hasEnded());
  }

  void endBefore(long sequence) {
    pins.stream().filter(it -> it.sequence < sequence).forEach(Base.Pin::end);
  }

  /** Garbage collection can be late, and a superseded base keeps old rows on the disk. */
  void endIdle(long now) {
    for (Base.Pin pin : pins) {
      if (pin.sequence < currentSequence() && pin.idleNanos(now) >= MAX_IDLE.toNanos()) {
        pin.end();
      }
    }
  }
}

package io.github.multipaxos.client.logic;

import io.github.multipaxos.Registration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Notices when the wall clock runs ahead of the monotonic one, as after a sleep of the machine,
 * during which no timer advances. One timer serves all sessions. Thread-safe.
 */
final class Leaps {

  /** The period and the smallest leap. Together they are well within a session's margin. */
  private static final long NANOS = 100_000_000;

  private final ClientClock clock;
  private final Set<Runnable> listeners = new LinkedHashSet<>();
  private boolean isWatching;
  private long lead;

  Leaps(ClientClock clock) {
    this.clock = clock;
  }

  synchronized Registration add(Runnable listener) {
    listeners.add(listener);
    if (!isWatching) {
      isWatching = true;
      lead = clock.wallNanos() - clock.nanos();
      clock.after(NANOS, this::look);
    }
    return () -> remove(listener);
  }

  private synchronized void remove(Runnable listener) {
    listeners.remove(listener);
  }

  private void look() {
    List<Runnable> due;
    synchronized (this) {
      long now = clock.wallNanos() - clock.nanos();
      due = now - lead >= NANOS ? List.copyOf(listeners) : List.of();
      lead = due.isEmpty() && now - lead > 0 ? lead : now;
      isWatching = !listeners.isEmpty();
      if (isWatching) {
        clock.after(NANOS, this::look);
      }
    }
    due.forEach(Runnable::run);
  }
}

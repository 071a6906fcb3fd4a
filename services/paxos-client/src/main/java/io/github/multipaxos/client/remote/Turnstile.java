package io.github.multipaxos.client.remote;

import io.github.multipaxos.client.wire.Address;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Limits the handshakes that the clients of one process have with one address. Thousands at once
 * would all be too slow for the server, and all begin again. Thread-safe.
 */
final class Turnstile {

  private static final int MAX_INSIDE = 128;

  private final Map<Address, Line> lines = new HashMap<>();

  private static final class Line {
    final Set<Runnable> waiting = new LinkedHashSet<>();
    int inside;
  }

  /** Runs a quick task when it is its turn. Call {@link #leave} once, before or after that. */
  synchronized void enter(Address address, Runnable task) {
    Line line = lines.computeIfAbsent(address, it -> new Line());
    line.waiting.add(task);
    admit(line);
  }

  synchronized void leave(Address address, Runnable task) {
    Line line = Objects.requireNonNull(lines.get(address));
    if (!line.waiting.remove(task)) {
      line.inside--;
      admit(line);
    }
    if (line.inside == 0) {
      lines.remove(address);
    }
  }

  private static void admit(Line line) {
    if (line.inside < MAX_INSIDE && !line.waiting.isEmpty()) {
      Runnable next = line.waiting.iterator().next();
      line.waiting.remove(next);
      line.inside++;
      next.run();
    }
  }
}

package io.github.multipaxos.coordination;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Checks invariant Q5 on three counters that clients read and then write: one behind {@code
 * ifHeld}, one behind {@code compareAndSet}, and one outside the cluster that checks tokens.
 */
final class CounterCheck {

  static final String PREFIX = "count/";
  static final String GUARDED = PREFIX + "guarded";
  static final String SWAPPED = PREFIX + "swapped";

  private final SimulatedWorld world;
  private final Map<String, Versioned<String>> last = new HashMap<>();
  private final Set<String> applied = new HashSet<>();
  private final Set<String> refused = new HashSet<>();
  private final Map<String, Long> guards = new HashMap<>();
  private long writes;
  private long outsideCount;
  private long outsideToken;

  CounterCheck(SimulatedWorld world) {
    this.world = world;
  }

  static long countOf(@Nullable Versioned<String> entry) {
    return entry == null
        ? 0
        : Long.parseLong(entry.value().substring(0, entry.value().indexOf('#')));
  }

  /** Returns the value that follows an entry. It is unique, so that its write can be recognized. */
  String next(Optional<Versioned<String>> entry) {
    return (countOf(entry.orElse(null)) + 1) + "#" + ++writes;
  }

  /** Works like {@link #next(Optional)}, for a write that needs the permit with a token. */
  String next(Optional<Versioned<String>> entry, long token) {
    String value = next(entry);
    guards.put(value, token);
    return value;
  }

  /** The counters in the cluster go on from those of the backup. */
  void onReplaced() {
    last.clear();
    last.putAll(world.entries(PREFIX));
  }

  void check() {
    world.entries(PREFIX).forEach(this::check);
  }

  private void check(String key, Versioned<String> now) {
    Versioned<String> before = last.put(key, now);
    if (!now.equals(before)) {
      world.require(
          countOf(now) == countOf(before) + 1,
          "Q5",
          () -> key + " goes from " + before + " to " + now);
      world.require(
          !refused.contains(now.value()),
          "Q5",
          () -> now + " was refused, and is written to " + key);
      Long guard = guards.remove(now.value());
      world.require(
          guard == null || world.queues.isHeld(guard),
          "Q5",
          () -> now + " is written with token " + guard + ", which is not held");
      applied.add(now.value());
      world.mark("written " + key);
    }
  }

  /** Called when a client is certain of the outcome of a write. */
  void onOutcome(String value, boolean isApplied) {
    world.require(
        applied.contains(value) == isApplied,
        "Q5",
        () ->
            "the write of "
                + value
                + " is wrongly reported as "
                + (isApplied ? "applied" : "refused"));
    if (!isApplied) {
      refused.add(value);
    }
  }

  /** Reads the counter outside the cluster; empty if it has seen a higher token. */
  OptionalLong read(long token) {
    return admits(token) ? OptionalLong.of(outsideCount) : OptionalLong.empty();
  }

  void write(long token, long count) {
    if (admits(token)) {
      world.require(
          count == outsideCount + 1,
          "Q5",
          () -> "token " + token + " takes the resource from " + outsideCount + " to " + count);
      outsideCount = count;
      world.mark("written resource");
    }
  }

  private boolean admits(long token) {
    outsideToken = Math.max(outsideToken, token);
    if (token < outsideToken) {
      world.mark("fenced off by the resource");
    }
    return token == outsideToken;
  }
}

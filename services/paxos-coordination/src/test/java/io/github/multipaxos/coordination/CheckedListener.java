package io.github.multipaxos.coordination;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Keeps the view of one configuration watch, and checks invariant Q6. */
final class CheckedListener implements ConfigListener<String> {

  private final SimulatedWorld world;
  private final String prefix;
  private final SortedMap<String, Versioned<String>> view = new TreeMap<>();
  private final Map<String, Long> leastVersions = new HashMap<>();
  private boolean isLoaded;

  /** A count that was skipped, which only loading all values again may do. */
  private @Nullable String skipped;

  CheckedListener(SimulatedWorld world, String prefix) {
    this.world = world;
    this.prefix = prefix;
  }

  @Override
  public void onChange(String key, Optional<Versioned<String>> value) {
    Versioned<String> now = value.orElse(null);
    Versioned<String> before = now == null ? view.remove(key) : view.put(key, now);
    if (now == null) {
      world.require(before != null, "Q6", () -> "a watch is told twice that " + key + " is gone");
      leastVersions.merge(key, 1L, Long::sum);
      return;
    }
    Long least = leastVersions.put(key, now.version());
    world.require(
        key.startsWith(prefix)
            && (least == null || now.version() >= least || world.isFormer(now.version())),
        "Q6",
        () -> "the watch of '" + prefix + "' gets " + key + " " + now + " after version " + least);
    if (key.startsWith(CounterCheck.PREFIX)
        && CounterCheck.countOf(now) > CounterCheck.countOf(before) + 1) {
      skipped = key + " from " + before + " to " + now;
    }
  }

  @Override
  public void onLoaded() {
    world.mark(isLoaded ? "configuration loaded again" : "configuration loaded");
    isLoaded = true;
    skipped = null;
  }

  /** Called between the tasks of the client. */
  void check() {
    world.require(skipped == null, "Q6", () -> "a watch skips " + skipped + " without a gap");
  }

  Optional<String> difference() {
    var entries = world.entries(prefix);
    return view.equals(entries)
        ? Optional.empty()
        : Optional.of(
            "a watch of '" + prefix + "' shows " + view + ", but the state is " + entries);
  }
}

package io.github.multipaxos.node.state;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * What a node and {@code CborSnapshots} tell each other while the state machine's snapshot is
 * captured, written or restored. It belongs to the thread, because the application's code is
 * between them.
 */
public final class SnapshotContext {

  private static final ThreadLocal<SnapshotContext> CURRENT = new ThreadLocal<>();

  private final @Nullable Set<String> uses;
  private final boolean mayDrop;
  private final List<Set<String>> parts = new ArrayList<>();
  private final Map<String, Integer> removed = new TreeMap<>();
  private @Nullable String dropped;
  private @Nullable String missing;

  /** Calls the application. */
  interface Call<T, E extends Exception> {
    T run() throws E;
  }

  private SnapshotContext(boolean needsUses, boolean mayDrop) {
    this.uses = needsUses ? new HashSet<>() : null;
    this.mayDrop = mayDrop;
  }

  static SnapshotContext ofCapture(boolean needsUses) {
    return new SnapshotContext(needsUses, /* mayDrop= */ false);
  }

  static SnapshotContext ofRestore(boolean mayDrop) {
    return new SnapshotContext(/* needsUses= */ false, mayDrop);
  }

  /** Returns the context of this thread, or null if no node is calling. */
  public static @Nullable SnapshotContext current() {
    return CURRENT.get();
  }

  <T, E extends Exception> T around(Call<T, E> call) throws E {
    CURRENT.set(this);
    try {
      return call.run();
    } finally {
      CURRENT.remove();
    }
  }

  /** Notes that a part of the state with these names is captured or restored. */
  public void onPart(Set<String> names) {
    if (!parts.contains(names)) {
      parts.add(names);
    }
  }

  List<Set<String>> parts() {
    return parts;
  }

  /**
   * Returns the set that receives the {@linkplain
   * io.github.multipaxos.node.state.names.TypeGraph#use uses}, or null if none matter.
   */
  public @Nullable Set<String> uses() {
    return uses;
  }

  /** Returns whether a component that this release lacks may be left out, and notes it if so. */
  public boolean drops(String component) {
    if (mayDrop) {
      dropped = component;
    }
    return mayDrop;
  }

  /** Notes the entries of a table that the release has removed, but not discarded (rule RL3). */
  public void onRemoved(String table, int entries) {
    removed.put(table, entries);
  }

  Map<String, Integer> removed() {
    return removed;
  }

  /** Notes the use of a record without a required component, on which the restore fails. */
  public void onMissing(String use) {
    missing = use;
  }

  @Nullable String missing() {
    return missing;
  }

  /** Returns one of the components that were left out, if any. */
  @Nullable String dropped() {
    return dropped;
  }
}

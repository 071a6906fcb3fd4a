package io.github.multipaxos.testkit.simulation.filesystem;

import io.github.multipaxos.testkit.simulation.RandomSource;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.attribute.FileAttributeView;
import java.nio.file.attribute.FileStoreAttributeView;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** One mount: its space, and the changes of its directories that are not durable yet. */
final class Volume extends FileStore {
  private static final long LARGE_BYTES = 1L << 40;
  private static final int MOST_UNSYNCED = 100;
  static final long DIRECTORY_BYTES = 512;

  final Entry root = new Entry(this, true);
  private final List<List<Naming>> unsynced = new ArrayList<>();
  private long capacityBytes = LARGE_BYTES;

  /** Gives a name to an entry, or removes the name. */
  record Naming(Entry directory, String name, @Nullable Entry entry) {
    void applyTo(Map<String, Entry> children) {
      children.compute(name, (key, old) -> entry);
    }
  }

  /** Changes names in one atomic step. */
  void change(Naming... namings) {
    unsynced.add(List.of(namings));
    List.of(namings).forEach(it -> it.applyTo(it.directory.children));
    if (unsynced.size() > MOST_UNSYNCED) { // a system writes old changes by itself
      unsynced.remove(0).forEach(it -> it.applyTo(it.directory.durableChildren));
    }
  }

  /** Makes the names in a directory durable, but not its own name. */
  void force(Entry directory) {
    keep(unsynced.size(), Set.of(directory));
  }

  /** Of the first changes, keeps those of these directories. A move ties two directories. */
  private void keep(int changes, Set<Entry> directories) {
    Set<Entry> tied = new HashSet<>(directories);
    Deque<List<Naming>> kept = new ArrayDeque<>();
    for (int i = changes - 1; i >= 0; i--) {
      if (unsynced.get(i).stream().anyMatch(it -> tied.contains(it.directory))) {
        unsynced.get(i).forEach(it -> tied.add(it.directory));
        kept.push(unsynced.remove(i));
      }
    }
    kept.forEach(change -> change.forEach(it -> it.applyTo(it.directory.durableChildren)));
  }

  /** Keeps nothing, or a part, or nearly all of what was not synced. */
  void losePower(RandomSource random) {
    double luck = random.pick(List.of(0.0, 0.0, 0.5, 0.9));
    for (int i = unsynced.size(); i > 0; i--) {
      if (i <= unsynced.size() && random.chance(luck / 2)) {
        keep(i, Set.of(unsynced.get(i - 1).get(0).directory));
      }
    }
    unsynced.clear();
    revert(root, new HashSet<>());
    for (Entry entry : entries()) {
      entry.content.losePower(sector -> random.chance(luck));
    }
  }

  private static void revert(Entry entry, Set<Entry> seen) {
    if (seen.add(entry)) {
      entry.children.clear();
      entry.children.putAll(entry.durableChildren);
      entry.children.values().forEach(it -> revert(it, seen));
    }
  }

  private Set<Entry> entries() {
    return root.collect(new LinkedHashSet<>());
  }

  private long usedBytes() {
    return entries().stream()
        .mapToLong(it -> it.isDirectory ? DIRECTORY_BYTES : it.content.size())
        .sum();
  }

  int linksOf(Entry file) {
    return entries().stream()
        .mapToInt(it -> Collections.frequency(it.children.values(), file))
        .sum();
  }

  void leave(long freeBytes) {
    capacityBytes = usedBytes() + freeBytes;
  }

  void enlarge() {
    capacityBytes = LARGE_BYTES;
  }

  void require(long bytes) throws IOException {
    if (bytes > 0 && capacityBytes < LARGE_BYTES && bytes > getUsableSpace()) {
      throw new IOException(SimulatedFileSystem.NO_SPACE);
    }
  }

  @Override
  public long getTotalSpace() {
    return capacityBytes;
  }

  @Override
  public long getUsableSpace() {
    return Math.max(0, capacityBytes - usedBytes());
  }

  @Override
  public long getUnallocatedSpace() {
    return getUsableSpace();
  }

  @Override
  public String name() {
    return "simulated";
  }

  @Override
  public String type() {
    return "simulated";
  }

  @Override
  public boolean isReadOnly() {
    return false;
  }

  @Override
  public boolean supportsFileAttributeView(Class<? extends FileAttributeView> type) {
    return false;
  }

  @Override
  public boolean supportsFileAttributeView(String name) {
    return false;
  }

  @Override
  public <V extends FileStoreAttributeView> @Nullable V getFileStoreAttributeView(Class<V> type) {
    return null;
  }

  @Override
  public Object getAttribute(String attribute) {
    throw new UnsupportedOperationException(attribute);
  }
}

package io.github.multipaxos.testkit.simulation.disk;

import io.github.multipaxos.testkit.simulation.RandomSource;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** The names of the files in a directory, in the page cache and on the disk. */
final class Names {

  private final Map<String, Inode> seen = new TreeMap<>();
  private final Map<String, Inode> durable = new TreeMap<>();
  private final List<Consumer<Map<String, Inode>>> changes = new ArrayList<>();

  /** Returns all names in order. */
  List<String> all() {
    return List.copyOf(seen.keySet());
  }

  boolean has(String name) {
    return seen.containsKey(name);
  }

  Inode find(String name, String path) throws IOException {
    Inode inode = seen.get(name);
    if (inode == null) {
      throw new NoSuchFileException(path);
    }
    return inode;
  }

  /** Calls the visitor with each file, in the order of names. */
  void forEach(BiConsumer<String, Inode> visitor) {
    seen.forEach(visitor);
  }

  /** Returns the total size of the files. */
  long bytes() {
    return seen.values().stream().mapToLong(Inode::size).sum();
  }

  /** Applies a change to the cached names at once, and to the disk later. */
  void change(Consumer<Map<String, Inode>> change) {
    change.accept(seen);
    changes.add(change);
  }

  /** Makes every change durable. */
  void force() {
    changes.clear();
    durable.clear();
    durable.putAll(seen);
  }

  /**
   * Simulates a loss of power. The durable names remain, and a random number of the later changes,
   * oldest first.
   */
  void losePower(RandomSource random) {
    int kept = random.below(changes.size() + 1);
    changes.subList(0, kept).forEach(change -> change.accept(durable));
    changes.clear();
    seen.clear();
    seen.putAll(durable);
    seen.values().forEach(inode -> inode.losePower(random));
  }

  /** Discards all names and all data that are not durable. */
  void discardUnsynced() {
    changes.clear();
    seen.clear();
    seen.putAll(durable);
    seen.values().forEach(Inode::discardUnsynced);
  }

  /** Adds copies of all files of another directory. Its unsynced changes of names become one. */
  void fork(Names others) {
    Map<Inode, Inode> forks = new IdentityHashMap<>();
    Map<String, Inode> cached = new TreeMap<>();
    others.durable.forEach((name, it) -> durable.put(name, forks.computeIfAbsent(it, Inode::fork)));
    others.seen.forEach((name, it) -> cached.put(name, forks.computeIfAbsent(it, Inode::fork)));
    change(
        map -> {
          map.clear();
          map.putAll(cached);
        });
  }

  /** Adds copies of all files of another directory, with everything durable. */
  void copy(Names others) {
    others.forEach((name, inode) -> seen.put(name, inode.copy()));
    durable.putAll(seen);
  }
}

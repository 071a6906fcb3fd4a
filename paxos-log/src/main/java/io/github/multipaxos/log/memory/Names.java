package io.github.multipaxos.log.memory;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.function.IntUnaryOperator;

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

  Inode get(String name) {
    return Objects.requireNonNull(seen.get(name), name);
  }

  String nameOf(Inode inode) {
    return seen.get(inode.name()) == inode ? inode.name() : "deleted";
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

  /**
   * Creates, renames or deletes a file. The change is visible at once, and durable after {@link
   * #force}.
   */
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
   * Returns the files that exist after a power loss. {@code keepsChanges} decides how many of the
   * unsynced creations, renames and deletions survive, oldest first.
   */
  Map<String, Inode> surviving(IntUnaryOperator keepsChanges) {
    Map<String, Inode> kept = new TreeMap<>(durable);
    changes.subList(0, keepsChanges.applyAsInt(changes.size())).forEach(it -> it.accept(kept));
    return kept;
  }

  /**
   * Simulates a restart after a power loss. Only the given files remain, and each loses the
   * unsynced sectors that {@code keptSectors} does not select.
   */
  void restart(Map<String, Inode> files, Function<String, IntPredicate> keptSectors) {
    seen.clear();
    force();
    files.forEach((name, inode) -> inode.losePower(keptSectors.apply(name)));
    files.forEach(this::put);
  }

  /** Adds or replaces a file durably. */
  void put(String name, Inode inode) {
    inode.name(name);
    seen.put(name, inode);
    durable.put(name, inode);
  }

  /** Removes a file durably. */
  void remove(String name) {
    seen.remove(name);
    durable.remove(name);
  }

  /**
   * Adds copies of all files of another directory. That directory's unsynced creations, renames and
   * deletions are copied as a single change, so a later power loss keeps all of them or none.
   */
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
    others.forEach((name, inode) -> put(name, inode.copy()));
  }
}

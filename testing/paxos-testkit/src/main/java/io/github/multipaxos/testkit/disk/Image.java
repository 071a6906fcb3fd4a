package io.github.multipaxos.testkit.disk;

import io.github.multipaxos.DiskState;
import io.github.multipaxos.model.Bytes;
import io.github.multipaxos.testkit.simulation.RandomSource;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The content of a directory at one instant, in memory. Immutable. */
final class Image {

  static final Image EMPTY = new Image(new TreeMap<>());

  private static final long MAX_BYTES = 128L << 20;
  private static final int ATTEMPTS = 2000;

  /** By relative path, so a directory precedes its content. */
  private final NavigableMap<Path, Entry> entries;

  private enum Kind {
    FILE,
    DIRECTORY,
    SYMBOLIC_LINK
  }

  /**
   * A name in the directory.
   *
   * @param key identifies the file; null if the file system has no keys
   * @param target what a symbolic link names, or a hard link to a file that a snapshot shares
   */
  private record Entry(Kind kind, Bytes content, @Nullable Object key, @Nullable Path target) {

    boolean hasContentOf(@Nullable Entry other) {
      return other != null
          && kind == other.kind
          && content.equals(other.content)
          && (kind != Kind.SYMBOLIC_LINK || Objects.equals(target, other.target));
    }

    Entry prefix(int length) {
      return new Entry(kind, Bytes.wrap(Arrays.copyOf(content.toArray(), length)), key, null);
    }
  }

  /** What shows that a file has changed. */
  private record Stamp(Kind kind, long size, FileTime modified, @Nullable Object key) {}

  private Image(NavigableMap<Path, Entry> entries) {
    this.entries = entries;
  }

  /**
   * Reads a directory in which the store's threads may be working. If no file has changed between a
   * listing before and one after the reading, all had this content at the same instant.
   */
  static Image of(Path directory, SharedFiles shared) throws IOException {
    for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
      try {
        NavigableMap<Path, Stamp> stamps = stamps(directory);
        Image image = read(directory, stamps, shared);
        if (stamps.equals(stamps(directory))) {
          return image;
        }
      } catch (NoSuchFileException e) {
        // A thread of the store has deleted a file, so this attempt is void.
      }
      LockSupport.parkNanos(1_000_000);
    }
    throw new Defect(
        "no image of the store's directory could be taken in " + ATTEMPTS + " attempts",
        "a thread of the store changes files without pause; slow it down for the check");
  }

  private static NavigableMap<Path, Stamp> stamps(Path directory) throws IOException {
    NavigableMap<Path, Stamp> stamps = new TreeMap<>();
    for (Path path : below(directory)) {
      BasicFileAttributes is =
          Files.readAttributes(path, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
      if (!is.isOther()) {
        Kind other = is.isDirectory() ? Kind.DIRECTORY : Kind.SYMBOLIC_LINK;
        stamps.put(
            directory.relativize(path),
            new Stamp(
                is.isRegularFile() ? Kind.FILE : other,
                is.size(),
                is.lastModifiedTime(),
                is.fileKey()));
      }
    }
    return stamps;
  }

  private static Image read(Path directory, NavigableMap<Path, Stamp> stamps, SharedFiles shared)
      throws IOException {
    long bytes = stamps.values().stream().mapToLong(Stamp::size).sum();
    if (bytes > MAX_BYTES) {
      throw new Defect(
          "the store's files have " + bytes + " bytes, but the check can hold only 128 MiB",
          "the store allocates large files in advance; configure smaller ones for the check");
    }
    NavigableMap<Path, Entry> entries = new TreeMap<>();
    for (Map.Entry<Path, Stamp> named : stamps.entrySet()) {
      Path path = directory.resolve(named.getKey());
      Stamp stamp = named.getValue();
      // Opening an empty lock file would release its lock, or fail.
      boolean hasContent = stamp.kind == Kind.FILE && stamp.size > 0;
      entries.put(
          named.getKey(),
          new Entry(
              stamp.kind,
              hasContent ? Bytes.wrap(Files.readAllBytes(path)) : Bytes.EMPTY,
              stamp.key,
              stamp.kind == Kind.SYMBOLIC_LINK
                  ? Files.readSymbolicLink(path)
                  : shared.linkTo(stamp.key)));
    }
    return new Image(entries);
  }

  /** Replaces a directory with this image. Files that a snapshot shared are shared again. */
  void writeTo(Path directory) throws IOException {
    delete(directory);
    Files.createDirectories(directory);
    for (Map.Entry<Path, Entry> named : entries.entrySet()) {
      Path path = directory.resolve(named.getKey());
      Entry entry = named.getValue();
      Files.createDirectories(entry.kind == Kind.DIRECTORY ? path : path.getParent());
      if (entry.kind == Kind.SYMBOLIC_LINK) {
        Files.createSymbolicLink(path, entry.target);
      } else if (entry.target != null) {
        DiskState.linkOrCopy(entry.target, path);
      } else if (entry.kind == Kind.FILE) {
        Files.write(path, entry.content.toArray());
      }
    }
  }

  /**
   * Returns the names whose content differs in a later image. A directory that has come or gone is
   * one change, because a rename may have done that.
   */
  List<Path> changesTo(Image later) {
    Set<Path> names = new TreeSet<>(entries.keySet());
    names.addAll(later.entries.keySet());
    List<Path> changes = new ArrayList<>();
    for (Path name : names) {
      Entry old = entries.get(name);
      if ((old == null || !old.hasContentOf(later.entries.get(name)))
          && changes.stream().noneMatch(name::startsWith)) {
        changes.add(name);
      }
    }
    return changes;
  }

  boolean has(Path name) {
    return entries.containsKey(name);
  }

  /** Returns this image with one of the {@linkplain #changesTo changes to} a later one. */
  Image with(Path change, Image later) {
    NavigableMap<Path, Entry> mixed = new TreeMap<>(entries);
    mixed.keySet().removeIf(name -> name.startsWith(change));
    later.entries.forEach(
        (name, entry) -> {
          if (name.startsWith(change)) {
            mixed.put(name, entry);
          }
        });
    return new Image(mixed);
  }

  /** Returns how many bytes were appended to a file; 0 if it was replaced or changed otherwise. */
  int appendedTo(Path name, Image later) {
    Entry old = entries.get(name);
    Entry grown = later.entries.get(name);
    if (old == null || grown == null || old.key == null || !old.key.equals(grown.key)) {
      return 0;
    }
    int added = grown.content.size() - old.content.size();
    return added > 0 && old.hasContentOf(grown.prefix(old.content.size())) ? added : 0;
  }

  /** Returns this image without the last bytes of a file. */
  Image shortened(Path name, int bytes) {
    NavigableMap<Path, Entry> torn = new TreeMap<>(entries);
    torn.computeIfPresent(name, (same, entry) -> entry.prefix(entry.content.size() - bytes));
    return new Image(torn);
  }

  /** Returns this image without some of the files in which it differs from another one. */
  Image thinned(Image other, RandomSource random) {
    NavigableMap<Path, Entry> rest = new TreeMap<>(entries);
    filesUnlike(other).stream().filter(name -> random.chance(0.5)).forEach(rest::remove);
    return new Image(rest);
  }

  /** Returns this image with half of one such file, as while it is copied. A link is whole. */
  Image halfCopied(Image other, RandomSource random) {
    List<Path> copies =
        filesUnlike(other).stream().filter(name -> entry(name).target == null).toList();
    if (copies.isEmpty()) {
      return this;
    }
    Path copy = random.pick(copies);
    return shortened(copy, (entry(copy).content.size() + 1) / 2);
  }

  /** A file that is the same in both, such as a lock file, may never have been touched. */
  private List<Path> filesUnlike(Image other) {
    return entries.keySet().stream()
        .filter(name -> entry(name).kind != Kind.DIRECTORY)
        .filter(name -> !entry(name).hasContentOf(other.entries.get(name)))
        .toList();
  }

  private Entry entry(Path name) {
    return Objects.requireNonNull(entries.get(name));
  }

  /** Returns all that is below a directory, parents first; nothing if it does not exist. */
  static List<Path> below(Path directory) throws IOException {
    if (!Files.exists(directory)) {
      return List.of();
    }
    try (Stream<Path> paths = Files.walk(directory)) {
      return paths.skip(1).sorted().toList();
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }

  static void delete(Path directory) throws IOException {
    List<Path> paths = below(directory);
    for (int i = paths.size() - 1; i >= 0; i--) {
      Files.deleteIfExists(paths.get(i));
    }
    Files.deleteIfExists(directory);
  }
}

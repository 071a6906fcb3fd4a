package io.github.multipaxos.files;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The files of a store that no node owns. They are only read, and must not change meanwhile. */
public final class SourceFiles {

  private static final String STOP =
      "; stop the program that uses the store, or adopt a checkpoint of the store";

  private final Path root;
  private final SortedMap<String, Stamp> files;

  /** What changes when a file is written or replaced. */
  public record Stamp(long bytes, FileTime modified, @Nullable Object key) {

    public static Stamp of(Path file) throws IOException {
      BasicFileAttributes it = Files.readAttributes(file, BasicFileAttributes.class);
      return new Stamp(it.size(), it.lastModifiedTime(), it.fileKey());
    }
  }

  private SourceFiles(Path root) throws IOException {
    this.root = root;
    this.files = list();
  }

  /**
   * Lists the files below a directory.
   *
   * @param target the absolute path of the file to which they will be copied
   */
  public static SourceFiles in(Path directory, Path target) throws IOException {
    if (!Files.isDirectory(directory)) {
      throw new IOException(directory + " is not a directory; name the one with the store's files");
    }
    Path root = directory.toRealPath();
    if (Objects.requireNonNull(target.getParent()).toRealPath().startsWith(root)) {
      throw new IOException(
          target + " is inside the store " + directory + "; write the backup to another directory");
    }
    SourceFiles found = new SourceFiles(root);
    if (found.plan().contentBytes() == 0) {
      throw new IOException(
          directory + " has no file with content; check the path, and that its volume is mounted");
    }
    return found;
  }

  private SortedMap<String, Stamp> list() throws IOException {
    SortedMap<String, Stamp> found = new TreeMap<>();
    try {
      list(root, found);
    } catch (NoSuchFileException e) {
      throw changed(Path.of(e.getFile()));
    }
    return found;
  }

  private void list(Path directory, SortedMap<String, Stamp> found) throws IOException {
    List<Path> entries;
    try (Stream<Path> paths = Files.list(directory)) {
      entries = paths.filter(it -> !it.equals(root.resolve("lost+found"))).toList();
    }
    for (Path path : entries) {
      var kind = Files.readAttributes(path, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
      if (kind.isDirectory()) {
        list(path, found);
      } else if (!kind.isRegularFile()) {
        throw new IOException(
            path + " is not a regular file; adopt a copy of the store that has only such files");
      } else if (isLocked(path)) {
        throw new IOException(path + " is locked" + STOP);
      } else {
        found.put(FileTrees.nameOf(path, root), Stamp.of(path));
      }
    }
  }

  /** An open database may be idle, and still have data that is in none of its files. */
  private static boolean isLocked(Path file) throws IOException {
    try (FileChannel channel = FileChannel.open(file)) {
      try {
        return channel.tryLock(0, Long.MAX_VALUE, /* shared= */ true) == null;
      } catch (OverlappingFileLockException e) {
        return true;
      } catch (IOException e) {
        return false; // the file system has no locks
      }
    }
  }

  /** Returns a manifest without checksums, which has the length of the real one. */
  public Manifest plan() throws IOException {
    String hash = new FileEntry.Hasher().finish("").hash();
    return Manifest.of(
        files.entrySet().stream()
            .map(it -> new FileEntry(it.getKey(), it.getValue().bytes(), 0, hash))
            .toList());
  }

  /** Writes the contents in the order of the {@link #plan}, and returns their entries. */
  public List<FileEntry> copyTo(OutputStream out) throws IOException {
    List<FileEntry> entries = new ArrayList<>();
    for (var file : files.entrySet()) {
      Path path = root.resolve(file.getKey());
      try {
        entries.add(FileEntry.of(file.getKey(), path, out));
        if (!Stamp.of(path).equals(file.getValue())) {
          throw changed(path);
        }
      } catch (NoSuchFileException e) {
        throw changed(path);
      }
    }
    return entries;
  }

  /** Checks that no file was added, removed or written since the first listing. */
  public void requireUnchanged() throws IOException {
    SortedMap<String, Stamp> now = list();
    for (String name : Stream.concat(files.keySet().stream(), now.keySet().stream()).toList()) {
      if (!Objects.equals(files.get(name), now.get(name))) {
        throw changed(root.resolve(name));
      }
    }
  }

  private static IOException changed(Path file) {
    return new IOException(file + " has changed while the store was read" + STOP);
  }
}

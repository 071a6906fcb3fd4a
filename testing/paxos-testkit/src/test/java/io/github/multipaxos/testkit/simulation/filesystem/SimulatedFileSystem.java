package io.github.multipaxos.testkit.simulation.filesystem;

import io.github.multipaxos.testkit.simulation.RandomSource;
import java.io.File;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.FileSystem;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.nio.file.WatchService;
import java.nio.file.attribute.UserPrincipalLookupService;
import java.nio.file.spi.FileSystemProvider;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.StringTokenizer;

/**
 * The disks of one machine. Each directory below the root is a mount, and no link or rename leads
 * from one to another. It promises no more than POSIX: content is durable after a sync of its file,
 * and a name after a sync of its directory. Not thread-safe.
 */
public final class SimulatedFileSystem extends FileSystem {
  /** The message of a write to a full mount. */
  public static final String NO_SPACE = "No space left on device";

  private final SimulatedProvider provider = new SimulatedProvider(this);
  private final Entry root = new Volume().root;
  private final RandomSource random;
  private long changes;
  private long haltsAtChange = Long.MAX_VALUE;
  private long process;

  /** Creates empty mounts with these names. */
  public SimulatedFileSystem(RandomSource random, String... mounts) {
    this.random = random;
    List.of(mounts).forEach(name -> root.children.put(name, new Volume().root));
  }

  /**
   * Lets so many writes, syncs and changes of names happen, and fails every operation after them.
   */
  public void haltAfter(int more) {
    haltsAtChange = Math.min(haltsAtChange, changes + more + 1);
  }

  /** Returns whether the process has reached the point of {@link #haltAfter}, and must be ended. */
  public boolean isHalted() {
    return changes >= haltsAtChange;
  }

  /** Ends the process. What it has not synced can still be lost later. */
  public void killProcess() {
    process++;
    haltsAtChange = Long.MAX_VALUE;
  }

  /** Ends the process, and loses any part of what was not synced. */
  public void losePower() {
    killProcess();
    root.children.values().forEach(it -> it.volume.losePower(random));
  }

  /** Leaves only so much space on the mount of a path. */
  public void fill(Path path, long freeBytes) {
    root.children.get(path.getName(0).toString()).volume.leave(freeBytes);
  }

  /** Gives all mounts plenty of space. */
  public void enlarge() {
    root.children.values().forEach(it -> it.volume.enlarge());
  }

  /** Flips a bit of a file under all its names. The time of its last change stays. */
  public void damage(Path file) {
    Entry entry = find(file).orElseThrow();
    if (entry.content.size() > 0 && !entry.isDamaged) { // a second flip could undo the first
      entry.isDamaged = true;
      entry.content.rot(random.below(entry.content.size()));
    }
  }

  /** Removes the name of a file for good, as a repair of the file system does with a broken one. */
  public void lose(Path file) {
    Entry directory = find(file.getParent()).orElseThrow();
    directory.children.remove(file.getFileName().toString());
    directory.durableChildren.remove(file.getFileName().toString());
  }

  /** Returns the content of a file, also while the process is halted. */
  public Optional<byte[]> peek(Path file) {
    return find(file).map(it -> it.content.cached().clone());
  }

  /** Returns the names in a directory, also while the process is halted; none if it is missing. */
  public List<String> namesIn(Path directory) {
    return find(directory).map(it -> List.copyOf(it.children.keySet())).orElse(List.of());
  }

  Optional<Entry> find(Path path) {
    Entry entry = root;
    StringTokenizer names = new StringTokenizer(path.normalize().toString(), getSeparator());
    while (entry != null && names.hasMoreTokens()) {
      entry = entry.children.get(names.nextToken());
    }
    return Optional.ofNullable(entry);
  }

  long process() {
    return process;
  }

  void requireRunning() throws IOException {
    if (isHalted()) {
      throw new IOException("the process is gone");
    }
  }

  /** Counts a change, and returns its time, which is later than that of all others. */
  long beginChange() throws IOException {
    changes++;
    requireRunning();
    return changes;
  }

  @Override
  public Path getPath(String first, String... more) {
    return new SimulatedPath(this, Path.of(first, more));
  }

  @Override
  public FileSystemProvider provider() {
    return provider;
  }

  @Override
  public String getSeparator() {
    return File.separator;
  }

  @Override
  public Iterable<Path> getRootDirectories() {
    return List.of(getPath("/"));
  }

  @Override
  public Iterable<FileStore> getFileStores() {
    return root.children.values().stream().<FileStore>map(it -> it.volume).toList();
  }

  @Override
  public Set<String> supportedFileAttributeViews() {
    return Set.of("basic");
  }

  @Override
  public boolean isOpen() {
    return true;
  }

  @Override
  public boolean isReadOnly() {
    return false;
  }

  @Override
  public void close() {
    throw new UnsupportedOperationException();
  }

  @Override
  public PathMatcher getPathMatcher(String pattern) {
    throw new UnsupportedOperationException();
  }

  @Override
  public UserPrincipalLookupService getUserPrincipalLookupService() {
    throw new UnsupportedOperationException();
  }

  @Override
  public WatchService newWatchService() {
    throw new UnsupportedOperationException();
  }
}

package io.github.multipaxos.host;

import io.github.multipaxos.files.FileTrees;
import io.github.multipaxos.log.DirectoryLock;
import io.github.multipaxos.log.FileLog;
import io.github.multipaxos.log.file.DiskDirectory;
import io.github.multipaxos.log.shared.SharedLogs;
import io.github.multipaxos.text.TextFile;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Stream;

/**
 * The directory {@code host} below a host's data: its lock, and a note for each group that it has
 * started. A note tells a group that has lost its directory from a new one (rule G2). Thread-safe.
 */
final class HostDirectory implements Closeable {

  private static final String SUFFIX = ".group";
  private static final String REFUSED = "refused";

  private final Path directory;
  private final DirectoryLock lock;
  private final SortedMap<String, GroupNote> notes = new ConcurrentSkipListMap<>();

  private HostDirectory(Path directory, DirectoryLock lock) {
    this.directory = directory;
    this.lock = lock;
  }

  static HostDirectory open(HostOptions options) throws IOException {
    Path directory = options.data().resolve("host");
    checkBeforeWriting(options, directory);
    new DiskDirectory(directory).create();
    HostDirectory opened = new HostDirectory(directory, DirectoryLock.acquire(directory, "lock"));
    try {
      opened.read(options);
      return opened;
    } catch (IOException | RuntimeException e) {
      opened.close();
      throw e;
    }
  }

  private static void checkBeforeWriting(HostOptions options, Path directory) throws IOException {
    Path data = options.data();
    SharedLogs.requireFinished(data);
    Path groups = data.resolve(SharedLogs.GROUPS);
    // A log on another disk does not show that this one, which has the notes, is mounted.
    boolean isUsed =
        hasLog(data) || namesIn(directory).stream().anyMatch(it -> it.endsWith(SUFFIX));
    for (String name : isUsed ? List.<String>of() : namesIn(groups)) {
      Path group = groups.resolve(name);
      isUsed |= hasLog(group) && (Files.isDirectory(directory) || isRestored(group));
    }
    if (options.isExisting() && !isUsed) {
      throw new IOException(
          data
              + " contains neither a log nor the notes of a host, but this host was told to use an existing data"
              + " directory. Check the path, and that the volume is mounted. If the directory is"
              + " lost, leave the host stopped and replace it by a new one. Only for the first start"
              + " of a new cluster or a new host, leave out existing() and the setting existing, and"
              + " do not set bootstrap to false");
    }
    Optional<SharedLogs.Owner> main = SharedLogs.ownerOf(options.directoryOf(PaxosHost.MAIN));
    if (main.isPresent()) {
      requireOwn(options, PaxosHost.MAIN, main.get());
    }
  }

  /** The commands that restore groups write no notes. */
  static boolean isRestored(Path group) throws IOException {
    return SharedLogs.ownerOf(group)
        .filter(it -> ReplicaIds.generationOf(it.node()) > 0)
        .isPresent();
  }

  /** Throws if the log of a group belongs to another host or cluster. */
  static void requireOwn(HostOptions options, String group, SharedLogs.Owner owner)
      throws IOException {
    if (ReplicaIds.hostOf(owner.node()) != options.id()
        || !owner.cluster().equals(options.clusterOf(group))) {
      throw new IOException(
          ("%s belongs to host %d of cluster %s, not to host %d of cluster %s; check the id, the"
                  + " cluster and the data directory. A group that was restored under another name"
                  + " needs the setting groups.%s.cluster")
              .formatted(
                  options.directoryOf(group),
                  ReplicaIds.hostOf(owner.node()),
                  owner.cluster(),
                  options.id(),
                  options.clusterOf(group),
                  group));
    }
  }

  private void read(HostOptions options) throws IOException {
    for (String name : namesIn(directory)) {
      if (name.endsWith(SUFFIX) && !name.startsWith(".")) {
        GroupNote note = readNote(directory.resolve(name));
        if (ReplicaIds.hostOf(note.replica()) != options.id()) {
          throw new IOException(
              ("%s belongs to host %d, not to host %d; check the id and the data directory. A new"
                      + " host needs an empty one")
                  .formatted(options.data(), ReplicaIds.hostOf(note.replica()), options.id()));
        }
        notes.put(name.substring(0, name.length() - SUFFIX.length()), note);
      }
    }
    Path refused = directory.resolve(REFUSED);
    if (Files.exists(refused) && !options.neverFounds()) {
      throw new IOException(
          "this host was stopped after an earlier start: " + TextFile.read(refused));
    }
  }

  private static GroupNote readNote(Path file) throws IOException {
    try {
      return GroupNote.parse(TextFile.read(file));
    } catch (IllegalArgumentException e) {
      throw new IOException(
          file
              + " is damaged, or from a later release ("
              + e.getMessage()
              + "). If the directory of that group is intact, delete this file",
          e);
    }
  }

  static boolean hasLog(Path directory) throws IOException {
    return FileLog.in(directory).absence().isEmpty();
  }

  static List<String> namesIn(Path directory) throws IOException {
    if (!Files.isDirectory(directory)) {
      return List.of();
    }
    try (Stream<Path> files = Files.list(directory)) {
      return files.map(it -> it.getFileName().toString()).toList();
    }
  }

  /** Returns the notes by group. */
  SortedMap<String, GroupNote> notes() {
    return notes;
  }

  /** Returns a group's note, unless an operator has deleted it, with the group. */
  Optional<GroupNote> noteOf(String group) {
    if (notes.containsKey(group)
        && Files.notExists(fileOf(group))
        && Files.exists(directory.resolve("lock"))) {
      notes.remove(group);
    }
    return Optional.ofNullable(notes.get(group));
  }

  Path fileOf(String group) {
    return directory.resolve(group + SUFFIX);
  }

  void note(String group, GroupNote note) throws IOException {
    if (!note.equals(notes.get(group))) {
      write(fileOf(group), note.text());
      notes.put(group, note);
    }
  }

  /** Keeps the host from starting again with options that found a cluster (rule G1). */
  void noteRefusal(String reason) throws IOException {
    write(directory.resolve(REFUSED), reason);
  }

  private void write(Path file, String text) throws IOException {
    Path unfinished = file.resolveSibling(file.getFileName() + ".tmp");
    Files.writeString(unfinished, text);
    FileTrees.sync(unfinished);
    Files.move(unfinished, file, StandardCopyOption.ATOMIC_MOVE);
    FileTrees.syncNames(directory);
  }

  @Override
  public void close() throws IOException {
    lock.close();
  }
}

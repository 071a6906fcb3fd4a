package io.github.multipaxos.log.tool;

import io.github.multipaxos.Backup;
import io.github.multipaxos.log.file.ReadOnlyDirectory;
import io.github.multipaxos.log.format.DataDirectoryFiles;
import io.github.multipaxos.model.ClusterId;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.NodeId;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The snapshots and the chosen decrees in a backup or a data directory, which may be damaged or in
 * use. Nothing is changed, locked or kept open, and the memory does not grow with the data.
 */
public interface StoredData {

  /** Reads the content of a snapshot, and need not read all of it. */
  interface SnapshotReader<T, E extends Exception> {
    T read(InputStream content) throws IOException, E;
  }

  /** Receives chosen decrees in the order of their slots. */
  interface DecreeReader {
    /** Returns whether more decrees are wanted. */
    boolean read(long slot, Decree decree) throws IOException;
  }

  /**
   * Reads and verifies all files once.
   *
   * @param source a backup, or the data directory of a node, a host or one of its groups
   * @param group a group of the host, or of the backups of a host; null for the main group
   * @param progress receives periodic progress lines, also during later calls
   * @throws IOException if nothing can be read; the message names the file and the next step
   */
  static StoredData open(Path source, @Nullable String group, Consumer<String> progress)
      throws IOException {
    try {
      if (Files.isDirectory(source)) {
        Path chosen = choose(source, group);
        return Files.isDirectory(chosen)
            ? new StoredDirectory(chosen, progress)
            : new StoredBackup(chosen, progress);
      } else if (group != null && Files.exists(source)) {
        throw new IOException(source + " is a file, which has only one group; name no group");
      }
      return new StoredBackup(source, progress);
    } catch (AccessDeniedException e) {
      throw new IOException(e.getFile() + " cannot be read: permission denied", e);
    }
  }

  /** Returns the directory or the backup of the group that is meant. */
  private static Path choose(Path directory, @Nullable String group) throws IOException {
    HostDirectory host = new HostDirectory(directory);
    ReadOnlyDirectory files = new ReadOnlyDirectory(directory);
    boolean isMain = group == null || group.equalsIgnoreCase(HostDirectory.MAIN);
    if (isMain && DataDirectoryFiles.containsLog(files)) {
      return directory;
    } else if (host.isOfHost()) {
      Optional<String> name = group == null ? Optional.empty() : host.find(group);
      if (name.isEmpty()) {
        throw new IOException(
            host.describe() + "; name the directory of one of its groups, " + host.of("GROUP"));
      }
      return host.of(name.get());
    }
    List<String> backups = files.list().stream().filter(it -> it.endsWith(".backup")).toList();
    for (String name : backups) {
      if (group != null && name.equalsIgnoreCase(group + ".backup")) {
        return directory.resolve(name);
      }
    }
    if (DataDirectoryFiles.containsLog(files)) {
      throw new IOException(directory + " has no groups; name none, or the directory of a host");
    }
    throw new IOException(
        backups.isEmpty()
            ? directory + " contains no log; name a backup, or the data directory of a member"
            : "%s is a directory with %s; name one of its files, such as %s"
                .formatted(
                    directory,
                    TextFormat.count(backups.size(), "backup"),
                    directory.resolve(backups.get(0))));
  }

  /** Returns the backup or the directory that is read. */
  Path path();

  ClusterId cluster();

  /** Returns the node that owns the directory, or has taken the backup. */
  NodeId node();

  /** Returns the header of a backup; empty for a directory. */
  Optional<Backup> backup();

  /** Returns the slot of the newest intact snapshot; 0 if there is none. */
  long newestSnapshot();

  /**
   * Returns the slots after which the log is complete through {@link #chosenThrough}, in ascending
   * order. Each has a snapshot, except 0, which stands for the initial state. The last is {@link
   * #newestSnapshot}.
   */
  List<Long> starts();

  /** Returns the last slot that the newest snapshot and the chosen decrees reach without a gap. */
  long chosenThrough();

  /**
   * Returns the slot through which all are known to be chosen. It is above {@link #chosenThrough}
   * if records or snapshots are missing.
   */
  long settledThrough();

  /**
   * Returns the last slot that the data knows, also if it has only a vote that may not be chosen.
   */
  long lastSlot();

  /**
   * Returns what the node has voted for in the slots that follow {@link #chosenThrough} without a
   * gap. Those decrees may or may not have been chosen.
   */
  List<Decree> openVotes();

  /** Returns a local fact, such as {@code agreed} or {@code kind}. A backup has none. */
  Optional<byte[]> fact(String name);

  /** Returns a line for each damaged place that was passed over. */
  List<String> damage();

  /** Returns whether a process is known to have the directory open. */
  boolean isInUse();

  /** Returns whether a store on disk belongs to the directory, or is in the backup. */
  boolean hasStore();

  /**
   * Passes the content of a snapshot to a reader, in the {@linkplain
   * io.github.multipaxos.files.OpenedSnapshot whole form}, and verifies its checksum again.
   *
   * @param slot one of the {@link #starts}, but not 0
   * @throws IOException if the file has changed since it was opened, whatever the reader has thrown
   */
  <T, E extends Exception> T readSnapshot(long slot, SnapshotReader<T, E> reader)
      throws IOException, E;

  /**
   * Passes the decrees after a slot to a reader, through {@link #chosenThrough}.
   *
   * @param after at least the first of the {@link #starts}
   * @throws IOException if a running node has removed them meanwhile
   */
  void readDecrees(long after, DecreeReader reader) throws IOException;
}

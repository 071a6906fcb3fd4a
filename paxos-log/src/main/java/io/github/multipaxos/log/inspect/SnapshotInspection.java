package io.github.multipaxos.log.inspect;

import io.github.multipaxos.files.FileEntry;
import io.github.multipaxos.log.file.StorageDirectory;
import io.github.multipaxos.log.file.StorageFile;
import io.github.multipaxos.log.format.DataDirectoryFiles;
import io.github.multipaxos.log.format.LogFormat;
import io.github.multipaxos.log.format.UnsupportedFormatException;
import io.github.multipaxos.log.snapshot.FileCheck;
import io.github.multipaxos.log.snapshot.LinkedSnapshot;
import io.github.multipaxos.log.snapshot.SnapshotHeader;
import io.github.multipaxos.model.ClusterId;
import io.github.multipaxos.model.SnapshotId;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Inspects the snapshots in a log's directory for {@link LogInspection}, and verifies their
 * checksums.
 */
final class SnapshotInspection {

  private static final String REPLACEABLE =
      "check the disk. When the node starts, it deletes this file, uses an older snapshot, and"
          + " fetches missing data from its peers; make sure that this node or a peer has an intact"
          + " snapshot";

  private static final String FILE_REPLACEABLE =
      "check the disk. Stop the node, move that file-*.bin out of the directory unless the node has"
          + " renamed it to .damaged, and start the node, which uses another snapshot or a peer's."
          + " With neither, keep all files and restore a backup";

  private static final int MAX_ROUNDS = 3;

  private final Set<FileEntry> intactFiles = new HashSet<>();
  private final StorageDirectory directory;
  private final @Nullable ClusterId cluster;
  private final LogVisitor visitor;
  private boolean hasMissedOne;

  /**
   * Creates an inspection.
   *
   * @param cluster the cluster to which the snapshots should belong; null if it is unknown
   */
  SnapshotInspection(StorageDirectory directory, @Nullable ClusterId cluster, LogVisitor visitor) {
    this.directory = directory;
    this.cluster = cluster;
    this.visitor = visitor;
  }

  void walk() throws IOException {
    List<String> names = directory.list();
    inspectAll(names);
    // A running node may have replaced them, and the log then needs one of the new snapshots.
    for (int round = 1; round < MAX_ROUNDS && hasMissedOne; round++) {
      hasMissedOne = false;
      List<String> before = names;
      names = directory.list();
      inspectAll(names.stream().filter(it -> !before.contains(it)).toList());
    }
  }

  private void inspectAll(List<String> names) throws IOException {
    for (String name : names) {
      OptionalLong slot = LogFormat.snapshotOf(name);
      if (slot.isPresent()) {
        inspect(name, slot.getAsLong());
      } else if (DataDirectoryFiles.isPartial(name)) {
        inspectPartial(name);
      }
    }
  }

  private void inspect(String name, long slot) throws IOException {
    String path = directory.pathOf(name);
    try (StorageFile file = directory.openFile(name)) {
      Optional<SnapshotHeader> header = SnapshotHeader.read(file, path);
      SnapshotId id = header.map(SnapshotHeader::snapshot).orElse(SnapshotId.NONE);
      String problem =
          header.isEmpty() ? "its header is damaged" : problemOf(header.get(), slot, file);
      long bytes = bytesOf(file);
      Optional<LinkedSnapshot> linked =
          problem.isEmpty() ? LinkedSnapshot.in(file, id) : Optional.empty();
      List<String> damagedFiles = List.of();
      if (linked.isPresent()) {
        id = linked.get().whole();
        bytes = id.bytes();
        damagedFiles = problemsOf(linked.get());
      }
      if (!directory.list().contains(name)) {
        hasMissedOne = true;
        return; // the running node has deleted or reused it meanwhile
      }
      visitor.snapshot(
          new SnapshotFileInfo(
              path, id, bytes, false, problem.isEmpty() && damagedFiles.isEmpty()));
      for (String damage : damagedFiles) {
        visitor.finding(
            LogFinding.damaged(path, "the snapshot of slot " + slot + " is damaged: " + damage)
                .withAdvice(FILE_REPLACEABLE));
      }
      if (!problem.isEmpty()) {
        report(path, "the snapshot of slot " + slot + " is damaged: " + problem);
      } else if (cluster != null && !header.get().cluster().equals(cluster)) {
        visitor.finding(
            LogFinding.damaged(path, "the snapshot belongs to cluster " + header.get().cluster())
                .withAdvice(
                    "move the file out of this data directory, which belongs to cluster "
                        + cluster));
      }
    } catch (NoSuchFileException e) {
      hasMissedOne = true; // deleted after it had been listed, so it is not needed any more
    } catch (UnsupportedFormatException e) {
      visitor.finding(LogFinding.unreadable(path, 0, SnapshotHeader.BYTES, e.problem()));
    } catch (IOException e) {
      if (directory.list().contains(name)) {
        report(path, "the snapshot of slot " + slot + " cannot be read (" + e.getMessage() + ")");
      } else {
        hasMissedOne = true;
      }
    }
  }

  /** Returns a description of the problem; empty if the snapshot is intact. */
  private static String problemOf(SnapshotHeader header, long slot, StorageFile file)
      throws IOException {
    SnapshotId snapshot = header.snapshot();
    if (snapshot.slot() != slot) {
      return "its header names slot " + snapshot.slot();
    } else if (bytesOf(file) < snapshot.bytes()) {
      return bytesOf(file) + " of " + snapshot.bytes() + " bytes are present";
    }
    return SnapshotHeader.hasContentOf(snapshot, file) ? "" : "its checksum is wrong";
  }

  private List<String> problemsOf(LinkedSnapshot snapshot) throws IOException {
    List<String> problems = new ArrayList<>();
    for (FileEntry file : snapshot.manifest().files()) {
      if (!intactFiles.contains(file)) {
        FileCheck.problemOf(directory, file)
            .ifPresentOrElse(problems::add, () -> intactFiles.add(file));
      }
    }
    return problems;
  }

  private static long bytesOf(StorageFile file) throws IOException {
    return Math.max(0, file.size() - SnapshotHeader.BYTES);
  }

  private void report(String path, String problem) {
    visitor.finding(LogFinding.damaged(path, problem).withAdvice(REPLACEABLE));
  }

  /**
   * Inspects a snapshot that is still being fetched. Damage is not reported, because its only
   * effect is that the snapshot is fetched again.
   */
  private void inspectPartial(String name) {
    String path = directory.pathOf(name);
    try (StorageFile file = directory.openFile(name)) {
      Optional<SnapshotHeader> header = SnapshotHeader.read(file, path);
      SnapshotId id = header.map(SnapshotHeader::snapshot).orElse(SnapshotId.NONE);
      long bytes = bytesOf(file);
      boolean isIntact =
          header.isPresent()
              && name.equals(LogFormat.snapshotName(id.slot()) + LogFormat.PARTIAL)
              && bytes <= id.bytes()
              && (bytes < id.bytes() || problemOf(header.get(), id.slot(), file).isEmpty());
      visitor.snapshot(new SnapshotFileInfo(path, id, bytes, true, isIntact));
    } catch (NoSuchFileException e) {
      // completed or deleted after it had been listed
    } catch (IOException e) {
      visitor.snapshot(new SnapshotFileInfo(path, SnapshotId.NONE, 0, true, false));
    }
  }
}

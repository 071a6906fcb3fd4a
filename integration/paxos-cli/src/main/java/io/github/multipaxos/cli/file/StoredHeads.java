package io.github.multipaxos.cli.file;

import io.github.multipaxos.log.file.StorageDirectory;
import io.github.multipaxos.log.identity.FactFiles;
import io.github.multipaxos.log.inspect.LogFinding;
import io.github.multipaxos.log.inspect.LogInspection;
import io.github.multipaxos.log.inspect.LogVisitor;
import io.github.multipaxos.log.inspect.SnapshotFileInfo;
import io.github.multipaxos.log.snapshot.LinkedSnapshot;
import io.github.multipaxos.model.Identity;
import io.github.multipaxos.node.guard.RecordedKind;
import io.github.multipaxos.node.replicated.CommandTrail;
import io.github.multipaxos.node.state.Checkpoint;
import io.github.multipaxos.node.state.MachineKind;
import java.io.DataInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * What a data directory records about its commands outside the log: the library's part of each
 * intact snapshot, and the kind of state machine.
 */
final class StoredHeads implements LogVisitor {

  private final StorageDirectory files;
  private final List<SnapshotFileInfo> intact = new ArrayList<>();
  private final List<Checkpoint> checkpoints = new ArrayList<>();
  private MachineKind kind = MachineKind.UNKNOWN;

  private StoredHeads(StorageDirectory files) {
    this.files = files;
  }

  /** Reads a directory. It leaves out what is damaged, which {@code log verify} reports. */
  static StoredHeads read(LogInspection log, StorageDirectory files) throws IOException {
    StoredHeads heads = new StoredHeads(files);
    log.walk(heads);
    log.walkSnapshots(heads);
    heads.intact.forEach(heads::readHead);
    return heads;
  }

  @Override
  public void identity(Identity identity) {
    new FactFiles(files, identity.incarnation(), write -> {})
        .get(RecordedKind.FACT)
        .ifPresent(it -> kind = CommandTrail.kindOf(it));
  }

  @Override
  public void snapshot(SnapshotFileInfo found) {
    if (found.isIntact() && !found.isFetched()) {
      intact.add(found);
    }
  }

  @Override
  public void finding(LogFinding finding) {
    intact.removeIf(it -> it.file().equals(finding.file())); // a snapshot of another cluster
  }

  @Override
  public boolean wantsMore() {
    return false; // of the log, only the identity is needed
  }

  private void readHead(SnapshotFileInfo snapshot) {
    try (var in = new DataInputStream(LinkedSnapshot.openWhole(files, snapshot.snapshot()))) {
      Checkpoint head = Checkpoint.readFrom(in);
      if (head.slot() == snapshot.snapshot().slot()) { // a running node may have reused the file
        checkpoints.add(head);
        if (kind.equals(MachineKind.UNKNOWN)) {
          kind = StoredSessions.kindOf(head, in);
        }
      }
    } catch (IOException | IllegalArgumentException e) {
      return; // it is gone or has another format, so the times after it are shown as bounds
    }
  }

  List<Checkpoint> checkpoints() {
    return checkpoints;
  }

  MachineKind kind() {
    return kind;
  }
}

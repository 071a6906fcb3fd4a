package io.github.multipaxos.node.storage;

import io.github.multipaxos.files.DiskErrors;
import io.github.multipaxos.files.FileSnapshots;
import io.github.multipaxos.files.FileTrees;
import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.SnapshotId;
import io.github.multipaxos.node.base.StateMachineFailure;
import io.github.multipaxos.node.replicated.ReplicatedState;
import io.github.multipaxos.node.state.AttachedStore;
import io.github.multipaxos.node.state.Checkpoint;
import io.github.multipaxos.protocol.slots.RecoveredState;
import io.github.multipaxos.spi.ShortageException;
import io.github.multipaxos.spi.SnapshotStore;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;

/**
 * Restores the state from the snapshots of a node. Deletes damaged snapshots: only two are kept,
 * and a damaged one would take the place of an intact one. Keeps a snapshot that fails with an I/O
 * error, because a failing disk would otherwise cause all snapshots to be deleted.
 *
 * @param unreadable receives the snapshots that fail with an I/O error
 */
record SnapshotRestore(SnapshotStore store, FileSnapshots files, Set<SnapshotId> unreadable) {

  private static final Logger LOG = AsyncLogger.of("io.github.multipaxos.node");

  /** Restores the state with which a node starts, and returns its snapshot, which may be none. */
  SnapshotId atStart(ReplicatedState<?, ?> state, RecoveredState log)
      throws IOException, StateMachineFailure {
    AttachedStore attached = state.store().orElse(null);
    if (attached == null) {
      return newest(state, true);
    }
    boolean isLogUsed = log.isUsed() || !log.promised().equals(Ballot.NONE);
    attached.claim(files, isLogUsed, !store.list().isEmpty());
    attached.directory().ifPresent(home -> checkMounts(attached, home));
    long lacksThrough = Math.max(log.firstRetained() - 1, log.lacksThrough());
    long listed = store.list().stream().mapToLong(SnapshotId::slot).max().orElse(0);
    if (files.unlistedThrough() > listed) { // the store may be a part of that snapshot
      state.onDamagedSnapshot();
    }
    long newest = Math.max(listed, files.unlistedThrough());
    if (newest > log.settledThrough()) {
      recordFetched(newest);
    }
    attached.expectPeerMarkThrough(
        Math.max(Math.max(newest, lacksThrough), files.fetchedThrough()));
    attached.spareBelow(lacksThrough, log.settledThrough());
    try {
      return newest(state, true);
    } catch (ShortageException e) {
      LOG.warn("starts before it can restore the store on disk cause={}", e.getMessage());
      attached.spareBelow(Long.MAX_VALUE, log.settledThrough());
      return newest(state, true);
    } finally {
      attached.spareBelow(0, log.settledThrough());
    }
  }

  /** The log may lose its record of a fetch in a power cut, and the snapshot may be damaged. */
  private void recordFetched(long slot) {
    try {
      files.recordFetched(slot);
    } catch (IOException e) { // a full disk must not stop the node
      LOG.warn("cannot record a fetched snapshot slot={} cause={}", slot, e.toString());
    }
  }

  private void checkMounts(AttachedStore attached, Path home) {
    Path log = files.directory().orElse(null);
    if (log != null && FileTrees.areOnTwoMounts(home, log)) {
      attached.onOtherMount();
      LOG.warn(
          "each snapshot copies the whole store on disk while commands wait; put both on"
              + " one mount store={} log={}",
          home,
          log);
    }
  }

  /** Restores the newest intact snapshot that is newer than the state, and returns it, or none. */
  SnapshotId newest(ReplicatedState<?, ?> state, boolean isStart)
      throws IOException, StateMachineFailure {
    SnapshotId restored = SnapshotId.NONE;
    List<SnapshotId> damaged = new ArrayList<>();
    for (SnapshotId snapshot : store.list()) {
      if (snapshot.slot() <= state.slot() || unreadable.contains(snapshot)) {
        continue;
      }
      if (!isStart && state.store().isPresent()) {
        recordFetched(snapshot.slot());
      }
      try {
        if (isStart ? startFrom(snapshot, state) : restore(snapshot, state)) {
          restored = snapshot;
          break;
        }
        damaged.add(snapshot);
      } catch (ShortageException e) {
        throw e; // it may be intact, and can be opened later
      } catch (IOException e) {
        LOG.warn("cannot read a snapshot, tries an older one slot={}", snapshot.slot(), e);
        unreadable.add(snapshot);
      }
      state.onDamagedSnapshot();
    }
    if (isStart && restored.isNone()) {
      restoreNothing(state);
    }
    // Only now: after an interrupted restore, the next start must not keep the store (rule L16).
    for (SnapshotId snapshot : damaged) {
      if (!isSpared(state) || !files.setAside(snapshot)) {
        LOG.warn("deletes a damaged snapshot slot={} bytes={}", snapshot.slot(), snapshot.bytes());
        store.remove(snapshot);
      }
    }
    deleteDamagedUnlessSpared(state);
    return restored;
  }

  private static boolean isSpared(ReplicatedState<?, ?> state) {
    return state.store().filter(AttachedStore::isSpared).isPresent();
  }

  /** Until a spared store is replaced, each start must find the reason to distrust it. */
  private void deleteDamagedUnlessSpared(ReplicatedState<?, ?> state) {
    try {
      if (!isSpared(state)) {
        files.deleteDamaged();
      }
    } catch (IOException e) { // the state is restored, and the next start tries again
      LOG.warn("cannot delete a damaged snapshot cause={}", e.toString());
    }
  }

  /** Reads a whole snapshot with its files, and returns whether it is what was written. */
  boolean isIntact(SnapshotId snapshot) throws IOException {
    try (InputStream in = store.open(snapshot).orElse(null)) {
      return in != null && Checkpoint.readFrom(new DataInputStream(in)).slot() == snapshot.slot();
    } catch (ShortageException e) {
      throw e; // it may be intact, and can be opened later
    } catch (IOException e) {
      LOG.warn("cannot read a new snapshot back slot={}", snapshot.slot(), e);
      return false;
    }
  }

  /** Replaces a store that the start has spared, from the snapshot that the start has chosen. */
  void spared(SnapshotId snapshot, ReplicatedState<?, ?> state)
      throws IOException, StateMachineFailure {
    if (snapshot.isNone()) {
      restoreNothing(state);
    } else if (!restore(snapshot, state)) {
      throw new IOException(
          "the snapshot of slot " + snapshot.slot() + " is damaged; restart the node");
    }
    deleteDamagedUnlessSpared(state);
  }

  /**
   * Verifies a snapshot, and leaves the state machine's part for later (rule E15). A witness has no
   * such part, and a store on disk decides by itself whether and when it is restored (rule L16).
   */
  private boolean startFrom(SnapshotId snapshot, ReplicatedState<?, ?> state)
      throws IOException, StateMachineFailure {
    if (state.isWitness() || state.store().isPresent()) {
      return restoreOrRepair(snapshot, state);
    }
    Optional<InputStream> in = announce(snapshot, files.openAnyForm(snapshot));
    if (in.isPresent()) {
      state.beginRestore(in.get(), snapshot.bytes());
    }
    return in.isPresent();
  }

  private boolean restoreOrRepair(SnapshotId snapshot, ReplicatedState<?, ?> state)
      throws IOException, StateMachineFailure {
    try {
      return restore(snapshot, state);
    } catch (ShortageException e) {
      throw e;
    } catch (IOException e) {
      if (state.store().isEmpty() || !repair(snapshot, state.store().get())) {
        throw e;
      }
      state.onDamagedSnapshot(); // the store may have the damaged file too, under another name
      return restore(snapshot, state);
    }
  }

  /** Returns whether the store has had all the files that a snapshot has lost. */
  private boolean repair(SnapshotId snapshot, AttachedStore attached) {
    try {
      Optional<Path> directory = attached.directory();
      if (directory.isPresent()) {
        return files.repair(snapshot, FileTrees.readableIn(directory.get()));
      } else if (!attached.hasMark()) {
        return false; // such a store may expect restoreFrom() before any other call
      }
      Path path = files.newWorkDirectory();
      SnapshotFiles work = new SnapshotFiles(path);
      try (work) {
        attached.linkInto(path);
        return files.repair(snapshot, FileTrees.filesIn(path).values());
      }
    } catch (IOException | RuntimeException e) {
      LOG.warn(
          "cannot repair a snapshot from the store on disk slot={} cause={}",
          snapshot.slot(),
          e.toString());
      return false;
    }
  }

  /** Returns false if the snapshot is damaged. Takes no room on the disk if the store stays. */
  private boolean restore(SnapshotId snapshot, ReplicatedState<?, ?> state)
      throws IOException, StateMachineFailure {
    boolean mayNeedNoFiles = state.store().map(it -> it.mayStayOver(snapshot.slot())).orElse(true);
    if (mayNeedNoFiles) {
      Optional<InputStream> in = announce(snapshot, files.openAnyForm(snapshot));
      if (in.isEmpty() || state.restore(in.get(), snapshot.bytes(), null)) {
        return in.isPresent();
      }
    }
    Path path = newWorkDirectory();
    SnapshotFiles work = new SnapshotFiles(path);
    try (work) {
      Optional<InputStream> in = announce(snapshot, files.openLinking(snapshot, path));
      return in.isPresent() && state.restore(in.get(), snapshot.bytes(), path);
    }
  }

  private static Optional<InputStream> announce(SnapshotId snapshot, Optional<InputStream> in) {
    if (in.isPresent()) {
      LOG.info("restores snapshot slot={} bytes={}", snapshot.slot(), snapshot.bytes());
    }
    return in;
  }

  private void restoreNothing(ReplicatedState<?, ?> state) throws IOException, StateMachineFailure {
    boolean mayNeedNoFiles = state.store().map(it -> it.mayStayOver(0)).orElse(true);
    if (!mayNeedNoFiles || !state.restoreNothing(null)) {
      try (SnapshotFiles work = new SnapshotFiles(newWorkDirectory())) {
        state.restoreNothing(work.path());
      }
    }
  }

  private Path newWorkDirectory() throws IOException {
    try {
      return files.newWorkDirectory();
    } catch (IOException e) {
      throw DiskErrors.shortageOrFailure(
          "cannot create a directory for the store's files: " + e, e);
    }
  }
}

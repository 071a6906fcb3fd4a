package io.github.multipaxos.node.state;

import io.github.multipaxos.DiskState;
import io.github.multipaxos.Snapshot;
import io.github.multipaxos.StateMachine;
import io.github.multipaxos.files.FileSnapshots;
import io.github.multipaxos.files.FileTrees;
import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.model.CommandRun;
import io.github.multipaxos.model.Identity;
import io.github.multipaxos.node.base.FailStop;
import io.github.multipaxos.node.base.StateMachineFailure;
import io.github.multipaxos.node.base.UserCode;
import io.github.multipaxos.node.state.hash.AppliedResults;
import io.github.multipaxos.node.state.skip.Shortages;
import io.github.multipaxos.spi.ShortageException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Calls the application's {@link DiskState}, and decides whether the state that it had at the start
 * is kept (rule L16). Used by one thread at a time, except for {@link #flush} and {@link #verify}.
 */
public final class AttachedStore {

  private static final Logger LOG = AsyncLogger.of("io.github.multipaxos.node");

  private final DiskState store;
  private final Identity self;
  private final UserCode userCode;

  /** Keeps {@link #flush} and {@link #restoreFrom} apart. */
  private final Object replacing = new Object();

  /** What the store held at the start, until the log has reached it or the store is restored. */
  private volatile @Nullable SlotMark found;

  private boolean isWrapped;
  private boolean holdsAll;
  private boolean isOnOtherMount;
  private boolean isDistrusted;
  private @Nullable Path directory;

  /** A file that the store's directory had before the store was opened. */
  private @Nullable Path earlierFile;

  /** What the first restore must save, if the store may have somebody else's files. */
  private @Nullable EarlierFiles unclaimed;

  /** A snapshot below this slot cannot replace the store, because the log lacks what follows. */
  private long replaceableFrom;

  private long keptFrom;
  private long fetchedThrough;
  private volatile long sparedUntil;
  private volatile boolean isSpared;

  private interface Call {
    void run() throws IOException;
  }

  private AttachedStore(DiskState store, Identity self, UserCode userCode) {
    this.store = store;
    this.self = self;
    this.userCode = userCode;
  }

  /** Opens the store of a state machine that has applied nothing. */
  public static AttachedStore open(
      DiskState store, StateMachine<?, ?> machine, Identity self, UserCode userCode)
      throws StateMachineFailure {
    AttachedStore attached = new AttachedStore(store, self, userCode);
    StartedMachines.add(store, machine);
    StartedMachines.touch(machine);
    Set<String> dropped = StoreWrappers.droppedBy(store);
    if (!dropped.isEmpty()) {
      LOG.warn(
          "the store on disk wraps another one, but does not pass on all its methods, which can"
              + " lose data; override them class={} methods={}",
          store.getClass().getName(),
          dropped);
    }
    attached.call("be opened", () -> attached.readMark(machine));
    return attached;
  }

  @SuppressWarnings("ReferenceEquality") // A wrapper returns another object, and NONE is a marker.
  private void readMark(StateMachine<?, ?> machine) throws IOException {
    isWrapped = machine.innermost() != machine;
    Path home = store.ownDirectory().orElse(null);
    directory = home;
    earlierFile = home == null ? null : FileTrees.anyDataIn(home).orElse(null);
    Optional<byte[]> bytes = store.open();
    found = bytes.flatMap(SlotMark::decode).orElse(null);
    if (found != null) {
      holdsAll = !isWrapped && machine.snapshot() == Snapshot.NONE;
    } else if (bytes.isPresent()) {
      LOG.warn("restores the store on disk: open() has returned bytes that endSlot() did not get");
    }
  }

  /** Returns the slot up to which the store has the effects of commands already; 0 if none. */
  public long heldThrough() {
    SlotMark mark = found;
    return mark == null ? 0 : mark.slot();
  }

  /** Returns whether the state machine is inside another one, such as that of sessions. */
  public boolean isWrapped() {
    return isWrapped;
  }

  /** Notes that each snapshot copies the whole store. */
  public void onOtherMount() {
    isOnOtherMount = true;
  }

  /** Returns whether the log is known to be unable to link the store's files. */
  public boolean isOnOtherMount() {
    return isOnOtherMount;
  }

  /** Returns the store's own directory, if it has named one. */
  public Optional<Path> directory() {
    return Optional.ofNullable(directory);
  }

  /** Returns whether the store has opened with a mark, and was not restored since. */
  public boolean hasMark() {
    return found != null;
  }

  /**
   * Makes the store's files the node's, unless they are somebody else's.
   *
   * @param isLogUsed decides for a log that does not record whether it has had a store
   * @param hasSnapshot if not, a used log may be that of a release which recorded no store
   */
  public void claim(FileSnapshots log, boolean isLogUsed, boolean hasSnapshot)
      throws StateMachineFailure {
    Path home = directory;
    if (found != null
        || log.hasHadStore().orElse(isLogUsed)
        || (home != null && earlierFile == null)) {
      record(log);
    } else if (home == null) {
      unclaimed = new EarlierFiles(log, this::linkIfPossible);
    } else if (isLogUsed && !hasSnapshot) {
      unclaimed = new EarlierFiles(log, to -> FileTrees.copy(home, to));
    } else {
      throw new StateMachineFailure(
          "the store on disk has files that this node has not written, such as "
              + earlierFile
              + ". They were not changed. Check the path; or give the node an empty store. To keep"
              + " their data, see 'paxos adopt'",
          null);
    }
  }

  /** A store that is new may have nothing to link, or expect to be restored first. */
  private void linkIfPossible(Path files) throws IOException {
    try {
      call("be linked", () -> FileTrees.fillWithoutSyncs(files, store::linkInto));
    } catch (StateMachineFailure e) {
      Optional<String> shortage = lackOfRoomIn(e);
      if (shortage.isPresent()) {
        throw new ShortageException(shortage.get(), e);
      }
      LOG.debug("takes the store on disk for a new one", e);
    }
  }

  private static void record(FileSnapshots log) {
    try {
      log.recordStore();
    } catch (IOException e) { // a full disk must not prevent the start
      LOG.warn("cannot record that the node has a store on disk cause={}", e.toString());
    }
  }

  /**
   * Has a restore from a snapshot below {@code slot} leave the store untouched (rule L16).
   *
   * @param untilSlot the slot through which the log must be complete before the store is replaced
   */
  public void spareBelow(long slot, long untilSlot) {
    replaceableFrom = slot;
    sparedUntil = untilSlot;
  }

  /**
   * Notes the highest slot of which this node may have fetched a snapshot. Until the store has
   * written a mark of its own after that, it has the mark of the peer.
   */
  public void expectPeerMarkThrough(long slot) {
    fetchedThrough = slot;
  }

  /**
   * Has every snapshot below this slot replace the store. The slot has a command to skip, of which
   * a store may have kept a part.
   */
  public void keepOnlyFrom(long slot) {
    keptFrom = slot;
  }

  /** Returns whether the store, which is not kept, stays untouched until it can be replaced. */
  public boolean spareOver(long slot) {
    if (slot >= replaceableFrom) {
      return false;
    }
    isSpared = true;
    LOG.warn(
        "leaves the store on disk untouched, and serves no reads, until it can be restored"
            + " snapshot_slot={} needs_through={}",
        slot,
        sparedUntil);
    return true;
  }

  /**
   * Turns the failure of a restore into a shortage if the disk was full. The store then counts as
   * spared, and the restore is repeated.
   */
  public void retryIfFull(StateMachineFailure failure) throws ShortageException {
    Optional<String> shortage = lackOfRoomIn(failure);
    if (shortage.isPresent()) {
      found = null;
      isSpared = true;
      throw new ShortageException("the store on disk lacks room: " + shortage.get(), failure);
    }
  }

  private static Optional<String> lackOfRoomIn(StateMachineFailure failure) {
    for (Throwable e = failure.getCause(); e != null; e = e.getCause()) {
      if (Shortages.isReportedBy(e)) {
        return Optional.of(String.valueOf(e.getMessage()));
      }
    }
    return Optional.empty();
  }

  /** Returns whether the store is not kept, and has yet to be replaced. */
  public boolean isSpared() {
    return isSpared;
  }

  public long sparedUntil() {
    return sparedUntil;
  }

  /** Returns false if a snapshot of this slot is certain to replace the store. */
  public boolean mayStayOver(long slot) {
    return slot < replaceableFrom || (heldThrough() > slot && holdsAll && !isDistrusted);
  }

  /** Gives up the store's content, because it may share a file with a damaged snapshot. */
  public void distrust() {
    isDistrusted = true;
  }

  /**
   * Returns whether the store is kept instead of being restored from a snapshot.
   *
   * @param slot the slot of the snapshot; 0 if there is none
   * @param hasOtherState whether the snapshot has state besides its files
   * @throws StateMachineFailure if the store has data that this node cannot know
   */
  public boolean isKeptOver(long slot, boolean hasOtherState) throws StateMachineFailure {
    SlotMark mark = found;
    // At the snapshot's own slot, the store may be the remains of an interrupted restore.
    if (mark == null || mark.slot() <= slot) {
      return false;
    }
    if (mark.incarnation() != self.incarnation()) {
      if (mark.slot() <= fetchedThrough) {
        return false;
      }
      throw otherDirectory(mark);
    }
    String cause = whyNotKept(slot, hasOtherState);
    if (cause == null) {
      LOG.info("keeps the store on disk slot={}", mark.slot());
    } else {
      LOG.info("restores the store on disk slot={} cause={}", slot, cause);
    }
    return cause == null;
  }

  /** Returns why a snapshot replaces a store that is ahead of it; null if it does not. */
  @Nullable String whyNotKept(long slot, boolean hasOtherState) {
    if (isDistrusted) {
      return "a snapshot is damaged";
    } else if (isWrapped) {
      return "the state of the sessions or of another wrapper is only in snapshots, so the commands"
          + " after this slot are applied again";
    } else if (!holdsAll) {
      return "snapshot() does not return Snapshot.NONE";
    } else if (hasOtherState) {
      return "the snapshot has state besides the store's files";
    } else if (isSpared) {
      return "the start could not keep it";
    }
    return slot < keptFrom ? "a later command is to be skipped" : null;
  }

  /**
   * Protects the store of the cluster that a backup was taken of. It may have later commands than
   * the backup, although the slots of a restored cluster are higher.
   */
  public void requireNothingBeyond(Checkpoint snapshot) throws StateMachineFailure {
    SlotMark mark = found;
    if (mark != null
        && snapshot.prefixes().endsWithJump()
        && mark.slot() <= snapshot.slot()
        && mark.incarnation() != self.incarnation()
        && mark.hash() != snapshot.hash()) {
      throw otherDirectory(mark);
    }
  }

  private StateMachineFailure otherDirectory(SlotMark mark) {
    return new StateMachineFailure(
        "the store on disk has the state of slot "
            + mark.slot()
            + ", but was written with another data directory than that of node "
            + self.node()
            + ". It was not changed. Check the paths of both; or, if this node is to begin anew or"
            + " from a restored directory, move the store's files away",
        null);
  }

  public void restoreFrom(Path files) throws StateMachineFailure {
    EarlierFiles earlier = unclaimed;
    if (earlier != null) {
      try {
        earlier.save();
      } catch (IOException e) {
        throw new StateMachineFailure(
            "the store on disk cannot be erased, because its earlier files cannot be saved; fix the"
                + " cause or move them away, then restart the node: "
                + e,
            e);
      }
      record(earlier.log());
    }
    synchronized (replacing) {
      call("be restored", () -> store.restoreFrom(files));
    }
    Path dataDirectory = files.getParent();
    if (dataDirectory != null && !Files.isDirectory(dataDirectory)) {
      throw new StateMachineFailure(
          "the store on disk cannot contain the data directory: restoreFrom() has deleted "
              + dataDirectory
              + "; put the two side by side",
          null);
    }
    if (earlier != null) {
      unclaimed = null;
      earlier.onRestored(files);
    }
    found = null;
    isSpared = false;
  }

  /** Checks commands whose effects the store is believed to have. */
  public void onSkipped(CommandRun run) throws StateMachineFailure {
    if (run.origin().equals(self.node()) && run.boot() == self.boot()) {
      throw otherHistory(); // proposed after the start
    }
  }

  /**
   * Ends a slot: has the store write it, or checks the store if this was the last skipped one.
   *
   * @param hash the rolling hash of the decrees up to the slot
   * @param hasUnstoredSkip if so, the mark claims no slot: a start that kept the store would pass
   *     the skipped command as if it had been applied
   */
  public void endSlot(long slot, long hash, AppliedResults results, boolean hasUnstoredSkip)
      throws StateMachineFailure {
    SlotMark held = found;
    if (held == null) {
      long claimed = hasUnstoredSkip ? 0 : slot;
      byte[] mark = new SlotMark(self.incarnation(), claimed, hash, results.mark()).encode();
      call("write a slot", () -> store.endSlot(slot, mark));
    } else if (slot == held.slot()) {
      if (hash != held.hash()) {
        throw otherHistory();
      }
      results.reset(held.results());
      found = null;
    }
  }

  private StateMachineFailure otherHistory() {
    return new StateMachineFailure(
        "the store on disk has applied other commands than the log has, up to slot "
            + heldThrough()
            + ": the data directory may be an older copy. Keep the store's files, which may hold"
            + " acknowledged commands; to continue with the log, move them away and restart the"
            + " node",
        null);
  }

  /** Has the store put its files into a directory. */
  public void linkInto(Path files) throws IOException {
    watched(() -> FileTrees.fillWithoutSyncs(files, store::linkInto));
  }

  /** Has the store check the new files of a snapshot. Called by a background thread. */
  public void verify(Path files, Set<String> names) throws IOException {
    ClassLoader before = UserCode.contextClassLoader();
    try {
      store.verify(files, names);
    } catch (IOException | RuntimeException e) {
      throw new IOException(
          "the store on disk rejects a new file: "
              + e
              + ". If it is damaged, stop the node, move the store's files away, and restart it",
          e);
    } finally {
      userCode.clean(before);
    }
  }

  /** Has the store prepare for {@link #linkInto}. Called by a background thread. */
  public void flush() {
    ClassLoader before = UserCode.contextClassLoader();
    try {
      synchronized (replacing) {
        store.flush();
      }
    } catch (IOException | RuntimeException e) {
      LOG.warn("cannot flush the store on disk before a snapshot, continues cause={}", e, e);
    } finally {
      userCode.clean(before);
    }
  }

  private void call(String what, Call call) throws StateMachineFailure {
    try {
      watched(call);
    } catch (IOException | RuntimeException | Error e) {
      if (e instanceof Error error && FailStop.isFatal(error)) {
        throw error;
      }
      throw new StateMachineFailure(
          "the store on disk cannot " + what + "; fix the cause, then restart the node: " + e, e);
    }
  }

  private void watched(Call call) throws IOException {
    ClassLoader before = UserCode.contextClassLoader();
    userCode.stateMachine().begin();
    try {
      call.run();
    } finally {
      userCode.stateMachine().end();
      userCode.clean(before);
    }
  }
}

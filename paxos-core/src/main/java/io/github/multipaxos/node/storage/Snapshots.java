package io.github.multipaxos.node.storage;

import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.files.FileSnapshots;
import io.github.multipaxos.files.FileTrees;
import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.PartialSnapshot;
import io.github.multipaxos.model.SnapshotId;
import io.github.multipaxos.node.base.FailStop;
import io.github.multipaxos.node.base.StateMachineFailure;
import io.github.multipaxos.node.base.Ticks;
import io.github.multipaxos.node.guard.HistoryCheck;
import io.github.multipaxos.node.observe.FlightEvents;
import io.github.multipaxos.node.observe.FlightRecording;
import io.github.multipaxos.node.replicated.ReplicatedState;
import io.github.multipaxos.node.state.Checkpoint;
import io.github.multipaxos.protocol.slots.RecoveredState;
import io.github.multipaxos.protocol.step.Event;
import io.github.multipaxos.protocol.step.StorageTask;
import io.github.multipaxos.retry.Failures;
import io.github.multipaxos.spi.SnapshotStore;
import io.github.multipaxos.spi.Transport;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Manages the snapshots of a node: writes them, sends parts of them to peers, stores the parts of a
 * fetched one, and deletes those that are no longer needed. This work runs on executors, never on
 * the protocol thread.
 *
 * <p>Two snapshots are kept, along with the log after the older one. If the newest one is damaged,
 * the node falls back to the older one (rule L8). A snapshot that a peer is fetching is not deleted
 * either.
 */
public final class Snapshots {

  private static final Logger LOG = AsyncLogger.of("io.github.multipaxos.node");
  private static final int RETAINED = 2;
  private static final int BUFFER_BYTES = 64 << 10;

  private final SnapshotStore store;
  private final FileSnapshots files;
  private final SnapshotRestore restore;
  private final SnapshotDownload download;
  private final SnapshotUploads uploads;
  private final FlightRecording recording;
  private final Ticks ticks;
  private final Executor reader;
  private final Executor writer;
  private final Consumer<Event> inbox;

  /**
   * Snapshots that could not be read. They are ignored but not deleted, because the I/O error may
   * be transient.
   */
  private final Set<SnapshotId> unreadable = ConcurrentHashMap.newKeySet();

  private volatile SnapshotId newest = SnapshotId.NONE;
  private volatile long lastWriteNanos;

  /** How many callers of {@link #keepOlder} wait for a snapshot. */
  private final AtomicInteger keepers = new AtomicInteger();

  /** The latest attempt to take a snapshot, and the failure of the one before it. */
  private record Attempt(CompletableFuture<Long> written, Optional<Throwable> before) {}

  private volatile Attempt attempt =
      new Attempt(CompletableFuture.completedFuture(0L), Optional.empty());

  /** Completes when a witness has downloaded the snapshot that it needs to compact its log. */
  private volatile CompletableFuture<Long> fetched = new CompletableFuture<>();

  /**
   * Creates the manager of a node that has not restored any snapshot yet.
   *
   * @param partBytes the maximum size of the parts that are sent to peers
   */
  public Snapshots(
      SnapshotStore store,
      Transport transport,
      FlightRecording recording,
      int partBytes,
      Ticks ticks,
      Executor reader,
      Executor writer,
      Consumer<Event> inbox) {
    this.store = store;
    this.files = FileSnapshots.of(store);
    this.restore = new SnapshotRestore(store, files, unreadable);
    this.download = new SnapshotDownload(store, inbox);
    this.uploads = new SnapshotUploads(store, this::readable, transport, partBytes, ticks);
    this.recording = recording;
    this.ticks = ticks;
    this.reader = reader;
    this.writer = writer;
    this.inbox = inbox;
  }

  /** Returns the newest snapshot, or {@link SnapshotId#NONE}. */
  public SnapshotId newest() {
    return newest;
  }

  /** Returns how long the last snapshot of this process has taken; 0 if it has written none. */
  public long lastWriteNanos() {
    return lastWriteNanos;
  }

  /** Notes an attempt to take a snapshot. Called by the apply thread. */
  public void onAttempt(CompletableFuture<Long> written) {
    attempt = new Attempt(written, failure());
  }

  /** Returns why the last attempt that has ended has failed, if it has. Never blocks. */
  public Optional<Throwable> failure() {
    Attempt last = attempt;
    if (!last.written.isDone()) {
      return last.before;
    } else if (!last.written.isCompletedExceptionally()) {
      return Optional.empty();
    }
    return last.written
        .handle((slot, failure) -> Optional.ofNullable(failure))
        .join()
        .filter(it -> !Failures.isRejected(it, ErrorCodes.STOPPED));
  }

  /** Returns about how many bytes the next snapshot will write. Never blocks. */
  public long expectedBytes() {
    return files.unsharedBytes(newest);
  }

  /** Returns the snapshots that can be used, newest first. */
  private List<SnapshotId> readable() throws IOException {
    return store.list().stream().filter(it -> !unreadable.contains(it)).toList();
  }

  /** Restores the newest intact snapshot that is newer than {@code state}. */
  public void restoreNewest(ReplicatedState<?, ?> state) throws IOException, StateMachineFailure {
    onRestored(restore.newest(state, false));
  }

  /** Restores the state with which a node starts: that of its newest snapshot, or the empty one. */
  public void restoreAtStart(ReplicatedState<?, ?> state, RecoveredState log)
      throws IOException, StateMachineFailure {
    onRestored(restore.atStart(state, log));
  }

  /** Restores a store on disk that the start has {@linkplain ReplicatedState#isSpared spared}. */
  public void restoreSpared(ReplicatedState<?, ?> state) throws IOException, StateMachineFailure {
    restore.spared(newest, state);
  }

  /**
   * Has the next start read all linked files. If a damaged one has made the store fail, each start
   * would otherwise hand it over again, and fail before the verification in the background.
   */
  public void onStateMachineFailure() {
    files.suspectFiles();
  }

  private void onRestored(SnapshotId snapshot) {
    if (!snapshot.isNone()) {
      newest = snapshot;
      fetched.complete(snapshot.slot());
    }
  }

  /** Restores a fetched snapshot, or a newer one. The fetch may have repaired an unreadable one. */
  public void restoreFetched(SnapshotId snapshot, ReplicatedState<?, ?> state)
      throws IOException, StateMachineFailure {
    unreadable.remove(snapshot);
    restoreNewest(state);
  }

  /**
   * Captures the state, writes it in the background, and then completes {@code written} with the
   * last slot that the snapshot covers. Called by the apply thread.
   *
   * @param isUrgent whether to write at full speed although commands are being applied
   * @param isAwaited whether somebody waits for a snapshot, so that files are read at full speed
   */
  void take(
      ReplicatedState<?, ?> state,
      CompletableFuture<Long> written,
      BooleanSupplier isUrgent,
      BooleanSupplier isAwaited)
      throws IOException {
    UnaryOperator<OutputStream> pace =
        out -> new PacedStream(out, state::slot, isUrgent, ticks::nanos, LockSupport::parkNanos);
    BooleanSupplier readsFast = () -> isUrgent.getAsBoolean() || isAwaited.getAsBoolean();
    SnapshotFiles work =
        SnapshotFiles.of(
            state,
            files,
            out ->
                new PacedStream(out, state::slot, readsFast, ticks::nanos, LockSupport::parkNanos));
    long beganNanos = ticks.nanos();
    boolean isHandedOver = false;
    try {
      Path path = work.path();
      if (path != null) {
        state.store().orElseThrow().linkInto(path);
        requireLinked(path, state);
      }
      Checkpoint checkpoint = state.capture();
      isHandedOver =
          run(
              writer,
              () -> writeNow(checkpoint, work, pace, beganNanos, written),
              "the node is closing",
              written);
    } finally {
      if (!isHandedOver) {
        work.close();
      }
    }
  }

  /** A snapshot that lacks the store would replace the log, and erase the store at a restore. */
  private void requireLinked(Path linked, ReplicatedState<?, ?> state) throws IOException {
    Path home = state.store().orElseThrow().directory().orElse(null);
    if (home == null || FileTrees.hasFiles(linked)) {
      return;
    }
    Path data = FileTrees.anyDataIn(home).orElse(null);
    // In a changeover from the heap, the stream has the state and nothing is linked.
    if (data != null && (files.hasLinkedFiles() || state.hasEmptyStream())) {
      throw new IOException(
          "linkInto() has provided no file, although the store has "
              + data
              + "; it must provide the files, or throw. If the store is empty, have it create an"
              + " empty file");
    }
  }

  private void writeNow(
      Checkpoint checkpoint,
      SnapshotFiles work,
      UnaryOperator<OutputStream> pace,
      long beganNanos,
      CompletableFuture<Long> written) {
    FlightEvents.SnapshotWrite event = recording.snapshotWrite();
    try {
      SnapshotId snapshot = store(checkpoint, work, pace);
      lastWriteNanos = ticks.nanos() - beganNanos;
      if (event != null) {
        event.end(snapshot);
      }
      LOG.info("takes snapshot slot={} bytes={}", snapshot.slot(), snapshot.bytes());
      if (snapshot.slot() >= newest.slot()) { // a newer one may have been fetched meanwhile
        newest = snapshot;
      }
      long compactThrough = retainAfterSkips(checkpoint);
      inbox.accept(new Event.SnapshotTaken(snapshot.slot(), compactThrough));
      written.complete(snapshot.slot());
    } catch (IOException | RuntimeException | Error e) { // application code may throw these
      LOG.warn(
          "cannot write a snapshot, the node continues slot={} cause={}",
          checkpoint.slot(),
          causeOf(e),
          e);
      written.completeExceptionally(
          new RejectedException(
              ErrorCodes.SNAPSHOT_FAILED,
              "the snapshot of slot "
                  + checkpoint.slot()
                  + " could not be written: "
                  + causeOf(e)));
      if (FailStop.isFatal(e)) {
        throw (Error) e; // ends the thread, which stops the node
      }
    }
  }

  /**
   * Describes a failure: returns the message of an {@code IOException}, which names the file, or
   * {@code toString()} of any other exception.
   */
  private static String causeOf(Throwable e) {
    return e instanceof IOException && e.getMessage() != null ? e.getMessage() : e.toString();
  }

  /**
   * Fetches a newer snapshot for a witness, which cannot create snapshots (rule L14). Completes
   * {@code written} with the last slot that the snapshot covers. Called by the apply thread.
   *
   * @param leastSlot the slot that the snapshot must cover
   */
  void fetch(CompletableFuture<Long> written, long leastSlot) {
    fetched = written;
    inbox.accept(new Event.SnapshotDue(Math.max(newest.slot(), leastSlot - 1)));
  }

  /**
   * Makes a downloaded snapshot the newest one of this witness, so that old snapshots and log
   * segments can be deleted. The witness does not need to restore the snapshot, because its own
   * commit index has already reached the snapshot's slot. If the snapshot's {@linkplain
   * io.github.multipaxos.model.PrefixHash log hash} does not match the local log, the node stops.
   */
  public void adopt(SnapshotId snapshot, HistoryCheck history, LongSupplier appliedThrough) {
    run(
        writer,
        () -> {
          try (InputStream in =
              files.openAnyForm(snapshot).orElseThrow(() -> new IOException("damaged"))) {
            Checkpoint content = Checkpoint.readFrom(new DataInputStream(in));
            if (history.matches(snapshot, content)) {
              LOG.info("keeps snapshot slot={} bytes={}", snapshot.slot(), snapshot.bytes());
              newest = snapshot;
              // Slots that have not been applied yet must stay in the log.
              long compactThrough = Math.min(retainAfterSkips(content), appliedThrough.getAsLong());
              inbox.accept(new Event.SnapshotTaken(snapshot.slot(), compactThrough));
            }
          } catch (IOException | RuntimeException e) {
            LOG.warn("cannot keep a fetched snapshot slot={} cause={}", snapshot.slot(), e, e);
          } finally {
            fetched.complete(snapshot.slot()); // another one is fetched when the log has grown
          }
        },
        "",
        null);
  }

  /** Without any file, a snapshot has the plain form, which a node without a store can restore. */
  private SnapshotId store(
      Checkpoint checkpoint, SnapshotFiles work, UnaryOperator<OutputStream> pace)
      throws IOException {
    Path path = work.path();
    long slot = checkpoint.slot();
    try (work;
        SnapshotStore.Draft draft =
            path == null || FileTrees.filesIn(path).isEmpty()
                ? store.begin(slot)
                : files.begin(slot, path, work.verifier())) {
      checkpoint.writeTo(
          new DataOutputStream(new BufferedOutputStream(pace.apply(draft.stream()), BUFFER_BYTES)));
      return draft.finish();
    }
  }

  /**
   * Like {@link #retain}, but keeps nothing that leads to a skipped command: a restart or a peer
   * that replayed it would need the setting (rule L18).
   */
  private long retainAfterSkips(Checkpoint stored) throws IOException {
    long skipped = stored.skips().lastSlot();
    if (skipped > 0) {
      for (SnapshotId snapshot : store.list()) {
        if (snapshot.slot() < skipped) {
          store.remove(snapshot);
        }
      }
    }
    return Math.max(keepers.get() > 0 ? retainOlder() : retain(), skipped);
  }

  /**
   * Lets new snapshots replace neither the two oldest ones nor the log, until the result is run. An
   * erasure checks its snapshots before they replace anything (rule L19).
   */
  public Runnable keepOlder() {
    keepers.incrementAndGet();
    return keepers::decrementAndGet;
  }

  /**
   * Deletes only what earlier attempts of an erasure have left between the oldest and the newest.
   */
  private long retainOlder() throws IOException {
    List<SnapshotId> all = readable();
    for (int i = RETAINED; i < all.size() - RETAINED; i++) {
      store.remove(all.get(i));
    }
    return 0;
  }

  /**
   * Reads the two newest snapshots from the store, and returns them, newest first; none if fewer
   * than two are above the slot. Called in the lane that writes snapshots.
   *
   * @throws IOException if one is damaged or cannot be read. It is deleted then, so that the next
   *     attempt takes another
   */
  public List<SnapshotId> readBackTwoAbove(long slot) throws IOException {
    List<SnapshotId> two = readable().stream().filter(it -> it.slot() > slot).limit(2).toList();
    if (two.size() < RETAINED) {
      return List.of();
    }
    for (SnapshotId snapshot : two) {
      if (!restore.isIntact(snapshot)) {
        store.remove(snapshot);
        newest = readable().stream().findFirst().orElse(SnapshotId.NONE);
        throw new IOException(
            "the snapshot of slot "
                + snapshot.slot()
                + " was damaged when it was read back; check the disk");
      }
    }
    return two;
  }

  /**
   * Deletes the snapshots before a slot, even those that a peer is fetching, and has the log
   * compacted through it. Called in the lane that writes snapshots.
   */
  public void retainFrom(long slot) throws IOException {
    if (readable().stream().filter(it -> it.slot() >= slot).count() < RETAINED) {
      throw new IOException("a snapshot that was read back has been replaced by that of a peer");
    }
    for (SnapshotId snapshot : store.list()) {
      if (snapshot.slot() < slot) {
        store.remove(snapshot);
        unreadable.remove(snapshot);
      }
    }
    inbox.accept(new Event.SnapshotTaken(newest.slot(), slot));
  }

  /**
   * Deletes the snapshots that are no longer needed, and returns the slot through which the log may
   * be compacted.
   */
  private long retain() throws IOException {
    List<SnapshotId> all = readable();
    Set<SnapshotId> pinned = uploads.pinned();
    long compactThrough = all.size() < RETAINED ? 0 : all.get(RETAINED - 1).slot();
    for (int i = RETAINED; i < all.size(); i++) {
      if (pinned.contains(all.get(i))) {
        compactThrough = all.get(i).slot(); // the peer will need the log after this slot
      } else {
        store.remove(all.get(i));
      }
    }
    for (SnapshotId snapshot : List.copyOf(unreadable)) {
      if (snapshot.slot() < compactThrough && files.hasLinkedFiles()) { // it would keep old files
        store.remove(snapshot);
        unreadable.remove(snapshot);
      }
    }
    return compactThrough;
  }

  /** Sends a snapshot part to a peer, or stores a received part, on the reader thread. */
  public void perform(StorageTask task) {
    if (task instanceof StorageTask.SendPart part) {
      run(reader, () -> uploads.sendPart(part), "", null);
    } else if (task instanceof StorageTask.StorePart part) {
      run(reader, () -> download.store(part), "", null);
    }
  }

  /** Returns false if the node is closing. */
  private static boolean run(
      Executor executor, Runnable task, String why, @Nullable CompletableFuture<?> future) {
    try {
      executor.execute(task);
      return true;
    } catch (RejectedExecutionException e) {
      if (future != null) {
        future.completeExceptionally(new RejectedException(ErrorCodes.STOPPED, why));
      }
      return false;
    }
  }

  /**
   * Prepares to resume the snapshot transfers that were running when the node last stopped.
   * Protects the oldest snapshot from deletion for a while, because a peer may have been
   * downloading it. Returns the progress of this node's own interrupted download.
   */
  public PartialSnapshot resumeTransfers() throws IOException {
    List<SnapshotId> all = readable();
    if (!all.isEmpty()) {
      uploads.pin(all.get(all.size() - 1), NodeId.NOBODY);
    }
    return store.incompleteDownload();
  }

  public SnapshotDownload download() {
    return download;
  }

  /**
   * Deletes the snapshots before a slot. Called after a peer's snapshot was restored. Older
   * snapshots are then useless, because this node lacks the log entries that follow them.
   */
  public void removeBefore(long slot) {
    run(
        writer,
        () -> {
          try {
            for (SnapshotId snapshot : store.list()) {
              if (snapshot.slot() < slot) {
                store.remove(snapshot);
              }
            }
          } catch (IOException e) {
            LOG.warn("cannot remove old snapshots before_slot={} cause={}", slot, e, e);
          }
        },
        "",
        null);
  }
}

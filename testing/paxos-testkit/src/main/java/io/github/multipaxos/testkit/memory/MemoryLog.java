package io.github.multipaxos.testkit.memory;

import io.github.multipaxos.model.ClusterId;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.Epoch;
import io.github.multipaxos.model.Identity;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Vote;
import io.github.multipaxos.record.LogRecord;
import io.github.multipaxos.spi.DurableLog;
import io.github.multipaxos.spi.LocalFacts;
import io.github.multipaxos.spi.LogEraser;
import io.github.multipaxos.spi.PeerMemory;
import io.github.multipaxos.spi.SnapshotStore;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Implements {@link DurableLog} on a {@link MemoryDisk}. It loses only records that the disk loses.
 *
 * <p>A {@linkplain #threaded threaded} log syncs on a thread of its own and implements the whole
 * interface. In a {@linkplain #stepped stepped} log nothing becomes durable before the test calls
 * {@link #sync()} or {@link #syncNext()}, and callbacks run on the calling thread. Only in this
 * does a stepped log differ from the interface.
 *
 * <p>{@link #append} never blocks: unwritten records are limited only by the memory of the process.
 */
public final class MemoryLog implements DurableLog {

  private record PendingAppend(int throughRecord, Runnable whenDurable) {}

  private enum Lifecycle {
    NEW,
    OPEN,
    CLOSING,
    ENDED
  }

  private static final int NO_SYNC = -1;

  private final MemoryDisk disk;
  private final boolean stepped;
  private final Object lock = new Object();
  private final Deque<PendingAppend> pending = new ArrayDeque<>();
  private volatile long compactedThrough;
  private volatile int begunThroughRecord = NO_SYNC;
  private Lifecycle state = Lifecycle.NEW;
  private @Nullable IOException writeFailure;
  private @Nullable Throwable failure;
  private @Nullable FailureListener listener;
  private volatile @Nullable Thread thread;
  private volatile @Nullable PeerMemory peers;
  private volatile SyncListener syncs = new SyncListener() {};

  private MemoryLog(MemoryDisk disk, boolean stepped) {
    this.disk = disk;
    this.stepped = stepped;
  }

  /** Returns a log that syncs and runs callbacks on a thread of its own. */
  public static MemoryLog threaded(MemoryDisk disk) {
    return new MemoryLog(disk, false);
  }

  /**
   * Returns a log that syncs and runs callbacks only when the test calls it, on the calling thread.
   */
  public static MemoryLog stepped(MemoryDisk disk) {
    return new MemoryLog(disk, true);
  }

  @Override
  public Identity open(
      ClusterId cluster,
      NodeId node,
      Set<NodeId> voters,
      Consumer<LogRecord> replay,
      FailureListener listener)
      throws IOException {
    synchronized (lock) {
      if (state != Lifecycle.NEW) {
        throw new IllegalStateException(
            "a memory log can be opened only once; create another log on its disk");
      }
    }
    Identity identity = disk.attach(this, cluster, node, voters);
    try {
      disk.durableRecords().forEach(replay);
    } catch (RuntimeException | Error e) {
      disk.detach(this);
      throw e;
    }
    peers = disk.peers().openedBy(task -> append(List.of(), task));
    synchronized (lock) {
      this.listener = listener;
      state =
          state == Lifecycle.NEW
              ? Lifecycle.OPEN
              : state; // a simulated crash may have detached it already
    }
    if (!stepped) {
      thread = new Thread(this::work, "paxos-memory-log-" + node);
      thread.setDaemon(true);
      thread.start();
    }
    return identity;
  }

  @Override
  public void append(List<LogRecord> records, Runnable whenDurable) {
    if (!isTakingRecords()) {
      return;
    }
    try {
      addAppend(new PendingAppend(disk.write(this, records), whenDurable));
    } catch (DetachedException e) {
      cutOff();
    } catch (IOException e) {
      refuseRecords(e);
    }
  }

  private boolean isTakingRecords() {
    synchronized (lock) {
      return state == Lifecycle.OPEN && failure == null && writeFailure == null;
    }
  }

  private void addAppend(PendingAppend next) {
    synchronized (lock) {
      pending.add(next);
      lock.notifyAll();
    }
  }

  /**
   * Stores a failed write. It is reported where callbacks run, so that no callback can follow the
   * report.
   */
  private void refuseRecords(IOException cause) {
    synchronized (lock) {
      writeFailure = cause;
      lock.notifyAll();
    }
  }

  /** Sets the receiver of the syncs. Their size is 0, because nothing is written to a disk. */
  @Override
  public void reportSyncs(SyncListener listener) {
    syncs = listener;
  }

  @Override
  public List<Decree> read(long firstSlot, long throughSlot, long maxBytes) throws IOException {
    return disk.read(this, firstSlot, throughSlot, maxBytes);
  }

  @Override
  public List<Vote> readVotes(long firstSlot, long throughSlot, long maxBytes) throws IOException {
    return disk.readVotes(this, firstSlot, throughSlot, maxBytes);
  }

  /** Returns 0, because records in memory have no padding. */
  @Override
  public long storedBytes(long firstSlot, long throughSlot) {
    return 0;
  }

  @Override
  public void compact(long throughSlot) throws IOException {
    disk.compact(this, throughSlot);
    compactedThrough = Math.max(compactedThrough, throughSlot);
  }

  /** Returns an eraser that only waits for the compaction, which leaves no copy of a record. */
  @Override
  public Optional<LogEraser> eraser() {
    return Optional.of(
        new LogEraser() {
          @Override
          public CompletableFuture<Long> seal() {
            CompletableFuture<Long> sealed = new CompletableFuture<>();
            append(List.of(), () -> sealed.complete(highestSlot()));
            return sealed;
          }

          @Override
          public boolean eraseSealed(long snapshotSlot) {
            return compactedThrough >= snapshotSlot;
          }
        });
  }

  private long highestSlot() {
    LogRecord.Reached reached = LogRecord.Reached.NOTHING;
    for (LogRecord record : disk.durableRecords()) {
      reached = reached.with(record);
    }
    return reached.votedThrough();
  }

  @Override
  public SnapshotStore snapshots() {
    return disk.snapshots();
  }

  @Override
  public Optional<Epoch> peekFirstEpoch() {
    return disk.peekFirstEpoch();
  }

  @Override
  public Epoch firstEpoch() {
    return disk.firstEpoch();
  }

  @Override
  public PeerMemory peers() {
    return Objects.requireNonNull(peers, "the log is not open");
  }

  /** Returns facts that survive a kill. A power cut undoes those of the log that is open. */
  @Override
  public Optional<LocalFacts> facts() {
    return Optional.of(
        new LocalFacts() {
          @Override
          public Optional<byte[]> get(String name) {
            return disk.fact(name);
          }

          @Override
          public void put(String name, byte[] value) {
            disk.putFact(MemoryLog.this, name, value);
          }
        });
  }

  /** Makes all appended records durable and runs their callbacks. Only for stepped logs. */
  public void sync() {
    while (syncNext()) {}
  }

  /**
   * Makes only the records of the oldest pending append durable, and runs its callback. Only for
   * stepped logs.
   *
   * @return false if no append is pending, or if it waits for a disk whose syncs are stalled
   */
  public boolean syncNext() {
    checkStepped();
    if (isIdle() || isStalledAtNext()) {
      return false;
    }
    advance();
    return true;
  }

  /**
   * Reports that a sync of all records written so far begins, so that a test can let time pass
   * before {@link #syncNext} ends it. Only for stepped logs.
   *
   * @return false if a sync has begun already, or if the oldest pending append needs none
   */
  public boolean beginSync() {
    checkStepped();
    try {
      if (begunThroughRecord != NO_SYNC
          || isIdle()
          || disk.isDurable(this, nextAppend().throughRecord())) {
        return false;
      }
    } catch (IOException e) {
      return false; // syncNext reports it
    }
    begunThroughRecord = disk.writtenThrough();
    syncs.syncBegins();
    return true;
  }

  private void checkStepped() {
    if (!stepped) {
      throw new IllegalStateException(
          "a threaded log syncs by itself; create the log with MemoryLog.stepped");
    }
  }

  private boolean isStalledAtNext() {
    PendingAppend next;
    synchronized (lock) {
      next = writeFailure == null ? pending.peek() : null;
    }
    return next != null && disk.wouldBlock(next.throughRecord());
  }

  /** Returns how many callbacks have not run yet. */
  public int pendingCallbacks() {
    synchronized (lock) {
      return pending.size();
    }
  }

  @Override
  public void close() throws IOException {
    synchronized (lock) {
      if (state == Lifecycle.OPEN) {
        state = Lifecycle.CLOSING;
      }
      lock.notifyAll();
    }
    if (stepped) {
      sync();
      disk.detach(this);
    } else {
      awaitEnd();
    }
    throwIfNotDurable();
  }

  private void throwIfNotDurable() throws IOException {
    synchronized (lock) {
      boolean lostRecords = state == Lifecycle.CLOSING && failure != null;
      state = Lifecycle.ENDED;
      if (lostRecords) {
        throw new IOException(
            "the memory log is closed, but not all appended records are durable", failure);
      }
    }
  }

  private void awaitEnd() {
    Thread working = thread;
    boolean interrupted = false;
    while (working != null && working != Thread.currentThread() && working.isAlive()) {
      try {
        working.join();
      } catch (InterruptedException e) {
        interrupted = true; // close must still make all appended records durable
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  private void work() {
    while (awaitAppend()) {
      advance();
    }
    disk.detach(this);
  }

  private boolean awaitAppend() {
    synchronized (lock) {
      while (isIdle() && state == Lifecycle.OPEN) {
        try {
          lock.wait();
        } catch (InterruptedException e) {
          // ignored: this thread ends only when the log is closed
        }
      }
      return !isIdle();
    }
  }

  private boolean isIdle() {
    synchronized (lock) {
      return state == Lifecycle.ENDED
          || failure != null
          || (pending.isEmpty() && writeFailure == null);
    }
  }

  private void advance() {
    try {
      PendingAppend next = nextAppend();
      if (!disk.isDurable(this, next.throughRecord())) {
        int begun = begunThroughRecord;
        begunThroughRecord = NO_SYNC;
        if (begun == NO_SYNC) {
          syncs.syncBegins();
        }
        disk.sync(this, stepped ? Math.max(begun, next.throughRecord()) : disk.writtenThrough());
        syncs.syncEnds(0);
      }
      if (take(next)) {
        next.whenDurable().run();
      }
    } catch (DetachedException e) {
      cutOff();
    } catch (IOException | RuntimeException | Error e) {
      fail(e);
    }
  }

  private boolean take(PendingAppend next) {
    synchronized (lock) {
      return pending.remove(next);
    }
  }

  private PendingAppend nextAppend() throws IOException {
    synchronized (lock) {
      if (writeFailure != null) {
        throw writeFailure;
      }
      if (pending.isEmpty()) {
        throw new DetachedException(); // a simulated crash has just detached the log
      }
      return pending.element();
    }
  }

  void report(Consumer<FailureListener> report) {
    FailureListener target;
    synchronized (lock) {
      target = listener;
    }
    if (target != null) {
      report.accept(target);
    }
  }

  /**
   * Detaches the log: it runs no further callback and reports nothing, like a process that has
   * died.
   */
  void cutOff() {
    synchronized (lock) {
      state = Lifecycle.ENDED;
      pending.clear();
      lock.notifyAll();
    }
  }

  private void fail(Throwable cause) {
    FailureListener target;
    synchronized (lock) {
      failure = cause;
      pending.clear();
      target = listener;
    }
    if (target != null) {
      target.failed("the memory log stops: " + cause.getMessage(), cause);
    }
  }
}

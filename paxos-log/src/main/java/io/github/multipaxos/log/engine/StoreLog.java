package io.github.multipaxos.log.engine;

import static io.github.multipaxos.log.format.LogFormat.NO_RECORDS;

import io.github.multipaxos.log.FileLog;
import io.github.multipaxos.log.FileLogOptions;
import io.github.multipaxos.log.engine.AppendQueue.QueuedAppend;
import io.github.multipaxos.log.format.DataDirectoryFiles;
import io.github.multipaxos.log.identity.FactFiles;
import io.github.multipaxos.log.identity.FilePeerMemory;
import io.github.multipaxos.log.identity.IdentityFile;
import io.github.multipaxos.log.identity.PeersFile;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.ClusterId;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.Epoch;
import io.github.multipaxos.model.Identity;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Vote;
import io.github.multipaxos.record.LogRecord;
import io.github.multipaxos.spi.LocalFacts;
import io.github.multipaxos.spi.PeerMemory;
import io.github.multipaxos.spi.RecordStore;
import io.github.multipaxos.spi.SnapshotStore;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/** A {@link FileLog} that has a {@link RecordStore} in place of its segments. */
public final class StoreLog implements FileLog {

  private static final long UNWRITTEN_BYTES = 64 << 20;
  private static final long GROUP_BYTES = 4 << 20;

  private final OpenLog.Setup setup;
  private final FileLog unopened; // answers the questions that come before open
  private final RecordStore store;
  private final long noteNanos;
  private final Deque<Closeable> unopenedStore = new ArrayDeque<>(); // until Parts has it
  private final AppendQueue queue = new AppendQueue(UNWRITTEN_BYTES);
  private final Semaphore work = new Semaphore(0);
  private final CompletableFuture<Boolean> writerEnded = new CompletableFuture<>();
  private final ReadWriteLock inUse = new ReentrantReadWriteLock(); // written only to close
  private final AtomicBoolean isUsed = new AtomicBoolean();
  private final AtomicBoolean isClosed = new AtomicBoolean();
  private volatile SyncListener syncs = new SyncListener() {};
  private volatile @Nullable Parts parts;
  private LogRecord.Reached reached = LogRecord.Reached.NOTHING; // the writer's, after open
  private long notedNanos = System.nanoTime(); // the writer's
  private long written; // records, including the compacted ones; the writer's, after open

  private record Parts(
      IdentityFile identity,
      PeerMemory peers,
      LocalFacts facts,
      SnapshotStore snapshots,
      Deque<Closeable> resources,
      Thread writer) {}

  private interface Lookup<T> {
    Optional<T> of(long slot) throws IOException;
  }

  /** Creates a log that is not open yet. */
  public StoreLog(Path directory, RecordStore store) {
    this(directory, store, Duration.ofSeconds(1));
  }

  /** Creates a log that notes at this interval how many records the store must have. */
  StoreLog(Path directory, RecordStore store, Duration noteInterval) {
    this.noteNanos = noteInterval.toNanos();
    this.setup = OpenLog.Setup.onDisk(directory, FileLogOptions.DEFAULT);
    this.unopened = FileLog.in(directory);
    this.store = Objects.requireNonNull(store, "records");
    unopenedStore.push(store);
  }

  @Override
  public synchronized Identity open(
      ClusterId cluster,
      NodeId node,
      Set<NodeId> voters,
      Consumer<LogRecord> replay,
      FailureListener listener)
      throws IOException {
    if (isUsed.getAndSet(true)) {
      throw new IllegalStateException(
          "a FileLog can be opened only once; create another one for " + setup.directory());
    }
    try {
      parts =
          new LogOpening(setup, listener)
              .openWith(
                  cluster,
                  node,
                  voters,
                  (identity, peers, snapshots, resources) -> {
                    resources.push(unopenedStore.pop());
                    recover(identity, replay);
                    resources.push(() -> noteProgress(identity));
                    return assemble(identity, peers, snapshots, resources, listener);
                  });
    } catch (IOException | RuntimeException | Error e) {
      OpenLog.closeAll(unopenedStore, e);
      throw e;
    }
    parts().writer().start();
    return parts().identity().identity();
  }

  private void recover(IdentityFile identity, Consumer<LogRecord> replay) throws IOException {
    long noted = identity.lastSegment();
    if ((noted != 0 && noted < NO_RECORDS)
        || !DataDirectoryFiles.segmentsIn(setup.directory().list()).isEmpty()) {
      throw new IOException(
          setup.directory()
              + " has its records in segment files; open it without a RecordStore. To change to"
              + " your store, replace this member by one with a new id and an empty directory");
    }
    long owner = identity.owner().incarnation();
    if (store.open(owner) != owner) {
      throw wrongStore("belongs to another directory");
    }
    written = store.replay(replay.andThen(this::reach));
    if (NO_RECORDS + written < noted) {
      throw wrongStore(
          "has lost records: it ends after %s, but had reached %s"
              .formatted(written, noted - NO_RECORDS));
    }
    if (reached.promised().epoch() == 0) {
      identity.requireVoters();
    }
    identity.increaseBoot(setup.randomNumbers().getAsLong(), NO_RECORDS + written);
  }

  private IOException wrongStore(String problem) {
    return new IOException(
        "the RecordStore of "
            + setup.directory()
            + " "
            + problem
            + "; give the node the directory and the store that belong together. If one is lost,"
            + " replace this member by one with a new id");
  }

  private void reach(LogRecord record) {
    reached = reached.with(record);
  }

  private void noteProgress(IdentityFile identity) throws IOException {
    if (identity.lastSegment() < NO_RECORDS + written) {
      identity.setLastSegment(NO_RECORDS + written);
    }
  }

  private Parts assemble(
      IdentityFile identity,
      PeersFile peers,
      SnapshotStore snapshots,
      Deque<Closeable> resources,
      FailureListener listener) {
    Consumer<Runnable> logThread = task -> append(List.of(), task);
    String name = "paxos-" + identity.owner().cluster() + "-" + identity.owner().node() + "-log";
    return new Parts(
        identity,
        new FilePeerMemory(peers, logThread),
        new FactFiles(setup.directory(), identity.owner().incarnation(), logThread),
        snapshots,
        resources,
        Thread.ofPlatform().daemon().name(name).unstarted(() -> writeUntilClosed(listener)));
  }

  private Parts parts() {
    Parts open = parts;
    if (open == null) {
      throw new IllegalStateException(
          "the log in " + setup.directory() + " is not open; call open first");
    }
    return open;
  }

  @Override
  public void append(List<LogRecord> records, Runnable whenDurable) {
    if (queue.add(records, whenDurable)) {
      work.release();
    }
  }

  private void writeUntilClosed(FailureListener listener) {
    try {
      for (boolean isLast = false; !isLast; ) {
        awaitWork();
        isLast = isClosed.get();
        writeQueued();
        noteProgressIfDue();
      }
      writerEnded.complete(true);
    } catch (IOException | RuntimeException | Error e) {
      queue.abandon();
      writerEnded.complete(false);
      listener.failed(
          "cannot write the log of %s (%s); check its RecordStore and the disk, then restart the node"
              .formatted(setup.directory(), e),
          e);
    }
  }

  private void awaitWork() {
    try {
      var _ = work.tryAcquire(noteNanos, TimeUnit.NANOSECONDS);
    } catch (InterruptedException e) {
      // Only a close ends the writer.
    }
    var _ = work.drainPermits();
  }

  private void noteProgressIfDue() throws IOException {
    long now = System.nanoTime();
    if (now - notedNanos >= noteNanos) {
      notedNanos = now;
      noteProgress(parts().identity());
    }
  }

  private void writeQueued() throws IOException {
    for (var group = queue.take(GROUP_BYTES); !group.isEmpty(); group = queue.take(GROUP_BYTES)) {
      List<LogRecord> records = group.stream().flatMap(it -> it.records().stream()).toList();
      long bytes = group.stream().mapToLong(QueuedAppend::bytes).sum();
      if (!records.isEmpty()) {
        syncs.syncBegins();
        store.write(records);
        Ballot promised = reached.promised();
        boolean isFirst = written == 0;
        records.forEach(this::reach);
        written += records.size();
        if (isFirst || promised.isBelow(reached.promised())) {
          noteProgress(parts().identity());
        }
        syncs.syncEnds(bytes);
      }
      queue.release(bytes);
      group.forEach(it -> it.whenDurable().run());
      noteProgressIfDue();
    }
  }

  @Override
  public List<Decree> read(long firstSlot, long throughSlot, long maxBytes) throws IOException {
    return collect(firstSlot, throughSlot, maxBytes, store::decreeOf, Decree::bytes);
  }

  @Override
  public List<Vote> readVotes(long firstSlot, long throughSlot, long maxBytes) throws IOException {
    return collect(firstSlot, throughSlot, maxBytes, store::voteOf, Vote::bytes);
  }

  private <T> List<T> collect(
      long firstSlot, long throughSlot, long maxBytes, Lookup<T> lookup, ToLongFunction<T> size)
      throws IOException {
    inUse.readLock().lock();
    try {
      if (parts == null || isClosed.get()) {
        throw new IOException("the log in " + setup.directory() + " is closed");
      }
      List<T> found = new ArrayList<>();
      long bytes = 0;
      for (long slot = firstSlot; slot <= throughSlot; slot++) {
        T next = lookup.of(slot).orElse(null);
        if (next == null) {
          break;
        }
        bytes += size.applyAsLong(next);
        if (bytes > maxBytes && !found.isEmpty()) {
          break;
        }
        found.add(next);
      }
      return found;
    } finally {
      inUse.readLock().unlock();
    }
  }

  @Override
  public void compact(long throughSlot) throws IOException {
    inUse.readLock().lock();
    try {
      if (parts != null && !isClosed.get()) {
        store.compact(throughSlot);
      }
    } finally {
      inUse.readLock().unlock();
    }
  }

  @Override
  public long storedBytes(long firstSlot, long throughSlot) {
    return 0;
  }

  @Override
  public void reportSyncs(SyncListener listener) {
    syncs = listener;
  }

  @Override
  public Optional<String> absence() throws IOException {
    return unopened.absence();
  }

  @Override
  public Optional<Path> foundingFile() {
    return unopened.foundingFile();
  }

  @Override
  public Optional<Epoch> peekFirstEpoch() {
    return unopened.peekFirstEpoch();
  }

  @Override
  public Epoch firstEpoch() {
    return parts().identity().firstEpoch();
  }

  @Override
  public SnapshotStore snapshots() {
    return parts().snapshots();
  }

  @Override
  public PeerMemory peers() {
    return parts().peers();
  }

  @Override
  public Optional<LocalFacts> facts() {
    return Optional.of(parts().facts());
  }

  @Override
  public void close() throws IOException {
    Parts open;
    synchronized (this) { // waits for open
      isUsed.set(true);
      open = parts;
    }
    queue.close();
    if (isClosed.getAndSet(true)) {
      return;
    }
    work.release();
    if (open == null || Thread.currentThread().equals(open.writer())) {
      queue.abandon(); // a callback cannot wait for the appends behind it
    } else {
      var _ = writerEnded.join(); // the listener hears of a failure
    }
    IOException failure = new IOException("cannot close the log in " + setup.directory());
    boolean wasInterrupted = Thread.interrupted(); // or the identity file could not be written
    inUse.writeLock().lock();
    try {
      OpenLog.closeAll(open == null ? unopenedStore : open.resources(), failure);
    } finally {
      inUse.writeLock().unlock();
      if (wasInterrupted) {
        Thread.currentThread().interrupt();
      }
    }
    if (failure.getSuppressed().length > 0) {
      throw failure;
    }
  }
}

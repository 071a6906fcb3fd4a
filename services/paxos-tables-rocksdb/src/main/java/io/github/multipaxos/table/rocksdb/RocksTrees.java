package io.github.multipaxos.table.rocksdb;

import io.github.multipaxos.table.format.Keys;
import io.github.multipaxos.table.heap.HeapTree;
import io.github.multipaxos.table.tree.KeyCodec;
import io.github.multipaxos.table.tree.Tree;
import io.github.multipaxos.table.tree.TreeStore;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;

/**
 * The trees of one group. They share a database, which is opened for the first batch (rules ST3 and
 * ST9).
 */
final class RocksTrees implements TreeStore {
  /** After so long without a batch, a group gives its write buffer back if others need it. */
  private static final Duration IDLE = Duration.ofSeconds(30);

  /** A smaller tree than so many batches of a restore is left to the ordinary compactions. */
  private static final int SWEPT_LOADS = 16;

  /** Uses the database. */
  interface Work {
    void run(Database db) throws RocksDBException, IOException;
  }

  /** A tree whose rows only the bases before a sequence number have. */
  private record Dropped(long tree, long sequence) {}

  final Tuning tuning;
  final Failures failures;
  private final Path directory;
  private final Budget budget;
  private final Gate gate;
  private final Stalls stalls;
  private final Bases bases = new Bases();
  private final Set<Long> stored = new HashSet<>();
  private final Queue<Dropped> dropped = new ArrayDeque<>();
  private volatile @Nullable Database db;
  private long lastTree;

  /** At least the bytes of the changes in all live trees. */
  private long changedBytes;

  private boolean isCleared;
  private @Nullable Long unflushedNanos;
  private @Nullable Purge purge;
  private Future<Boolean> sweep = CompletableFuture.completedFuture(true);
  private volatile long diskBytes;
  private volatile long pendingBytes;

  RocksTrees(Path directory, Tuning tuning, Failures failures) {
    this.directory = directory;
    this.tuning = tuning;
    this.failures = failures;
    this.gate = new Gate(tuning, failures);
    this.stalls = new Stalls(/* isPatient= */ true);
    this.budget = Budget.acquire(tuning.memoryBytes());
  }

  DiskTree.Shape newShape(Keys order, KeyCodec codec) {
    return new DiskTree.Shape(this, ++lastTree, order, codec, new AtomicReference<>());
  }

  @Override
  public Tree create(Keys order, KeyCodec codec) {
    return new DiskTree(newShape(order, codec), null, new HeapTree(order), 0);
  }

  /** An undo may bring back what a change has removed, so only growth counts. */
  void onChange(long bytes) {
    changedBytes += Math.max(0, bytes);
  }

  void onClear() {
    isCleared = true;
  }

  void use(Work work) {
    try {
      gate.pass(
          () -> {
            work.run(opened());
            return true;
          });
    } catch (StackOverflowError e) { // Unlike a read, a write cannot be repeated.
      throw failures.fail("the stack has overflowed while the tables were written; raise -Xss", e);
    }
  }

  private Database opened() throws RocksDBException, IOException {
    Database open = db;
    if (open == null) {
      open = new Database(directory, budget, tuning.compresses(), stalls);
      db = open;
      // A snapshot at the sequence number 0 would lose ingested rows in compactions.
      open.touch(/* waits= */ true);
    }
    return open;
  }

  private Base newBase(Database open) {
    return bases.add(new Base(open, new Gate(tuning, failures)));
  }

  /** Writes rows of a tree that is being restored. */
  void load(long tree, Work work) {
    stored.add(tree);
    use(work);
  }

  /** Returns a base for a restored tree, until the next batch. */
  Base baseOfLoad() {
    return gate.pass(() -> newBase(opened()));
  }

  @Override
  public boolean isDue() {
    return changedBytes > tuning.batchBytes() || isCleared;
  }

  @Override
  public void afterCommit(List<Tree> live) {
    // The margin keeps trees that are just below the limit from being counted at each commit.
    if (recount(live) > tuning.batchBytes() - tuning.batchBytes() / 16 || isCleared) {
      use(open -> write(open, live));
    }
  }

  private long recount(List<Tree> live) {
    changedBytes = live.stream().mapToLong(it -> ((DiskTree) it).changedBytes()).sum();
    return changedBytes;
  }

  @Override
  public void write(List<Tree> live) {
    if (db != null || recount(live) > tuning.batchBytes()) {
      use(open -> write(open, live));
    }
  }

  private void write(Database open, List<Tree> live) throws RocksDBException, IOException {
    List<DiskTree> trees =
        live.stream().map(DiskTree.class::cast).filter(DiskTree::isStored).toList();
    Set<Long> gone = new HashSet<>(stored);
    stored.clear();
    try (WriteBatch batch = new WriteBatch()) {
      for (DiskTree tree : trees) {
        stored.add(tree.shape.number());
        tree.addChangesTo(batch);
      }
      gone.removeAll(stored);
      for (long tree : gone) {
        open.abandon(tree);
        batch.deleteRange(StoredRow.startOf(tree), StoredRow.startOf(tree + 1));
      }
      bases.takeAll();
      open.write(batch);
    }
    Base base = newBase(open);
    base.pin.take(); // A read on a full stack could take it and then lose it.
    trees.forEach(it -> it.moveTo(base));
    bases.setCurrent(base);
    gone.forEach(it -> dropped.add(new Dropped(it, base.pin.sequence)));
    changedBytes = 0;
    isCleared = false;
    unflushedNanos = tuning.nanos().getAsLong();
  }

  @Override
  public void check(List<Tree> live) {
    if (db != null) {
      use(this::maintain);
      live.forEach(it -> ((DiskTree) it).repeatSlowScan());
    }
  }

  private void maintain(Database open) throws RocksDBException, IOException {
    open.check();
    long now = tuning.nanos().getAsLong();
    bases.endIdle(now);
    if (sweep.isDone()) {
      sweep(open);
    }
    if (unflushedNanos != null && now - unflushedNanos >= IDLE.toNanos() && budget.isShort()) {
      unflushedNanos = null;
      open.flush(/* waits= */ false);
    }
    diskBytes = open.fileBytes();
    pendingBytes = open.pendingBytes();
  }

  /** Frees the files of the dropped trees that no version can read. */
  private void sweep(Database open) {
    List<Long> trees = new ArrayList<>();
    while (!dropped.isEmpty() && !bases.hasAnyBefore(dropped.element().sequence)) {
      trees.add(dropped.remove().tree);
    }
    if (!trees.isEmpty()) {
      sweep =
          gate.passInBackground(
              () -> {
                for (long tree : trees) {
                  open.compact(tree, SWEPT_LOADS * tuning.loadBytes());
                }
                return true;
              });
    }
  }

  @Override
  public void beginPurge() {
    Database open = db;
    purge = open == null ? null : new Purge(open, bases, gate, tuning.nanos().getAsLong());
  }

  @Override
  public boolean purge() {
    Purge running = purge;
    return running == null || gate.pass(() -> running.proceed(tuning.nanos().getAsLong()));
  }

  @Override
  public long diskBytes() {
    return diskBytes;
  }

  @Override
  public long pendingBytes() {
    return pendingBytes;
  }

  @Override
  public Duration stalled() {
    return stalls.total();
  }

  @Override
  public void close() {
    stalls.close();
    Database open = db;
    if (open != null) {
      open.cancel();
    }
    gate.close();
    bases.endBefore(Long.MAX_VALUE);
    open = db;
    if (open != null) {
      open.close();
    }
    Budget.release(budget);
  }
}

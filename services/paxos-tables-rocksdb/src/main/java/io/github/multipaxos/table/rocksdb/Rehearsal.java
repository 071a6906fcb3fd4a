package io.github.multipaxos.table.rocksdb;

import io.github.multipaxos.files.DiskErrors;
import io.github.multipaxos.files.FileTrees;
import io.github.multipaxos.table.format.KeyRange;
import io.github.multipaxos.table.tree.TreeStore;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.CodeSource;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;
import org.rocksdb.WriteBatch;

/**
 * Uses a small database in each way that a store does, so that another version of RocksDB or an
 * unfit file system fails the start (rule ST1). A group opens its own database much later, and all
 * members do so at the same command.
 *
 * <p>This also initializes the classes, which may stay unusable if that happens on a full stack
 * (rule BD2) or without a file descriptor.
 */
final class Rehearsal implements TreeStore.Failures {
  private static final Set<FileStore> FIT_VOLUMES = new HashSet<>();
  private static final long LOADED = 1;
  private static final long WRITTEN = 2;
  private static final byte[] KEY = {1};

  /** It is long and regular, so that its block is compressed. */
  private static final byte[] VALUE = new byte[1000];

  /** Carries a cause through a {@link Gate}. */
  private static final class Failure extends Error {
    private static final long serialVersionUID = 1;

    Failure(String problem, @Nullable Throwable cause) {
      super(problem, cause);
    }
  }

  private final Tuning tuning;

  private Rehearsal(Tuning tuning) {
    this.tuning = tuning;
  }

  /** Rehearses below a directory, unless this process has done so on the same volume. */
  static synchronized void requireFit(Path directory, Tuning tuning) throws IOException {
    FileStore volume = Files.getFileStore(directory);
    if (!FIT_VOLUMES.contains(volume)) {
      run(directory.resolve("rehearsal"), tuning);
      FIT_VOLUMES.add(volume);
    }
  }

  static void run(Path scratch, Tuning tuning) throws IOException {
    try {
      new Rehearsal(tuning).runIn(scratch);
    } catch (Failure e) {
      throw explained(e.getCause() == null ? e : e.getCause(), scratch);
    } catch (RocksDBException | IOException | RuntimeException | LinkageError e) {
      throw explained(e, scratch);
    }
    FileTrees.delete(scratch);
  }

  private static IOException explained(Throwable cause, Path scratch) {
    if (cause instanceof LinkageError || cause instanceof RuntimeException) {
      CodeSource source = RocksDB.class.getProtectionDomain().getCodeSource();
      return new IOException(
          "tables.store=disk cannot use the RocksDB in %s: %s. Another dependency, such as Kafka Streams or Flink, may have brought it. Use the version of org.rocksdb:rocksdbjni on which paxos-tables-rocksdb depends, and no other jar of RocksDB. Or set tables.store=heap"
              .formatted(source == null ? "this JVM" : source.getLocation(), cause),
          cause);
    }
    return new IOException(
        "tables.store=disk cannot run RocksDB in %s: %s. Check the free space, the limit on open files, and that the file system supports locks. Or set tables.store=heap"
            .formatted(scratch, cause),
        cause);
  }

  private void runIn(Path scratch) throws RocksDBException, IOException {
    Budget budget = Budget.acquire(tuning.memoryBytes());
    try {
      Stalls stalls = new Stalls(/* isPatient= */ false);
      Database db = new Database(scratch, budget, tuning.compresses(), stalls);
      try {
        use(db);
        var unusedShortage = budget.isShort();
        var unusedCause = DiskErrors.isShortageOfProcess("");
      } finally {
        db.cancel();
        db.close();
      }
    } finally {
      Budget.release(budget);
    }
  }

  private void use(Database db) throws RocksDBException, IOException {
    byte[] content = StoredRow.contentOf(KEY, VALUE);
    db.touch(/* waits= */ true);
    db.fileOf(LOADED).put(StoredRow.keyOf(LOADED, KEY), content);
    db.ingest(LOADED);
    try (WriteBatch batch = new WriteBatch()) {
      batch.deleteRange(StoredRow.startOf(WRITTEN), StoredRow.startOf(WRITTEN + 1));
      batch.delete(StoredRow.keyOf(WRITTEN, KEY));
      batch.put(StoredRow.keyOf(WRITTEN, KEY), content);
      db.write(batch);
    }
    db.flush(/* waits= */ true);
    db.compact(WRITTEN, 0);
    Purge.erase(db);
    db.check();
    var unusedBytes = db.fileBytes() + db.pendingBytes();
    var unusedCode = Status.Code.values();
    var unusedSubCode = Status.SubCode.values();
    Base base = new Base(db, new Gate(tuning, this));
    try {
      for (long tree = LOADED; tree <= WRITTEN; tree++) {
        if (!db.contains(StoredRow.keyOf(tree, KEY))
            || !Arrays.equals(base.get(tree, KEY), VALUE)
            || base.page(tree, KeyRange.ALL, false, 2, 0).rows().size() != 1
            || base.page(tree, KeyRange.ALL, true, 2, 0).rows().size() != 1) {
          throw new IllegalStateException("a row that was written cannot be read");
        }
      }
    } finally {
      base.pin.end();
    }
  }

  @Override
  public Error fail(String problem, @Nullable Throwable cause) {
    return new Failure(problem, cause);
  }

  @Override
  public RuntimeException ended() {
    return new IllegalStateException("the rehearsal has ended");
  }
}

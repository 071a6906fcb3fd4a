package io.github.multipaxos.table.rocksdb;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.BloomFilter;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.CompactRangeOptions;
import org.rocksdb.CompressionType;
import org.rocksdb.DBOptions;
import org.rocksdb.Env;
import org.rocksdb.EnvOptions;
import org.rocksdb.FlushOptions;
import org.rocksdb.IndexType;
import org.rocksdb.IngestExternalFileOptions;
import org.rocksdb.Options;
import org.rocksdb.Priority;
import org.rocksdb.Range;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.SizeApproximationFlag;
import org.rocksdb.Slice;
import org.rocksdb.SstFileWriter;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;

/**
 * An open RocksDB with its options. It has no write-ahead log, and is never opened again (rule
 * ST1).
 */
final class Database {
  /** No tree has the number 0. */
  private static final byte[] OWN_KEY = StoredRow.keyOf(0, new byte[] {1});

  /** A write waits while so many write buffers are still to be flushed. */
  private static final int MAX_FULL_BUFFERS = 3;

  /** A write waits while so many flushed files are still to be compacted, as by default. */
  private static final int MAX_FLUSHED_FILES = 36;

  final RocksDB rocks;
  final Stalls stalls;
  private final Path directory;
  private final Options options;
  private final BackgroundErrors errors;
  private final BloomFilter filter = new BloomFilter(10);
  private final WriteOptions withoutLog = new WriteOptions().setDisableWAL(true);

  /** The errors in the background after which the flushes have been asked for again. */
  private final AtomicLong handledErrors = new AtomicLong();

  /** The unfinished file of each tree that is being restored. */
  private final Map<Long, SstFileWriter> files = new HashMap<>();

  Database(Path directory, Budget budget, boolean compresses, Stalls stalls)
      throws RocksDBException, IOException {
    this.directory = directory;
    this.stalls = stalls;
    errors = new BackgroundErrors(stalls);
    options = options(budget, filter, compresses).setLogger(errors);
    // The pools belong to the process. Each database uses one thread of each at a time.
    int cores = Runtime.getRuntime().availableProcessors();
    Env.getDefault()
        .incBackgroundThreadsIfNeeded(cores, Priority.LOW)
        .incBackgroundThreadsIfNeeded((cores + 1) / 2, Priority.HIGH);
    try {
      // An attempt that has failed leaves no rows, so the next one may find its files.
      rocks = stalls.outlast(() -> RocksDB.open(options, directory.toString()));
    } catch (RocksDBException | IOException e) {
      closeOptions();
      throw e;
    }
  }

  private static Options options(Budget budget, BloomFilter filter, boolean compresses) {
    // Without a delay, the end of each base would rewrite the lowest files that are newer than it.
    Properties delay = new Properties();
    delay.setProperty("bottommost_file_compaction_delay", "3600");
    try (DBOptions general = new DBOptions();
        ColumnFamilyOptions family =
            Objects.requireNonNull(
                ColumnFamilyOptions.getColumnFamilyOptionsFromProps(delay),
                "it lacks the option bottommost_file_compaction_delay")) {
      return new Options(general, family)
          .setCreateIfMissing(true)
          // Otherwise one file that cannot be opened ends all writes, and Java cannot resume them.
          // Checksums are still verified, and check() throws every other error.
          .setParanoidChecks(false)
          .setMaxManifestFileSize(1L << 50) // A failure to open a new one ends all writes anyway.
          // RocksDB must never stop a write, which would then miss the errors. See awaitRoom().
          .setMaxWriteBufferNumber(4 * MAX_FULL_BUFFERS)
          .setLevel0StopWritesTrigger(Integer.MAX_VALUE)
          .setHardPendingCompactionBytesLimit(0)
          .setStatsDumpPeriodSec(0)
          .setStatsPersistPeriodSec(0)
          .setMaxBgErrorResumeCount(0)
          .setAvoidFlushDuringShutdown(true)
          .setMaxOpenFiles(1000)
          .setAllowFAllocate(false)
          .setBytesPerSync(1 << 20) // One large sync would delay those of the replicated log.
          .setMaxCompactionBytes(256 << 20) // A compaction needs so much free space.
          .setTargetFileSizeBase(32 << 20)
          .setWriteBufferManager(budget.buffers)
          .setWriteBufferSize(Math.min(32 << 20, budget.bytes / 8))
          .setArenaBlockSize(256 << 10)
          .setMemtableMaxRangeDeletions(256) // Each one slows down the reads.
          .setMemtablePrefixBloomSizeRatio(0.005) // An idle group keeps this part of its buffer.
          .setMemtableWholeKeyFiltering(true)
          .setCompressionType(
              compresses ? CompressionType.LZ4_COMPRESSION : CompressionType.NO_COMPRESSION)
          .setTableFormatConfig(
              new BlockBasedTableConfig()
                  .setBlockCache(budget.cache)
                  .setFilterPolicy(filter)
                  .setIndexType(IndexType.kTwoLevelIndexSearch)
                  .setPartitionFilters(true)
                  .setCacheIndexAndFilterBlocks(true)
                  .setCacheIndexAndFilterBlocksWithHighPriority(true));
    }
  }

  /** Writes one key into a file, which advances the sequence number and deletes obsolete files. */
  void touch(boolean waits) throws RocksDBException, IOException {
    awaitRoom();
    rocks.put(withoutLog, OWN_KEY, StoredRow.contentOf(OWN_KEY, OWN_KEY));
    flush(waits);
  }

  void write(WriteBatch batch) throws RocksDBException, IOException {
    if (batch.count() > 0) {
      awaitRoom();
      boolean isSlowed = rocks.getLongProperty("rocksdb.actual-delayed-write-rate") > 0;
      long began = System.nanoTime();
      rocks.write(withoutLog, batch);
      if (isSlowed) {
        stalls.addSince(began);
      }
    }
  }

  private void awaitRoom() throws RocksDBException, IOException {
    for (int round = 0;
        fullBuffers() >= MAX_FULL_BUFFERS
            || Long.parseLong(rocks.getProperty("rocksdb.num-files-at-level0"))
                >= MAX_FLUSHED_FILES;
        round++) {
      check();
      stalls.stall(round);
    }
  }

  private long fullBuffers() throws RocksDBException {
    return rocks.getLongProperty("rocksdb.num-immutable-mem-table");
  }

  void flush(boolean waits) throws RocksDBException, IOException {
    // RocksDB's own wait would never end after a flush that has failed.
    try (FlushOptions how = new FlushOptions().setWaitForFlush(false).setAllowWriteStall(true)) {
      rocks.flush(how);
    }
    for (int round = 0; waits && fullBuffers() > 0; round++) {
      check();
      stalls.pause(round);
    }
  }

  /**
   * Throws if work in the background has failed for good. After a shortage it asks for the flush
   * again, because RocksDB repeats only compactions by itself.
   */
  void check() throws RocksDBException, IOException {
    long count = errors.requireOnlyShortages(rocks);
    if (handledErrors.getAndAccumulate(count, Math::max) < count && fullBuffers() > 0) {
      flush(/* waits= */ false);
    }
  }

  boolean contains(byte[] key) throws RocksDBException, IOException {
    return stalls.outlast(() -> rocks.get(key) != null);
  }

  long fileBytes() throws RocksDBException {
    return rocks.getLongProperty("rocksdb.total-sst-files-size");
  }

  long pendingBytes() throws RocksDBException {
    return rocks.getLongProperty("rocksdb.estimate-pending-compaction-bytes");
  }

  private Path pathOf(long tree) {
    return directory.resolve("load-" + tree);
  }

  /** Returns the file for the next ascending rows of a tree. */
  SstFileWriter fileOf(long tree) throws RocksDBException, IOException {
    SstFileWriter file = files.get(tree);
    if (file == null) {
      file = stalls.outlast(() -> newFile(tree));
      files.put(tree, file);
    }
    return file;
  }

  private SstFileWriter newFile(long tree) throws RocksDBException {
    try (EnvOptions env = new EnvOptions().setBytesPerSync(1 << 20)) {
      SstFileWriter file = new SstFileWriter(env, options);
      try {
        file.open(pathOf(tree).toString());
      } catch (RocksDBException e) {
        file.close();
        throw e;
      }
      return file;
    }
  }

  /** Adds that file to the database, if it has been begun. */
  void ingest(long tree) throws RocksDBException, IOException {
    try (SstFileWriter file = files.remove(tree);
        IngestExternalFileOptions how = new IngestExternalFileOptions().setMoveFiles(true)) {
      if (file != null) {
        file.finish();
        // No older base reads this tree. To hide the rows from one, RocksDB would give them a
        // sequence number, and later rewrite the file to remove that.
        how.setSnapshotConsistency(false);
        stalls.outlast(
            () -> {
              rocks.ingestExternalFile(List.of(pathOf(tree).toString()), how);
              return true;
            });
      }
    }
  }

  /** Deletes what a restore that has failed has left of a tree. */
  void abandon(long tree) throws IOException {
    SstFileWriter file = files.remove(tree);
    if (file != null) {
      file.close();
      Files.deleteIfExists(pathOf(tree));
    }
  }

  /** Rewrites all files, without the rows and tombstones that no snapshot needs. It takes long. */
  void compact() throws RocksDBException, IOException {
    compact(null, null);
  }

  /** Does that for the files of one tree, unless they have less than so many bytes of it. */
  void compact(long tree, long minBytes) throws RocksDBException, IOException {
    byte[] from = StoredRow.startOf(tree);
    byte[] to = StoredRow.startOf(tree + 1);
    try (Slice lower = new Slice(from);
        Slice upper = new Slice(to)) {
      if (rocks
              .getApproximateSizes(
                  List.of(new Range(lower, upper)), SizeApproximationFlag.INCLUDE_FILES)[0]
          >= minBytes) {
        compact(from, to); // To delete whole files could delete a tombstone, and leave its rows.
      }
    }
  }

  private void compact(byte @Nullable [] from, byte @Nullable [] to)
      throws RocksDBException, IOException {
    try (CompactRangeOptions how = new CompactRangeOptions()) {
      // The optimized mode would skip the output of a compaction that began under an old snapshot.
      how.setBottommostLevelCompaction(CompactRangeOptions.BottommostLevelCompaction.kForce);
      how.setExclusiveManualCompaction(false);
      stalls.outlast(
          () -> {
            rocks.compactRange(rocks.getDefaultColumnFamily(), from, to, how);
            return true;
          });
    }
  }

  List<Path> files() throws RocksDBException, IOException {
    return stalls.outlast(
        () -> {
          try (Stream<Path> all = Files.list(directory)) {
            return all.toList();
          }
        });
  }

  /**
   * Empties the manifest, which names the first and the last key of each file that there has been.
   * RocksDB goes on appending to it, and would read it only to open the database again.
   */
  void emptyManifest() throws RocksDBException, IOException {
    for (Path file : files()) {
      if (String.valueOf(file.getFileName()).startsWith("MANIFEST-")) {
        try (FileChannel manifest =
            stalls.outlast(() -> FileChannel.open(file, StandardOpenOption.WRITE))) {
          manifest.truncate(0).force(true);
        }
      }
    }
  }

  /** Ends the work in the background, and the calls that wait for it. */
  void cancel() {
    rocks.cancelAllBackgroundWork(false);
  }

  void close() {
    files.values().forEach(SstFileWriter::close);
    rocks.close();
    closeOptions();
  }

  private void closeOptions() {
    options.close();
    errors.close();
    filter.close();
    withoutLog.close();
  }
}

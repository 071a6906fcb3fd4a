package io.github.multipaxos.table.rocksdb;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.BloomFilter;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.CompactRangeOptions;
import org.rocksdb.CompressionType;
import org.rocksdb.DBOptions;
import org.rocksdb.EnvOptions;
import org.rocksdb.FlushOptions;
import org.rocksdb.IndexType;
import org.rocksdb.InfoLogLevel;
import org.rocksdb.IngestExternalFileOptions;
import org.rocksdb.Options;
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

  final RocksDB rocks;
  private final Path directory;
  private final BloomFilter filter = new BloomFilter(10);
  private final WriteOptions withoutLog = new WriteOptions().setDisableWAL(true);
  private final Options options;

  /** The unfinished file of each tree that is being restored. */
  private final Map<Long, SstFileWriter> files = new HashMap<>();

  Database(Path directory, Budget budget, boolean compresses) throws RocksDBException {
    this.directory = directory;
    options = options(budget, filter, compresses);
    try {
      rocks = RocksDB.open(options, directory.toString());
    } catch (RocksDBException e) {
      closeOptions();
      throw e;
    }
  }

  private static Options options(Budget budget, BloomFilter filter, boolean compresses) {
    // The manifest names the first and the last key of each file, so it must forget deleted files.
    Properties manifest = new Properties();
    manifest.setProperty("max_manifest_file_size", "1");
    manifest.setProperty("max_manifest_space_amp_pct", "0");
    try (DBOptions general =
            Objects.requireNonNull(
                DBOptions.getDBOptionsFromProps(manifest),
                "rocksdbjni is too old; use the version of paxos-tables-rocksdb");
        ColumnFamilyOptions family = new ColumnFamilyOptions()) {
      return new Options(general, family)
          .setCreateIfMissing(true)
          .setErrorIfExists(true)
          .setInfoLogLevel(InfoLogLevel.HEADER_LEVEL) // Its log would quote keys.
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
          .setMaxWriteBufferNumber(3)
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

  /** Writes one key into a file, which advances the sequence number and replaces the manifest. */
  void touch() throws RocksDBException {
    rocks.put(withoutLog, OWN_KEY, StoredRow.contentOf(OWN_KEY, OWN_KEY));
    flush(/* waits= */ true);
  }

  void write(WriteBatch batch) throws RocksDBException {
    if (batch.count() > 0) {
      rocks.write(withoutLog, batch);
    }
  }

  void flush(boolean waits) throws RocksDBException {
    try (FlushOptions how = new FlushOptions().setWaitForFlush(waits).setAllowWriteStall(true)) {
      rocks.flush(how);
    }
  }

  private Path pathOf(long tree) {
    return directory.resolve("load-" + tree);
  }

  /** Returns the file for the next ascending rows of a tree. */
  SstFileWriter fileOf(long tree) throws RocksDBException {
    SstFileWriter file = files.get(tree);
    if (file == null) {
      try (EnvOptions env = new EnvOptions().setBytesPerSync(1 << 20)) {
        file = new SstFileWriter(env, options);
      }
      files.put(tree, file);
      file.open(pathOf(tree).toString());
    }
    return file;
  }

  /** Adds that file to the database, if it has been begun. */
  void ingest(long tree) throws RocksDBException {
    try (SstFileWriter file = files.remove(tree);
        IngestExternalFileOptions how = new IngestExternalFileOptions().setMoveFiles(true)) {
      if (file != null) {
        file.finish();
        rocks.ingestExternalFile(List.of(pathOf(tree).toString()), how);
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
  void compact() throws RocksDBException {
    compact(null, null);
  }

  /** Does that for the files of one tree, unless they have less than so many bytes of it. */
  void compact(long tree, long minBytes) throws RocksDBException {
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

  private void compact(byte @Nullable [] from, byte @Nullable [] to) throws RocksDBException {
    try (CompactRangeOptions how = new CompactRangeOptions()) {
      // The optimized mode would skip the output of a compaction that began under an old snapshot.
      how.setBottommostLevelCompaction(CompactRangeOptions.BottommostLevelCompaction.kForce);
      how.setExclusiveManualCompaction(false);
      rocks.compactRange(rocks.getDefaultColumnFamily(), from, to, how);
    }
  }

  List<Path> files() throws IOException {
    try (Stream<Path> all = Files.list(directory)) {
      return all.toList();
    }
  }

  void close() {
    files.values().forEach(SstFileWriter::close);
    rocks.close();
    closeOptions();
  }

  private void closeOptions() {
    options.close();
    filter.close();
    withoutLog.close();
  }
}

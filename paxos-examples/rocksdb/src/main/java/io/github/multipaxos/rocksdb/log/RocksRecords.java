package io.github.multipaxos.rocksdb.log;

import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.Vote;
import io.github.multipaxos.record.LogRecord;
import io.github.multipaxos.spi.RecordStore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.WALRecoveryMode;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;

/** Keeps the records of a log under ascending numbers. Pass it to {@code FileLog.in}. */
public final class RocksRecords implements RecordStore {
  private final Path directory;
  private final Options options;
  private final Map<Long, Long> decrees = new ConcurrentHashMap<>(); // from slots to numbers
  private final Map<Long, Long> votes = new ConcurrentHashMap<>();
  private @Nullable RocksDB db;
  private long next;

  /** Creates a store that is not open yet. It closes the options. */
  public RocksRecords(Path directory, Options options) {
    this.directory = directory;
    this.options = options;
  }

  @Override
  public void open(Consumer<LogRecord> replay) throws IOException {
    // By default, RocksDB silently drops everything behind a damaged write.
    options.setWalRecoveryMode(WALRecoveryMode.TolerateCorruptedTailRecords);
    try {
      db = RocksDB.open(options.setCreateIfMissing(true), directory.toString());
      try (RocksIterator all = db().newIterator()) {
        for (all.seekToFirst(); all.isValid(); all.next()) {
          LogRecord record = LogRecord.fromBytes(all.value());
          next = numberOf(all.key());
          index(record);
          replay.accept(record);
        }
        all.status(); // An iterator also ends when it cannot read.
      }
    } catch (RocksDBException e) {
      throw failure(e);
    }
  }

  @Override
  public void write(List<LogRecord> records) throws IOException {
    try (WriteBatch batch = new WriteBatch();
        WriteOptions durably = new WriteOptions()) {
      for (int i = 0; i < records.size(); i++) {
        batch.put(key(next + i), records.get(i).toBytes());
      }
      db().write(durably.setSync(true), batch);
      records.forEach(this::index);
    } catch (RocksDBException e) {
      throw failure(e);
    }
  }

  private void index(LogRecord record) {
    if (record instanceof LogRecord.Voted voted) {
      votes.put(voted.slot(), next);
      decrees.put(voted.slot(), next);
    } else if (record instanceof LogRecord.Learnt learnt) {
      decrees.put(learnt.slot(), next);
    }
    next++;
  }

  @Override
  public Optional<Decree> decreeOf(long slot) throws IOException {
    return get(decrees.get(slot))
        .map(it -> it instanceof LogRecord.Learnt learnt ? learnt.decree() : vote(it).decree());
  }

  @Override
  public Optional<Vote> voteOf(long slot) throws IOException {
    return get(votes.get(slot)).map(RocksRecords::vote);
  }

  private static Vote vote(LogRecord record) {
    return ((LogRecord.Voted) record).vote();
  }

  private Optional<LogRecord> get(@Nullable Long number) throws IOException {
    try {
      byte[] bytes = number == null ? null : db().get(key(number));
      return Optional.ofNullable(bytes).map(LogRecord::fromBytes);
    } catch (RocksDBException e) {
      throw failure(e);
    }
  }

  @Override
  public void compact(long throughSlot) throws IOException {
    try (RocksIterator all = db().newIterator()) {
      for (all.seekToFirst(); all.isValid(); all.next()) {
        var reached = LogRecord.Reached.NOTHING.with(LogRecord.fromBytes(all.value()));
        if (reached.votedThrough() > throughSlot || reached.compactedThrough() == throughSlot) {
          long firstKept = numberOf(all.key());
          db().deleteRange(key(0), key(firstKept));
          decrees.values().removeIf(number -> number < firstKept);
          votes.values().removeIf(number -> number < firstKept);
          break;
        }
      }
      all.status();
    } catch (RocksDBException e) {
      throw failure(e);
    }
  }

  @Override
  public void close() {
    if (db != null) {
      db.close();
    }
    options.close();
  }

  private RocksDB db() {
    return Objects.requireNonNull(db, "the store is not open");
  }

  private static byte[] key(long number) {
    return ByteBuffer.allocate(Long.BYTES).putLong(number).array();
  }

  private static long numberOf(byte[] key) {
    return ByteBuffer.wrap(key).getLong();
  }

  private IOException failure(RocksDBException e) {
    return new IOException("RocksDB fails in " + directory + " (" + e + "); check the disk", e);
  }
}

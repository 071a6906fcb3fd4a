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
import java.util.Properties;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.DBOptions;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;

/** Keeps the records of a log under ascending numbers. Pass it to {@code FileLog.in}. */
public final class RocksRecords implements RecordStore {
  private static final byte[] OWNER = {}; // sorts before the keys of the records

  private final Path directory;
  private final Consumer<Options> tuning;
  private final Map<Long, Long> decrees = new ConcurrentHashMap<>(); // from slots to numbers
  private final Map<Long, Long> votes = new ConcurrentHashMap<>();
  private @Nullable RocksDB db;
  private long next;

  /** Creates a store that is not open yet. {@code tuning} may change its options. */
  public RocksRecords(Path directory, Consumer<Options> tuning) {
    this.directory = directory;
    this.tuning = tuning;
  }

  @Override
  public long open(long owner) throws IOException {
    // By default, RocksDB silently drops a missing file of its log, and all behind a damaged write.
    Properties strict = new Properties();
    strict.setProperty("track_and_verify_wals_in_manifest", "true"); // has no setter in Java
    strict.setProperty("wal_recovery_mode", "kTolerateCorruptedTailRecords");
    try (ColumnFamilyOptions family = new ColumnFamilyOptions(); // loads the native library
        DBOptions general = DBOptions.getDBOptionsFromProps(strict);
        Options options = new Options(general, family);
        WriteOptions synced = new WriteOptions()) {
      tuning.accept(options);
      db = RocksDB.open(options.setCreateIfMissing(true), directory.toString());
      if (db().get(OWNER) == null) {
        db().put(synced.setSync(true), OWNER, key(owner));
      }
      return numberOf(db().get(OWNER));
    } catch (RocksDBException e) {
      throw failure(e);
    }
  }

  @Override
  public long replay(Consumer<LogRecord> replay) throws IOException {
    try (RocksIterator all = db().newIterator()) {
      for (all.seek(key(0)); all.isValid(); all.next()) {
        if (next > 0 && numberOf(all.key()) != next) {
          throw new IOException(directory + " has lost record " + next + "; replace this member");
        }
        LogRecord record = LogRecord.fromBytes(all.value());
        next = numberOf(all.key());
        index(record);
        replay.accept(record);
      }
      all.status(); // An iterator also ends when it cannot read.
      return next;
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
      for (all.seek(key(0)); all.isValid(); all.next()) {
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

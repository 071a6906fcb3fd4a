package io.github.multipaxos.rocksdb;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.github.multipaxos.DiskState;
import io.github.multipaxos.log.DirectoryLock;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.FlushOptions;
import org.rocksdb.IndexType;
import org.rocksdb.Options;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatchWithIndex;
import org.rocksdb.WriteOptions;
import org.slf4j.LoggerFactory;

/**
 * Keys and values in RocksDB, for a state machine. Read and write in {@code apply}; read in
 * queries.
 *
 * <p>There is no write-ahead log, because the node has one. A crash loses the latest slots together
 * with their marks, and the node applies them again. That holds for one column family: with
 * several, also set {@code atomic_flush}.
 *
 * <p>Methods are synchronized because a call into a closed RocksDB crashes the JVM.
 */
public final class RocksStore implements DiskState, Closeable {
  static {
    RocksDB.loadLibrary();
  }

  /** The key of the mark. No text in UTF-8 has this byte. */
  private static final byte[] MARK = {(byte) 0xFF};

  private static final String DATABASE = "rocksdb";
  private static final String LOCK = "store.lock";

  /** The file that names the manifest. Without it, a directory is no database. */
  private static final String CURRENT = "CURRENT";

  private final Path home;
  private final Path database;
  private final Options options =
      new Options()
          // Opening then reads only the top of each table's index.
          .setTableFormatConfig(
              new BlockBasedTableConfig().setIndexType(IndexType.kTwoLevelIndexSearch))
          .setMaxWriteBufferNumber(4) // commands continue while flush() writes
          .setBytesPerSync(1 << 20) // a sync of the log does not queue behind a whole table
          .setAvoidUnnecessaryBlockingIO(true) // linkInto() leaves deleting to another thread
          .setMaxManifestFileSize(1 << 20) // linkInto() copies the manifest
          .setKeepLogFileNum(3);
  private final ReadOptions reading = new ReadOptions();
  private final WriteOptions writing = new WriteOptions().setDisableWAL(true);
  private final FlushOptions flushing = new FlushOptions().setAllowWriteStall(true);

  /** The writes of the current slot. The index lets its later commands read them. */
  private final WriteBatchWithIndex batch = new WriteBatchWithIndex(true);

  /** Keeps the database open during a flush, without blocking commands. Taken before this. */
  private final Object flushLock = new Object();

  private @Nullable DirectoryLock lock;
  private @Nullable RocksDB db;
  private boolean isClosed;

  /**
   * Creates a store, which the node opens when it starts.
   *
   * @param directory a directory for this store alone, on the file system of the node's log.
   *     Anywhere else, each snapshot copies the whole store
   */
  public RocksStore(Path directory) {
    this(directory, options -> {});
  }

  /** Creates a store with further options, such as compression or the sizes of buffers. */
  public RocksStore(Path directory, Consumer<Options> tuning) {
    tuning.accept(options);
    this.home = directory;
    this.database = directory.resolve(DATABASE);
  }

  /** Returns the value of a key, including what the current slot has written. */
  public synchronized Optional<byte[]> get(String key) {
    try {
      return Optional.ofNullable(batch.getFromBatchAndDB(db(), reading, key.getBytes(UTF_8)));
    } catch (RocksDBException e) {
      throw new UncheckedIOException(failure("read", e));
    }
  }

  /** Sets the value of a key. */
  public synchronized void put(String key, byte[] value) {
    requireNotClosed();
    try {
      batch.put(key.getBytes(UTF_8), value);
    } catch (RocksDBException e) {
      throw new UncheckedIOException(failure("write", e));
    }
  }

  /** Removes a key. */
  public synchronized void delete(String key) {
    requireNotClosed();
    try {
      batch.delete(key.getBytes(UTF_8));
    } catch (RocksDBException e) {
      throw new UncheckedIOException(failure("write", e));
    }
  }

  @Override
  public synchronized Optional<byte[]> open() throws IOException {
    lockDirectory();
    if (!Files.exists(database.resolve(CURRENT))) {
      return Optional.empty();
    }
    try {
      db = RocksDB.open(options, database.toString());
      return Optional.ofNullable(db.get(MARK));
    } catch (RocksDBException e) {
      LoggerFactory.getLogger(RocksStore.class)
          .warn("the store in {} is damaged, and will be restored: {}", home, e.getMessage());
      return Optional.empty();
    }
  }

  @Override
  public synchronized void endSlot(long slot, byte[] mark) throws IOException {
    RocksDB open = db();
    try {
      batch.put(MARK, mark);
      open.write(writing, batch);
      batch.clear();
    } catch (RocksDBException e) {
      throw failure("write", e);
    }
  }

  @Override
  public void flush() throws IOException {
    synchronized (flushLock) {
      try {
        db().flush(flushing);
      } catch (RocksDBException e) {
        throw failure("flush", e);
      }
    }
  }

  /** Does what RocksDB's {@code Checkpoint} does, without its syncs: commands are waiting. */
  @Override
  public synchronized void linkInto(Path directory) throws IOException {
    RocksDB open = db();
    try {
      open.flush(flushing); // only what was written since flush()
      open.disableFileDeletions(); // compaction continues
      try {
        RocksDB.LiveFiles live = open.getLiveFiles(false);
        for (String path : live.files) {
          String name = path.substring(1); // without the leading slash
          if (isImmutable(name)) {
            DiskState.linkOrCopy(database.resolve(name), directory.resolve(name));
          } else if (name.startsWith("MANIFEST-")) {
            // What compaction has appended since would name tables that are not in the list.
            try (InputStream in = Files.newInputStream(database.resolve(name))) {
              byte[] manifest = in.readNBytes(Math.toIntExact(live.manifestFileSize));
              Files.write(directory.resolve(name), manifest);
            }
            Files.writeString(directory.resolve(CURRENT), name + "\n");
          }
        }
      } finally {
        open.enableFileDeletions();
      }
    } catch (RocksDBException e) {
      throw failure("take a snapshot of", e);
    }
  }

  /** Deletes {@code CURRENT} first and writes it last, so that half a restore is no database. */
  @Override
  public synchronized void restoreFrom(Path directory) throws IOException {
    lockDirectory();
    closeDatabase();
    batch.clear();
    Files.createDirectories(database);
    Files.deleteIfExists(database.resolve(CURRENT));
    for (Path file : filesIn(database)) {
      Files.delete(file);
    }
    List<Path> files = filesIn(directory);
    for (Path file : files) {
      String name = file.getFileName().toString();
      if (isImmutable(name)) {
        DiskState.linkOrCopy(file, database.resolve(name));
      } else if (!name.equals(CURRENT)) {
        Files.write(database.resolve(name), Files.readAllBytes(file));
      }
    }
    if (!files.isEmpty()) {
      Files.write(database.resolve(CURRENT), Files.readAllBytes(directory.resolve(CURRENT)));
    }
    try {
      db = RocksDB.open(options.setCreateIfMissing(files.isEmpty()), database.toString());
    } catch (RocksDBException e) {
      throw failure("restore", e);
    }
  }

  /** Writes the slots that have ended to disk, and closes the store. Later calls to it fail. */
  @Override
  public void close() throws IOException {
    synchronized (flushLock) {
      synchronized (this) {
        if (isClosed) {
          return;
        }
        isClosed = true;
        closeDatabase();
        batch.close();
        flushing.close();
        writing.close();
        reading.close();
        options.close();
        if (lock != null) {
          lock.close();
        }
      }
    }
  }

  private static boolean isImmutable(String name) {
    return name.endsWith(".sst") || name.endsWith(".blob");
  }

  private static List<Path> filesIn(Path directory) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files.toList();
    }
  }

  /** Takes the right to erase the directory. RocksDB releases its own lock during a restore. */
  private void lockDirectory() throws IOException {
    requireNotClosed();
    if (lock == null) {
      Files.createDirectories(home);
      refuseForeignFiles();
      lock = DirectoryLock.acquire(home, LOCK);
    }
  }

  private void refuseForeignFiles() throws IOException {
    List<String> own = Files.exists(home.resolve(LOCK)) ? List.of(LOCK, DATABASE) : List.of();
    for (Path entry : filesIn(home).stream().sorted().toList()) {
      String name = entry.getFileName().toString();
      if (!own.contains(name) && !name.equals("lost+found")) {
        throw new IOException(
            home
                + " contains "
                + name
                + ", which is not part of a store; a restore erases the store, so give it a"
                + " directory of its own");
      }
    }
  }

  private void closeDatabase() {
    if (db != null) {
      db.close();
      db = null;
    }
  }

  private synchronized RocksDB db() {
    requireNotClosed();
    if (db == null) {
      throw new IllegalStateException(
          "the store in " + home + " is not open; pass it to diskState(…) of the node's builder");
    }
    return db;
  }

  private void requireNotClosed() {
    if (isClosed) {
      throw new IllegalStateException("the store in " + home + " is closed; close the node first");
    }
  }

  private IOException failure(String action, RocksDBException cause) {
    return new IOException(
        "cannot " + action + " the store in " + home + ": " + cause.getMessage(), cause);
  }
}

package io.github.multipaxos.rocksdb;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.SYNC;
import static java.nio.file.StandardOpenOption.WRITE;

import io.github.multipaxos.Consistency;
import io.github.multipaxos.DiskState;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.log.file.DirectoryLock;
import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.DBOptions;
import org.rocksdb.FlushOptions;
import org.rocksdb.IndexType;
import org.rocksdb.Options;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.SstFileReader;
import org.rocksdb.Status;
import org.rocksdb.WriteBatchWithIndex;
import org.rocksdb.WriteOptions;
import org.slf4j.LoggerFactory;

/**
 * Keys and values in RocksDB, for a state machine. Read and write in {@code apply}; read in
 * queries, or with {@link #scan} if the read is long.
 *
 * <p>There is no write-ahead log, because the node has one. A crash loses the latest slots together
 * with their marks, and the node applies them again. With several column families that holds only
 * because the store sets {@code atomic_flush} and flushes all of them together: a manual flush
 * covers only the families that it is given. So name each family to the constructor.
 *
 * <p>Methods are synchronized because a call into a closed RocksDB crashes the JVM.
 *
 * <p>When the disk is full, the store keeps up to 64 MiB of writes in memory. When that memory is
 * used up, it stops the node.
 *
 * <p>To copy this class into your project, depend on {@code paxos-log}, {@code
 * org.rocksdb:rocksdbjni} and JSpecify.
 */
public final class RocksStore implements DiskState, Closeable {
  static {
    RocksDB.loadLibrary();
  }

  /** The column family that always exists, and has the mark. */
  public static final String DEFAULT_FAMILY = "default";

  /** The key of the mark. No text in UTF-8 has this byte. */
  private static final byte[] MARK = {(byte) 0xFF};

  private static final String DATABASE = "rocksdb";
  private static final String LOCK = "store.lock";

  /** The file that names the manifest. Without it, a directory is no database. */
  private static final String CURRENT = "CURRENT";

  private static final int BLOB_MAGIC = 0x248F37;
  private static final int BLOB_HEADER_BYTES = 30;

  /** The size of the header of each value in a blob file, and of the file's footer. */
  private static final int BLOB_FRAME_BYTES = 32;

  /** How much the store keeps in memory while its disk is full, before it stops the node. */
  private static final long MAX_HELD_BYTES = 64 << 20;

  private static final int MAX_SCAN_ATTEMPTS = 3;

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

  /** With a prefix extractor, a range would otherwise miss the keys with another prefix. */
  private final ReadOptions scanning = new ReadOptions().setTotalOrderSeek(true);

  private final WriteOptions writing = new WriteOptions().setDisableWAL(true);
  private final FlushOptions flushing = new FlushOptions().setAllowWriteStall(true);

  /** The writes of the current slot. The index lets its later commands read them. */
  private final WriteBatchWithIndex batch = new WriteBatchWithIndex(true);

  /** Keeps the database open during a flush, without blocking commands. Taken before this. */
  private final Object flushLock = new Object();

  private final DBOptions databaseOptions;
  private final ColumnFamilyOptions familyOptions;
  private final List<String> wantedFamilies;

  /** All families of the open database, also those that only an earlier release has named. */
  private final Map<String, ColumnFamilyHandle> families = new LinkedHashMap<>();

  /** The scans that have an iterator, which must be closed before the database. */
  private final Set<Scan> scans = new HashSet<>();

  /** The tables that {@link #flush} has checked, or that it need not. */
  private volatile Set<String> knownTables = Set.of();

  /** The tables and blob files that the database had when it was opened. */
  private Set<String> inherited = Set.of();

  private volatile @Nullable IOException damage;
  private @Nullable DirectoryLock lock;
  private @Nullable RocksDB db;
  private boolean isReadOnly;
  private boolean hasEndedSlot;
  private boolean isClosed;

  /** Whether the batch has slots that have ended, because RocksDB has refused them. */
  private boolean isBehind;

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
    this(directory, List.of(), tuning);
  }

  /** Creates a store with further column families, which all get the same options. */
  public RocksStore(Path directory, List<String> families, Consumer<Options> tuning) {
    tuning.accept(options);
    this.databaseOptions =
        new DBOptions(options).setAtomicFlush(true).setCreateMissingColumnFamilies(true);
    this.familyOptions = new ColumnFamilyOptions(options);
    this.wantedFamilies = List.copyOf(families);
    this.home = directory;
    this.database = directory.resolve(DATABASE);
  }

  /** Returns the value of a key, including what the current slot has written. */
  public Optional<byte[]> get(String key) {
    return get(DEFAULT_FAMILY, key);
  }

  /** Returns the value of a key in a column family. */
  public synchronized Optional<byte[]> get(String family, String key) {
    try {
      return Optional.ofNullable(
          batch.getFromBatchAndDB(db(), family(family), reading, key.getBytes(UTF_8)));
    } catch (RocksDBException e) {
      throw new UncheckedIOException(failure("read", e));
    }
  }

  /**
   * Reads a range of keys on the calling thread, while the node goes on applying commands. The read
   * is linearizable, and sees the state between two slots. Never call it in {@code apply}, a query
   * or a callback of the node.
   *
   * <p>A restore does not wait for the reader. Its stream throws instead, and the reader is called
   * again with the new state, so it must have no side effects and must let exceptions pass. While
   * it runs, the files that it may need keep their space on the disk.
   *
   * <p>The query of the node only opens an iterator, which is a snapshot of the database. This
   * method closes it, because a query can run twice, or after its read has timed out.
   *
   * @param node the node that has this store
   * @param from the first key; keys are ordered by their bytes in UTF-8
   * @param to the key before which the range ends
   * @param reader computes the result from the entries, which it can read only until it returns
   * @throws java.util.concurrent.CompletionException if {@link PaxosNode#read} fails, or the disk
   *     is too full for the latest writes
   * @throws IllegalStateException if restores have interrupted the reader three times
   */
  public <T> T scan(
      PaxosNode<?, ?> node,
      String family,
      String from,
      String to,
      Function<Stream<Map.Entry<String, byte[]>>, T> reader) {
    for (int attempt = 1; ; attempt++) {
      try (Scan scan = new Scan(from, to)) {
        RocksIterator state = node.read(Consistency.LINEARIZABLE, () -> pin(scan, family)).join();
        return reader.apply(scan.entries(state));
      } catch (ScanEnded e) {
        if (attempt == MAX_SCAN_ATTEMPTS) {
          throw e;
        }
      }
    }
  }

  /** The query of a scan. A new iterator is a snapshot of the database, and reads nothing yet. */
  private synchronized RocksIterator pin(Scan scan, String family) {
    RocksDB open = db();
    try {
      if (batch.count() > 0 && !(isBehind && writeBatch())) { // an iterator would miss the batch
        throw new UncheckedIOException(lackOfRoom());
      }
    } catch (RocksDBException e) {
      throw new UncheckedIOException(failure("write", e));
    }
    if (scan.isOver) { // its read has timed out, and nobody would close the iterator
      throw new ScanEnded();
    }
    RocksIterator iterator = open.newIterator(family(family), scanning);
    scan.add(iterator);
    scans.add(scan);
    return iterator;
  }

  /** Owns an iterator for each run of its query. Its lock is taken after that of the store. */
  private final class Scan implements AutoCloseable {
    private final byte[] from;
    private final byte[] to;
    private final List<RocksIterator> iterators = new ArrayList<>();
    private boolean isOver; // guarded by the store

    Scan(String from, String to) {
      this.from = from.getBytes(UTF_8);
      this.to = to.getBytes(UTF_8);
    }

    synchronized void add(RocksIterator iterator) {
      iterators.add(iterator);
    }

    Stream<Map.Entry<String, byte[]>> entries(RocksIterator iterator) {
      return Stream.iterate(step(iterator, true), Optional::isPresent, _ -> step(iterator, false))
          .map(Optional::orElseThrow);
    }

    /** Holds the lock for one entry only, so that a restore never waits for the reader. */
    private synchronized Optional<Map.Entry<String, byte[]>> step(
        RocksIterator iterator, boolean isFirst) {
      if (!iterator.isOwningHandle()) {
        throw new ScanEnded();
      } else if (isFirst) {
        iterator.seek(from);
      } else {
        iterator.next();
      }
      try {
        iterator.status(); // an error must not pass for the end of the range
      } catch (RocksDBException e) {
        throw new UncheckedIOException(failure("read", e));
      }
      return Optional.ofNullable(iterator.isValid() ? iterator.key() : null)
          .filter(key -> Arrays.compareUnsigned(key, to) < 0)
          .map(key -> Map.entry(textOf(key), iterator.value()));
    }

    private static String textOf(byte[] key) {
      try {
        return UTF_8.newDecoder().decode(ByteBuffer.wrap(key)).toString();
      } catch (CharacterCodingException e) {
        throw new UncheckedIOException(
            "the key "
                + HexFormat.of().formatHex(key)
                + " is not UTF-8; let your copy of this class return bytes",
            e);
      }
    }

    synchronized void release() {
      iterators.forEach(RocksIterator::close);
    }

    @Override
    public void close() {
      synchronized (RocksStore.this) {
        isOver = true;
        scans.remove(this);
        release();
      }
    }
  }

  private static final class ScanEnded extends IllegalStateException {
    private static final long serialVersionUID = 1;

    ScanEnded() {
      super("the scan has ended, or its store was restored or closed; start another scan");
    }
  }

  /** Sets the value of a key. */
  public void put(String key, byte[] value) {
    put(DEFAULT_FAMILY, key, value);
  }

  /** Sets the value of a key in a column family. */
  public synchronized void put(String family, String key, byte[] value) {
    try {
      batch.put(family(family), key.getBytes(UTF_8), value);
    } catch (RocksDBException e) {
      throw new UncheckedIOException(failure("write", e));
    }
  }

  /** Removes a key. */
  public void delete(String key) {
    delete(DEFAULT_FAMILY, key);
  }

  /** Removes a key from a column family. */
  public synchronized void delete(String family, String key) {
    try {
      batch.delete(family(family), key.getBytes(UTF_8));
    } catch (RocksDBException e) {
      throw new UncheckedIOException(failure("write", e));
    }
  }

  @Override
  public Optional<Path> ownDirectory() {
    return Optional.of(database);
  }

  @Override
  public synchronized Optional<byte[]> open() throws IOException {
    lockDirectory();
    if (!Files.exists(database.resolve(CURRENT))) {
      return Optional.empty();
    }
    restrictToOwner();
    try {
      return Optional.ofNullable(openDatabase(false).get(MARK));
    } catch (RocksDBException e) {
      LoggerFactory.getLogger(RocksStore.class)
          .warn("the store in {} is damaged, and will be restored: {}", home, e.getMessage());
      return Optional.empty();
    }
  }

  @Override
  public synchronized void endSlot(long slot, byte[] mark) throws IOException {
    try {
      batch.put(family(DEFAULT_FAMILY), MARK, mark);
      hasEndedSlot = true;
      if (isReadOnly) {
        openDatabase(false);
      }
      if ((isReadOnly || !writeBatch()) && batch.getWriteBatch().getDataSize() > MAX_HELD_BYTES) {
        throw lackOfRoom();
      }
    } catch (RocksDBException e) {
      throw failure("write", e);
    }
  }

  /** Returns false on a full disk. The batch then keeps its slots until RocksDB has found room. */
  private boolean writeBatch() throws RocksDBException {
    try {
      db().write(writing, batch);
      batch.clear();
      isBehind = false;
    } catch (RocksDBException e) {
      if (!isFullDisk(e)) {
        throw e;
      }
      isBehind = true;
    }
    return !isBehind;
  }

  private static boolean isFullDisk(RocksDBException e) {
    Status status = e.getStatus();
    return status != null && status.getSubCode() == Status.SubCode.NoSpace;
  }

  private IOException lackOfRoom() {
    return new IOException("the store in " + home + " cannot write; free room on its disk");
  }

  /** Also checks the new tables, so that {@link #linkInto} hands out none that is damaged. */
  @Override
  public void flush() throws IOException {
    synchronized (flushLock) {
      RocksDB open;
      List<ColumnFamilyHandle> all;
      synchronized (this) {
        open = writable();
        all = List.copyOf(families.values());
      }
      try {
        open.flush(flushing, all);
        open.disableFileDeletions();
        try {
          checkNewTables(tablesOf(open));
        } finally {
          open.enableFileDeletions();
        }
      } catch (RocksDBException e) {
        throw failure("flush", e);
      }
    }
  }

  private void checkNewTables(Set<String> tables) {
    Set<String> added = new TreeSet<>(tables);
    added.removeAll(knownTables);
    try {
      verify(database, added);
      knownTables = tables;
      damage = null;
    } catch (IOException e) {
      damage = e;
    }
  }

  private static Set<String> tablesOf(RocksDB open) throws RocksDBException {
    return open.getLiveFiles(false).files.stream()
        .map(path -> path.substring(1))
        .filter(RocksStore::isImmutable)
        .collect(Collectors.toSet());
  }

  /** Compares each block of the tables, and each value of the blob files, with its checksum. */
  @Override
  public void verify(Path directory, Set<String> names) throws IOException {
    for (String name : names) {
      if (name.endsWith(".sst")) {
        verifyTable(directory.resolve(name));
      } else if (name.endsWith(".blob")) {
        verifyBlobs(directory.resolve(name));
      }
    }
  }

  /** Reads the format of RocksDB's blob_log_format.h, because its Java API has no such check. */
  private void verifyBlobs(Path file) throws IOException {
    try (InputStream in = new BufferedInputStream(Files.newInputStream(file), 1 << 16)) {
      long left = Files.size(file) - BLOB_HEADER_BYTES - BLOB_FRAME_BYTES;
      boolean isIntact = left >= 0 && isBlobHeader(read(in, BLOB_HEADER_BYTES), file);
      while (isIntact && left > 0) {
        ByteBuffer record = read(in, BLOB_FRAME_BYTES);
        long bytes = record.getLong(0) + record.getLong(8); // of the key and the value
        left -= BLOB_FRAME_BYTES + bytes;
        isIntact =
            hasChecksum(record, 24)
                && bytes >= 0
                && left >= 0
                && record.getInt(28) == checksum(in.readNBytes(Math.toIntExact(bytes)));
      }
      if (!isIntact || !hasChecksum(read(in, BLOB_FRAME_BYTES), 28)) { // the footer
        throw new IOException(
            file.getFileName() + " of the store in " + home + " does not match its checksums");
      }
    }
  }

  /** The header has no checksum. Files from before the opening may have any compression. */
  private synchronized boolean isBlobHeader(ByteBuffer header, Path file) {
    db();
    return header.getInt(0) == BLOB_MAGIC
        && header.getInt(4) == 1 // the version
        && families.values().stream().anyMatch(it -> it.getID() == header.getInt(8))
        && header.get(12) == 0 // nothing expires
        && (header.get(13) == options.blobCompressionType().getValue()
            || inherited.contains(file.getFileName().toString()))
        && (header.getLong(14) | header.getLong(22)) == 0;
  }

  private static ByteBuffer read(InputStream in, int bytes) throws IOException {
    return ByteBuffer.wrap(in.readNBytes(bytes)).order(ByteOrder.LITTLE_ENDIAN);
  }

  private static boolean hasChecksum(ByteBuffer frame, int at) {
    byte[] before = new byte[at];
    frame.get(0, before);
    return frame.getInt(at) == checksum(before);
  }

  /** Returns a CRC in the masked form that RocksDB stores. */
  private static int checksum(byte[] bytes) {
    CRC32C crc = new CRC32C();
    crc.update(bytes);
    return Integer.rotateRight((int) crc.getValue(), 15) + 0xA282EAD8;
  }

  private void verifyTable(Path table) throws IOException {
    synchronized (flushLock) {
      requireNotClosed();
      try (SstFileReader reader = new SstFileReader(options)) {
        reader.open(table.toString());
        reader.verifyChecksum();
      } catch (RocksDBException e) {
        throw failure("verify " + table.getFileName() + " of", e);
      }
    }
  }

  /** Does what RocksDB's {@code Checkpoint} does, without its syncs: commands are waiting. */
  @Override
  public synchronized void linkInto(Path directory) throws IOException {
    RocksDB open = writable();
    if (!hasEndedSlot && batch.count() > 0) { // the snapshot would lack every command
      throw new IOException(
          "the store in " + home + " gets no endSlot(); have its wrapper pass on all methods");
    }
    IOException found = damage;
    if (found != null) {
      throw new IOException(
          found.getMessage() + ". Stop the node, move the store's files away, and restart it",
          found);
    }
    try {
      if (isBehind && !writeBatch()) {
        throw lackOfRoom();
      }
      open.flush(flushing, List.copyOf(families.values())); // only what was written since flush()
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
    restrictToOwner();
    Files.deleteIfExists(database.resolve(CURRENT));
    syncNames();
    for (Path file : filesIn(database)) {
      Files.delete(file);
    }
    List<Path> files = filesIn(directory);
    for (Path file : files) {
      String name = file.getFileName().toString();
      if (isImmutable(name)) {
        DiskState.linkOrCopy(file, database.resolve(name));
      } else if (!name.equals(CURRENT)) {
        copyDurably(file, database.resolve(name));
      }
    }
    if (!files.isEmpty()) {
      syncNames();
      copyDurably(directory.resolve(CURRENT), database.resolve(CURRENT));
    }
    try {
      openDatabase(files.isEmpty());
      damage = null;
    } catch (RocksDBException e) {
      throw failure("restore", e);
    }
  }

  private static void copyDurably(Path from, Path to) throws IOException {
    Files.write(to, Files.readAllBytes(from), CREATE_NEW, WRITE, SYNC);
  }

  private void syncNames() throws IOException {
    if (!System.getProperty("os.name", "").startsWith("Windows")) { // which opens no directory
      try (FileChannel channel = FileChannel.open(database)) {
        channel.force(true);
      }
    }
  }

  /** Opens all families. On a full disk, opens them for reading, so that the node can start. */
  private RocksDB openDatabase(boolean isNew) throws RocksDBException {
    String path = database.toString();
    Set<String> names = new LinkedHashSet<>(List.of(DEFAULT_FAMILY));
    if (!isNew) {
      RocksDB.listColumnFamilies(options, path).forEach(it -> names.add(new String(it, UTF_8)));
    }
    boolean hasAll = !names.addAll(wantedFamilies);
    List<ColumnFamilyDescriptor> descriptors =
        names.stream()
            .map(name -> new ColumnFamilyDescriptor(name.getBytes(UTF_8), familyOptions))
            .toList();
    List<ColumnFamilyHandle> handles = new ArrayList<>();
    RocksDB opened;
    boolean isFull = false;
    try {
      opened = RocksDB.open(databaseOptions.setCreateIfMissing(isNew), path, descriptors, handles);
    } catch (RocksDBException e) {
      isFull = isFullDisk(e);
      if (!isFull || isNew || !hasAll) {
        throw e;
      } else if (db != null) {
        return db;
      }
      opened = RocksDB.openReadOnly(databaseOptions, path, descriptors, handles);
    }
    closeDatabase();
    db = opened;
    isReadOnly = isFull;
    names.forEach(name -> families.put(name, handles.get(families.size())));
    inherited = tablesOf(opened);
    knownTables = inherited; // left to verify(), which knows the ones that are new
    return opened;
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
        scanning.close();
        familyOptions.close();
        databaseOptions.close();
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

  /** RocksDB lets all users read its files, so their directory must keep them out. */
  private void restrictToOwner() {
    try {
      Files.setPosixFilePermissions(database, PosixFilePermissions.fromString("rwx------"));
    } catch (IOException | UnsupportedOperationException e) {
      // The directory is another user's, or its file system has no modes.
    }
  }

  private void refuseForeignFiles() throws IOException {
    List<String> own = Files.exists(home.resolve(LOCK)) ? List.of(LOCK, DATABASE) : List.of();
    for (Path entry : filesIn(home).stream().sorted().toList()) {
      String name = entry.getFileName().toString();
      boolean isSetAside = name.startsWith("." + DATABASE + ".retired"); // A host does that.
      if (!own.contains(name) && !isSetAside && !name.equals("lost+found")) {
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
      scans.forEach(Scan::release);
      db.close(); // and the handles of its families
      db = null;
      families.clear();
      isReadOnly = false;
      isBehind = false;
    }
  }

  synchronized RocksDB db() {
    requireNotClosed();
    if (db == null) {
      throw new IllegalStateException(
          "the store in " + home + " is not open; pass it to diskState(…) of the node's builder");
    }
    return db;
  }

  private RocksDB writable() throws IOException {
    if (isReadOnly) {
      throw lackOfRoom();
    }
    return db();
  }

  private ColumnFamilyHandle family(String name) {
    db();
    ColumnFamilyHandle handle = families.get(name);
    if (handle == null) {
      throw new IllegalArgumentException(
          "the store has no column family " + name + "; name it to the constructor");
    }
    return handle;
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

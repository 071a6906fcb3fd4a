package io.github.multipaxos.table.store;

import io.github.multipaxos.table.format.KeyRange;
import io.github.multipaxos.table.format.Keys;
import io.github.multipaxos.table.format.RowFormat;
import io.github.multipaxos.table.format.RowHash;
import io.github.multipaxos.table.format.StoredRows;
import io.github.multipaxos.table.heap.HeapTree;
import io.github.multipaxos.table.tree.KeyCodec;
import io.github.multipaxos.table.tree.Tree;
import io.github.multipaxos.table.tree.TreeStore;
import io.github.multipaxos.wrapper.ComponentSums;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The rows of a table, a cell or some deadlines, with the sum of their hashes. Only a {@link Slot}
 * changes its own instance. Every other instance is a version, and its own read-only place.
 */
final class Rows implements StoredRows, Place {

  /**
   * About what a row takes besides its key and its bytes: its share of a node, and the head of an
   * array.
   */
  private static final int ROW_BYTES = 40;

  private static final long SEED_OF_KEYS = RowHash.seed(KeyRows.USED);
  private static final long SEED_OF_EXPIRING = RowHash.seed(KeyRows.EXPIRING);
  private static final long SEED_OF_OUTCOMES = RowHash.seed(KeyRows.OUTCOMES);

  /**
   * The rows that the present restore replaces. Many stores share one schema, so the codec knows
   * neither where a store keeps its trees nor which indexes it has.
   */
  static final ThreadLocal<List<Rows>> REPLACED = ThreadLocal.withInitial(List::of);

  /** Stores the keys of a table as a snapshot does. */
  record StoredKeys(RowFormat format) implements KeyCodec {
    @Override
    public byte[] encode(Object key) {
      return format.encodeKey(key);
    }

    @Override
    public Object decode(byte[] stored, byte[] sortBytes) {
      return format.decodeKey(stored);
    }

    @Override
    public boolean isDerived() {
      return false;
    }
  }

  private final RowFormat format;
  private final long seed;
  private final Access access;
  private final CountedTree byKey;
  private final @Nullable TimerOrder timers;
  private final List<IndexRows> indexes;

  /** The keys that each declared migration of the table has yet to reach, by its version. */
  private Map<Integer, PendingKeys> pending = Map.of();

  private Rows(
      RowFormat format,
      long seed,
      Access access,
      CountedTree byKey,
      @Nullable TimerOrder timers,
      List<IndexRows> indexes) {
    this.format = format;
    this.seed = seed;
    this.access = access;
    this.byKey = byKey;
    this.timers = timers;
    this.indexes = indexes;
  }

  /** Returns no rows, in the heap. */
  static Rows empty(RowFormat format) {
    return empty(format, List.of(), null, new Access());
  }

  /** Returns no rows with some indexes, on a disk or for null in the heap. */
  static Rows empty(
      RowFormat format, List<IndexFunction> indexes, @Nullable TreeStore disk, Access access) {
    return new Rows(
        format,
        RowHash.seed(format.name()),
        access,
        CountedTree.in(disk, format.keys(), new StoredKeys(format)),
        format.kind() == RowFormat.Kind.DEADLINES ? TimerOrder.emptyFor(format, disk) : null,
        indexes.stream().map(it -> IndexRows.emptyFor(format, it, disk)).toList());
  }

  /** Returns the rows behind a table, a cell or some deadlines that the library has created. */
  static Rows of(Object component) {
    return ((Component) component).place().rows();
  }

  @Override
  @SuppressWarnings("ReferenceEquality") // each component has one format
  public Loading loader() {
    return REPLACED.get().stream().filter(it -> it.format == format).findAny().orElse(this)
    .new Loading();
  }

  /** Fills all trees in one pass, so that the bytes read show how far a restore is. */
  final class Loading implements Loader {
    private final CountedTree.Filler rows = byKey.new Filler();
    private final TimerOrder.@Nullable Timing times = timers == null ? null : timers.new Timing();
    private final List<IndexRows.Indexing> entries =
        indexes.stream().map(it -> it.new Indexing()).toList();
    private long encodedBytes;
    private long padding;
    private long keySum;
    private @Nullable ComponentSums sums =
        Optional.ofNullable(components()).map(ComponentSums::cleared).orElse(null);

    @Override
    public void add(Object given, byte[] value) {
      Object key = keys().checked(given);
      byte[] keyBytes = format.encodeNewKey(key);
      encodedBytes += keyBytes.length + value.length;
      padding += paddingOf(keyBytes.length, value);
      long ofKey = RowHash.add(seed, keyBytes);
      keySum += ofKey;
      sums = sums == null ? null : sums.after(ofKey, null, format.hashed(value));
      long hash = hashOf(ofKey, value);
      rows.add(key, value, ROW_BYTES + keys().heapBytes(key) + value.length, hash);
      if (times != null) {
        times.add(key, (Long) format.decodeValue(value));
      }
      for (int i = 0; i < entries.size(); i++) {
        entries.get(i).add(key, value, Rows.this);
      }
    }

    @Override
    public Rows build(Function<Object, RuntimeException> twice) {
      CountedTree loaded = rows.finish(twice);
      loaded.addEncoded(encodedBytes);
      loaded.addPadding(padding);
      loaded.addKey(keySum);
      loaded.setComponents(sums);
      return new Rows(
          format,
          seed,
          access,
          loaded,
          times == null ? null : times.finish(),
          entries.stream().map(IndexRows.Indexing::finish).toList());
    }
  }

  @Override
  public Rows rows() {
    return this;
  }

  @Override
  public RowFormat format() {
    return format;
  }

  @Override
  public Keys keys() {
    return byKey.keys();
  }

  /** Returns independent rows with the same content, in constant time. */
  Rows fork() {
    TimerOrder times = timers == null ? null : new TimerOrder(timers.entries().fork(KeyRange.ALL));
    List<IndexRows> forks = new ArrayList<>(indexes.size());
    for (IndexRows index : indexes) {
      forks.add(index.fork());
    }
    return new Rows(format, seed, access, byKey.fork(KeyRange.ALL), times, forks).with(pending);
  }

  /** Sets the pending keys of the migrations, and returns these rows. */
  Rows with(Map<Integer, PendingKeys> pending) {
    this.pending = pending;
    return this;
  }

  Map<Integer, PendingKeys> pending() {
    return pending;
  }

  /** Returns a version of which only a range can be read, and which keeps no other rows. */
  Rows fork(KeyRange range) {
    return showing(byKey.fork(range)).with(pending);
  }

  /** Returns another tree with values of this table, as rows that are only read. */
  Rows showing(CountedTree other) {
    return new Rows(format, seed, access, other, null, List.of());
  }

  /** Returns a version of a range that never ends, unless its rows take more than so many bytes. */
  Rows copyToHeap(KeyRange range, long maxBytes) {
    CountedTree.Filler copy = new CountedTree(keys(), new HeapTree(keys())).new Filler();
    long bytes = 0;
    for (Tree.Cursor row = tree().scan(range, false); row.advance(); ) {
      bytes += ROW_BYTES + keys().heapBytes(row.key()) + row.value().length;
      if (bytes > maxBytes) {
        return fork(range);
      }
      copy.add(row.key(), row.value(), 0, 0);
    }
    return showing(copy.finish(key -> new IllegalStateException("a key has one row")))
        .with(pending);
  }

  List<IndexRows> indexes() {
    return indexes;
  }

  @Override
  public Object asComponent() {
    return Component.at(this, format.kind());
  }

  @Override
  public Object asTable() {
    return Component.at(this, RowFormat.Kind.TABLE);
  }

  @Override
  public int size() {
    return byKey.size();
  }

  /** The digest follows the changes, so only this notices a row that a disk has lost (rule ST8). */
  @Override
  public void forEach(BiConsumer<byte[], byte[]> each) {
    boolean verifies = tree().isOnDisk();
    long sum = 0;
    for (Tree.Cursor row = tree().scan(KeyRange.ALL, false); row.advance(); ) {
      byte[] stored = row.storedKey();
      byte[] key = stored == null ? format.encodeKey(row.key()) : stored;
      sum += verifies ? hashOf(RowHash.add(seed, key), row.value()) : 0;
      each.accept(key, row.value());
    }
    if (verifies && sum != hash()) {
      throw access.fail(
          "the rows of "
              + format.name()
              + " on disk are not those that were put; check the disk and the memory",
          null);
    }
    access.checkIntact();
  }

  Tree tree() {
    return byKey.tree();
  }

  /** Returns the tree of the rows, and all that are derived from it. */
  List<CountedTree> trees() {
    List<CountedTree> all = new ArrayList<>();
    all.add(byKey);
    if (timers != null) {
      all.add(timers.entries());
    }
    for (IndexRows index : indexes) {
      all.add(index.entries());
      all.add(index.unindexed());
    }
    return all;
  }

  /** Returns null if there is no row. */
  @Nullable Object firstKey() {
    return byKey.firstKey();
  }

  long hash() {
    return byKey.sum();
  }

  /** Returns the sum of the hashes of the keys alone (rule RL4). */
  long keySum() {
    return byKey.keySum();
  }

  /** Returns null unless {@link #keepSums} was called. */
  @Nullable ComponentSums components() {
    return byKey.components();
  }

  /** Adds the present rows to the sums of no rows, and all later changes too (rule RL4). */
  void keepSums(ComponentSums none) {
    ComponentSums sums = none;
    if (size() > 0) {
      for (Tree.Cursor row = tree().scan(KeyRange.ALL, false); row.advance(); ) {
        sums =
            sums.after(
                RowHash.add(seed, format.encodeKey(row.key())), null, format.hashed(row.value()));
      }
    }
    byKey.setComponents(sums);
  }

  /** Returns the estimated size, without that of the indexes. */
  long heapBytes() {
    return byKey.heapBytes() + (timers == null ? 0 : timers.entries().heapBytes());
  }

  long padding() {
    return byKey.padding();
  }

  private long paddingOf(long keyBytes, byte @Nullable [] value) {
    return value == null
        ? 0
        : access.padding.applyAsLong(keyBytes) + access.padding.applyAsLong(value.length);
  }

  /** Returns the sum of {@link CountedTree#movedBytes} over all {@link #trees}. */
  long movedBytes() {
    long sum = byKey.movedBytes() + (timers == null ? 0 : timers.entries().movedBytes());
    for (int i = 0; i < indexes.size(); i++) {
      sum += indexes.get(i).entries().movedBytes() + indexes.get(i).unindexed().movedBytes();
    }
    return sum;
  }

  /** Returns the size of the rows in a snapshot. */
  long snapshotBytes() {
    return byKey.encodedBytes();
  }

  Tree.Position find(Object key) {
    return tree().find(keys().checked(key));
  }

  @Override
  public byte @Nullable [] bytesOf(Object key) {
    return find(key).found();
  }

  /** Gives another value to the key that was just found, or removes its row for null. */
  void set(Tree.Position at, byte @Nullable [] value, Journal journal) {
    Object key = at.key();
    byte[] old = at.found();
    boolean isUpdate = old != null && value != null;
    long ofKey = at.keyHash();
    long keyBytes = 0;
    if (ofKey == 0 || !isUpdate) {
      byte[] encoded = old == null ? format.encodeNewKey(key) : format.encodeKey(key);
      keyBytes = encoded.length;
      ofKey = RowHash.add(seed, encoded);
      if (isUpdate) {
        at.keepKeyHash(ofKey);
      } else if (old == null
          && !tree().isOnDisk()
          && (keys().isNatural() || !access.isInEarlierCall())) {
        // A restore gives each row its own key, so a shared one would hide what that needs (rule
        // BD5). Below level 15, a record may have a field that its bytes lack.
        key = keys().checked(format.decodeKey(encoded));
        at.replaceKey(key);
      }
    }
    long overhead = isUpdate ? 0 : ROW_BYTES + keys().heapBytes(key);
    byKey.set(at, value, journal);
    byKey.addEncoded(
        (value == null ? 0 : keyBytes + value.length) - (old == null ? 0 : keyBytes + old.length));
    byKey.addPadding(paddingOf(keyBytes, value) - paddingOf(keyBytes, old));
    byKey.addKey((value == null ? 0 : ofKey) - (old == null ? 0 : ofKey));
    ComponentSums sums = byKey.components();
    if (sums != null) {
      byKey.setComponents(
          sums.after(
              ofKey,
              old == null ? null : format.hashed(old),
              value == null ? null : format.hashed(value)));
    }
    if (old != null) {
      byKey.add(-overhead - old.length, -hashOf(ofKey, old));
      if (timers != null) {
        timers.remove(key, (Long) format.decodeValue(old), journal);
      }
    }
    if (value != null) {
      byKey.add(overhead + value.length, hashOf(ofKey, value));
      if (timers != null) {
        timers.add(key, (Long) format.decodeValue(value), journal);
      }
    }
  }

  /**
   * Only the deadline and the command of an idempotency key count in the digest (rule SV7). Its
   * pages change with every key, and need a hash only on disk (rule ST8).
   */
  private long hashOf(long ofKey, byte[] value) {
    if (seed == SEED_OF_KEYS) {
      return RowHash.add(ofKey, Arrays.copyOf(value, value.length - KeyRows.PLACE_BYTES));
    }
    boolean isPage = seed == SEED_OF_EXPIRING || seed == SEED_OF_OUTCOMES;
    return isPage && !tree().isOnDisk() ? 0 : RowHash.add(ofKey, format.hashed(value));
  }

  /** Returns the timer that fires first, or null if there is none or all are parked. */
  TimerOrder.@Nullable Due firstDue() {
    return timers == null ? null : timers.first();
  }

  int parkedCount() {
    return timers == null ? 0 : (int) timers.entries().sum();
  }

  List<Object> parkedKeys() {
    return timers == null ? List.of() : timers.parkedKeys();
  }
}

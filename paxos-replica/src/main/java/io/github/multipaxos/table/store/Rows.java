package io.github.multipaxos.table.store;

import io.github.multipaxos.Timers;
import io.github.multipaxos.table.format.Keys;
import io.github.multipaxos.table.format.RowFormat;
import io.github.multipaxos.table.format.RowHash;
import io.github.multipaxos.table.format.StoredRows;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;

/** One version of a table, a cell or some deadlines, with the sum of its hashes. Immutable. */
public final class Rows implements StoredRows {

  /** About what a row takes besides its bytes: a node, the head of an array, and a key object. */
  private static final int ROW_BYTES = 96;

  /** What a timer takes in addition: another node, and its {@link Due}. */
  private static final int TIMER_BYTES = 64;

  /** A timer in the order in which the timers of one component fire. */
  record Due(long atMillis, Object key) {}

  private final RowFormat format;
  private final long seed;
  private final TreePMap<Object, byte[]> tree;
  private final @Nullable TreePSet<Due> byTime;
  private final long hash;
  private final long heapBytes;

  private Rows(
      RowFormat format,
      long seed,
      TreePMap<Object, byte[]> tree,
      @Nullable TreePSet<Due> byTime,
      long hash,
      long heapBytes) {
    this.format = format;
    this.seed = seed;
    this.tree = tree;
    this.byTime = byTime;
    this.hash = hash;
    this.heapBytes = heapBytes;
  }

  public static Rows empty(RowFormat format) {
    Comparator<Due> order =
        Comparator.comparingLong(Due::atMillis).thenComparing(Due::key, format.keys());
    TreePSet<Due> byTime = format.kind() == RowFormat.Kind.DEADLINES ? TreePSet.empty(order) : null;
    return new Rows(
        format, RowHash.seed(format.name()), TreePMap.empty(format.keys()), byTime, 0, 0);
  }

  /** Collects the rows of a snapshot, and builds their trees at once. */
  public static final class Builder implements Loader {
    private final Rows empty;
    private final List<Map.Entry<Object, byte[]>> rows = new ArrayList<>();
    private long hash;
    private long heapBytes;

    public Builder(Rows empty) {
      this.empty = empty;
    }

    /** Adds a row. The rows of a RecordMachine come in any order. */
    @Override
    public void add(Object key, byte[] value) {
      byte[] keyBytes = empty.format.encodeNewKey(empty.format.keys().checked(key));
      hash += RowHash.add(RowHash.add(empty.seed, keyBytes), value);
      heapBytes += empty.overhead(keyBytes) + value.length;
      rows.add(Map.entry(key, value));
    }

    /**
     * Returns the version that has the added rows.
     *
     * @param twice returns the exception for a key that two rows have
     */
    @Override
    public Rows build(Function<Object, RuntimeException> twice) {
      Keys keys = empty.format.keys();
      rows.sort(Map.Entry.comparingByKey(keys));
      for (int i = 1; i < rows.size(); i++) {
        if (keys.compare(rows.get(i - 1).getKey(), rows.get(i).getKey()) == 0) {
          throw twice.apply(rows.get(i).getKey());
        }
      }
      TreePMap<Object, byte[]> tree = SortedEntries.toTree(rows, keys);
      TreePSet<Due> byTime = empty.byTime;
      if (byTime != null) {
        List<Map.Entry<Due, Boolean>> timers = new ArrayList<>(rows.size());
        rows.forEach(it -> timers.add(Map.entry(empty.due(it.getKey(), it.getValue()), true)));
        rows.clear();
        timers.sort(Map.Entry.comparingByKey(byTime.comparator()));
        byTime = SortedEntries.toTree(timers, byTime.comparator()).keySet();
      }
      return new Rows(empty.format, empty.seed, tree, byTime, hash, heapBytes);
    }
  }

  /** Returns the rows behind a table, a cell or some deadlines that the library has created. */
  public static Rows of(Object component) {
    return ((Component) component).place().rows();
  }

  /** Returns these rows as a read-only table, cell or deadlines. */
  @Override
  public Object asComponent() {
    return Component.at(() -> this, format.kind());
  }

  /** Returns these rows as a read-only table, whatever their kind. */
  @Override
  public Object asTable() {
    return Component.at(() -> this, RowFormat.Kind.TABLE);
  }

  @Override
  public int size() {
    return tree.size();
  }

  /** Passes each key and the bytes of its value, in the order of the keys. */
  @Override
  public void forEach(BiConsumer<Object, byte[]> row) {
    tree.entrySet().forEach(it -> row.accept(it.getKey(), it.getValue()));
  }

  RowFormat format() {
    return format;
  }

  TreePMap<Object, byte[]> tree() {
    return tree;
  }

  /** Returns a part of these rows, which can be read but has neither a hash nor a size. */
  Rows onlyWith(TreePMap<Object, byte[]> range) {
    return new Rows(format, seed, range, null, 0, 0);
  }

  long hash() {
    return hash;
  }

  /** Returns an estimate for a JVM with compressed pointers. */
  long heapBytes() {
    return heapBytes;
  }

  /** Returns the bytes of a key's value, or null if it has no row. */
  @Override
  public byte @Nullable [] get(Object key) {
    return tree.get(format.keys().checked(key));
  }

  /**
   * Returns the version in which a key has another value.
   *
   * @param old what {@link #get} returns for the key
   * @param value null to remove the row
   */
  public Rows with(Object key, byte @Nullable [] old, byte @Nullable [] value) {
    if (old == null && value == null) {
      return this;
    }
    byte[] keyBytes = old == null ? format.encodeNewKey(key) : format.encodeKey(key);
    long ofKey = RowHash.add(seed, keyBytes);
    int overhead = overhead(keyBytes);
    long nextHash = hash;
    long nextBytes = heapBytes;
    TreePSet<Due> times = byTime;
    if (old != null) {
      nextHash -= RowHash.add(ofKey, old);
      nextBytes -= overhead + old.length;
      times = times == null ? null : times.minus(due(key, old));
    }
    if (value != null) {
      nextHash += RowHash.add(ofKey, value);
      nextBytes += overhead + value.length;
      times = times == null ? null : times.plus(due(key, value));
    }
    TreePMap<Object, byte[]> next = value == null ? tree.minus(key) : tree.plus(key, value);
    return new Rows(format, seed, next, times, nextHash, nextBytes);
  }

  private int overhead(byte[] keyBytes) {
    return ROW_BYTES + (byTime == null ? 0 : TIMER_BYTES) + keyBytes.length;
  }

  private Due due(Object key, byte[] deadline) {
    return new Due((Long) format.decodeValue(deadline), key);
  }

  /** Returns the timer that fires first, or null if there is none or all are parked. */
  @Nullable Due firstDue() {
    Due first = byTime == null || byTime.isEmpty() ? null : byTime.first();
    return first == null || first.atMillis == Timers.NONE ? null : first;
  }

  int parkedCount() {
    return byTime == null ? 0 : parked(byTime).size();
  }

  List<Object> parkedKeys() {
    List<Object> keys = new ArrayList<>();
    Iterator<Due> each = byTime == null ? Collections.emptyIterator() : parked(byTime).iterator();
    each.forEachRemaining(it -> keys.add(it.key));
    return Collections.unmodifiableList(keys);
  }

  private static TreePSet<Due> parked(TreePSet<Due> all) {
    return all.tailSet(new Due(Timers.NONE, Keys.end(/* isAfter= */ false)));
  }

  @Override
  public Loader loader() {
    return new Builder(this);
  }
}

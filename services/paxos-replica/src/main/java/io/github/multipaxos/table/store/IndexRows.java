package io.github.multipaxos.table.store;

import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.NodeWarning;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.table.format.KeyRange;
import io.github.multipaxos.table.format.Keys;
import io.github.multipaxos.table.format.RowFormat;
import io.github.multipaxos.table.format.RowHash;
import io.github.multipaxos.table.heap.HeapTree;
import io.github.multipaxos.table.index.Indexed;
import io.github.multipaxos.table.store.IndexFunction.Failed;
import io.github.multipaxos.table.store.JoinedIndex.Mode;
import io.github.multipaxos.table.tree.Tree;
import io.github.multipaxos.table.tree.TreeStore;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * One index of a table (rules IX1, IX2, IX5, IX7 and IX8). An entry has only the key of its row, so
 * an update that keeps the indexed value leaves the index alone. A {@link JoinedIndex} finds the
 * rows, unless {@link IndexUse} has decided that the entries share their bytes.
 *
 * @param entries has an {@link Indexed} for each row with an indexed value. If the index is ever
 *     unique, its sum counts the rows that have the value of the row before them. Its sum of keys
 *     counts the values with a null component, which calls below level 15 do not see
 * @param unindexed has the rows for which the function throws. Its sum of keys is that of the rows
 *     for which the function has given null, which are in neither tree
 */
record IndexRows(IndexFunction function, CountedTree entries, CountedTree unindexed) {

  /** About what an entry takes besides its indexed value: its share of a node, and its key. */
  private static final int ENTRY_BYTES = 44;

  private static final int FILLED_PER_CALL = 64;

  /** What {@link IndexFunction#valueOf} gives for a row before and after a write. */
  record Move(@Nullable Object from, @Nullable Object to) {}

  /** The exception of an earlier write is not kept. */
  private static final Failed EARLIER = new Failed(new IllegalStateException());

  private static final byte[] NO_VALUE = {};

  static IndexRows emptyFor(RowFormat format, IndexFunction function, @Nullable TreeStore disk) {
    return new IndexRows(
        function,
        CountedTree.in(
            disk, orderOf(function.values(), format.keys()), new JoinedIndex.Entries(format)),
        CountedTree.in(disk, format.keys(), new Rows.StoredKeys(format)));
  }

  /** Returns the order of the entries. */
  static Keys orderOf(Keys values, Keys keys) {
    Keys.Part value = new Keys.Part(it -> ((Indexed<?, ?>) it).value(), values);
    Keys.Part key = new Keys.Part(it -> ((Indexed<?, ?>) it).key(), keys);
    return new Keys(Indexed.class, List.of(value, key));
  }

  /** Builds the same index for restored rows. */
  final class Indexing {
    private final CountedTree.Filler found = entries.new Filler();
    private final CountedTree.Filler failed = unindexed.new Filler();
    private long leftOut;
    private long withNulls;

    void add(Object key, byte[] bytes, Place table) {
      Object value = function.valueOf(bytes, null, table, /* hasPassed= */ false);
      if (value instanceof Failed) {
        failed.add(key, bytes, ENTRY_BYTES, 0);
      } else if (value != null) {
        found.add(new Indexed<>(value, key), inEntry(bytes), bytesOf(value), 0);
        withNulls += hasNull(value) ? 1 : 0;
      } else {
        leftOut += hashOf(key);
      }
    }

    IndexRows finish() {
      Function<Object, RuntimeException> twice =
          key -> new IllegalStateException("a row has one entry");
      IndexRows built = new IndexRows(function, found.finish(twice), failed.finish(twice));
      built.unindexed.addKey(leftOut);
      built.entries.addKey(withNulls);
      if (isEverUnique()) {
        built.countDuplicates();
      }
      return built;
    }
  }

  private void countDuplicates() {
    byte[] previous = null;
    for (Tree.Cursor row = entries.tree().scan(KeyRange.ALL, false); row.advance(); ) {
      Object key = row.key();
      byte[] value =
          key instanceof JoinedIndex.Entry stored
              ? stored.valueBytes()
              : function.values().sortBytes(((Indexed<?, ?>) key).value());
      entries.add(0, Arrays.equals(previous, value) ? 1 : 0);
      previous = value;
    }
  }

  private byte[] inEntry(byte @Nullable [] row) {
    return row != null && function.use.sharesRows() ? row : NO_VALUE;
  }

  /** Returns whether {@link #fill} has work to do. Called between two calls. */
  boolean needsFilling() {
    function.use.review(entries.size());
    return function.use.unfilled != null;
  }

  /** Gives the next entries the bytes of their rows. Called between two calls, with the lock. */
  void fill(Rows table) {
    Tree tree = entries.tree();
    List<Object> next = new ArrayList<>();
    Tree.Cursor cursor = tree.scan(Objects.requireNonNull(function.use.unfilled), false);
    while (next.size() < FILLED_PER_CALL && cursor.advance()) {
      next.add(cursor.key());
    }
    for (Object entry : next) {
      tree.set(tree.find(entry), inEntry(table.tree().find(((Indexed<?, ?>) entry).key()).found()));
    }
    function.use.unfilled =
        next.size() < FILLED_PER_CALL
            ? null
            : entries.keys().only(next.get(FILLED_PER_CALL - 1)).above(false);
  }

  /** Throws unless the index has every row to which its function gives a value (rule IX4). */
  void requireComplete() {
    function.requireReliable();
    Object key = unindexed.firstKey();
    if (key != null) {
      throw function.lacks(key);
    }
  }

  /** Returns the entries with the values of their rows, for reading. */
  CountedTree completeEntries(Rows table) {
    requireComplete();
    return entriesOf(table, Mode.COMPLETE);
  }

  /** Returns the entries that a call below level 15 sees. */
  CountedTree earlierEntries(Rows table) {
    return entriesOf(table, entries.keySum() > 0 ? Mode.WITHOUT_NULLS : Mode.SKIPPING);
  }

  /** Returns the rows that are unindexed for a call below level 15. */
  CountedTree earlierUnindexed(Rows table) {
    if (entries.keySum() == 0) {
      return unindexed;
    }
    CountedTree.Filler all = new CountedTree(table.keys(), new HeapTree(table.keys())).new Filler();
    for (Tree.Cursor row = table.tree().scan(KeyRange.ALL, false); row.advance(); ) {
      Object value =
          unindexed.tree().find(row.key()).found() != null
              ? EARLIER
              : function.valueAgain(row.value(), table.format());
      if (value instanceof Failed || (value != null && hasNull(value))) {
        all.add(row.key(), row.value(), 0, 0);
      }
    }
    return all.finish(key -> new IllegalStateException("a key has one row"));
  }

  private CountedTree entriesOf(Rows table, Mode mode) {
    return entries.showing(joinedWith(table, mode));
  }

  JoinedIndex joinedWith(Rows table, Mode mode) {
    return new JoinedIndex(entries.tree(), table.tree(), table.format(), function, mode);
  }

  IndexRows fork() {
    return new IndexRows(function, entries.fork(KeyRange.ALL), unindexed.fork(KeyRange.ALL));
  }

  long heapBytes() {
    return entries.heapBytes() + unindexed.heapBytes();
  }

  /**
   * Runs the function for a write, and throws if the index forbids that write. Changes nothing.
   * {@code before} and {@code after} are the decoded values, if all indexes can share them.
   */
  Move plan(
      Tree.Position row,
      @Nullable Object before,
      byte @Nullable [] value,
      @Nullable Object after,
      Slot table) {
    byte[] old = row.found();
    Object from = null;
    if (unindexed.size() > 0 && unindexed.tree().find(row.key()).found() != null) {
      from = EARLIER; // Once it is compiled, a function may pass where it has overflowed the stack.
    } else if (old != null) {
      from = function.valueOf(old, before, table, /* hasPassed= */ true);
      if (from == null && entries.size() > 0) {
        function.onChangeWithoutEntry();
      }
    }
    Object to =
        value == null ? null : function.valueOf(value, after, table, /* hasPassed= */ false);
    if (to != null && function.isUniqueNow() && table.isInEarlierCall() && hasNull(to)) {
      function.valuesWithoutNulls().checked(to); // It throws.
    }
    if (to != null && !isSame(from, to) && function.isUniqueNow()) {
      requireUnique(to, table);
    }
    return new Move(from, to);
  }

  private void requireUnique(Object value, Slot table) {
    if (value instanceof Failed failed) {
      throw failed.exception();
    } else if (joinedWith(table.live(), Mode.SKIPPING).scan(rangeOf(value), false).advance()) {
      throw new RefusedException(
              "another row has the same value in " + function + ", which is unique")
          .withCode(ErrorCodes.DUPLICATE);
    } else if (function.isUnreliable() && !table.isInEarlierCall()) {
      function.requireReliable();
    }
  }

  /**
   * An entry stays behind if the function gives null for a row to which it had given a value. A row
   * that is left out can make up for it in the size, but not in the sum of the keys.
   */
  void checkSize(int rows) {
    int leftOut = rows - entries.size() - unindexed.size();
    if (leftOut < 0 || (leftOut == 0 && unindexed.keySum() != 0)) {
      function.onTwoResults();
    }
  }

  private long hashOf(Object key) {
    return RowHash.add(0, unindexed.keys().sortBytes(key));
  }

  /** Follows a write of the table, which has stored a value or has removed the row for null. */
  void apply(Move move, Tree.Position row, byte @Nullable [] value, Journal journal) {
    Object key = row.key();
    boolean wasLeftOut = row.found() != null && move.from == null;
    if (wasLeftOut != (value != null && move.to == null)) {
      unindexed.addKey(wasLeftOut ? -hashOf(key) : hashOf(key), journal);
    }
    boolean stays = isSame(move.from, move.to);
    if (stays && !function.use.sharesRows() && !function.checksThisUpdate()) {
      function.use.onSparedUpdate();
      return;
    } else if (move.from != null) {
      Tree.Position at = find(move.from, key);
      if (at.found() == null) {
        function.onTwoResults();
      } else if (stays) {
        if (function.use.sharesRows()) {
          entries.set(at, value, journal);
        }
        return;
      } else {
        remove(at, move.from, journal);
      }
    }
    if (move.to != null) {
      Tree.Position at = find(move.to, key);
      if (at.found() != null) {
        function.onTwoResults();
        return;
      }
      boolean hasFailed = move.to instanceof Failed;
      boolean isDuplicate = isEverUnique() && !hasFailed && !function.isUniqueNow() && has(move.to);
      treeOf(move.to).set(at, hasFailed ? value : inEntry(value), journal);
      treeOf(move.to).add(bytesOf(move.to), isDuplicate ? 1 : 0);
      treeOf(move.to).addKey(hasNull(move.to) ? 1 : 0);
    }
  }

  private void remove(Tree.Position at, Object value, Journal journal) {
    CountedTree tree = treeOf(value);
    tree.set(at, null, journal);
    tree.add(-bytesOf(value), tree.sum() > 0 && has(value) ? -1 : 0);
    tree.addKey(tree.keySum() > 0 && hasNull(value) ? -1 : 0);
  }

  /** A stale entry on disk has no value to look at, so the count of nulls may stay too high. */
  private boolean hasNull(Object value) {
    return !(value instanceof Failed || value instanceof Keys.Sorted)
        && function.values().hasNull(value);
  }

  /**
   * Examines the first entries of a range, and names those that {@link #removeStale} should get.
   */
  JoinedIndex.Examined examine(Rows table, KeyRange range, int count) {
    return joinedWith(table, Mode.SKIPPING).examine(range, count, entries.keys());
  }

  void removeStale(Indexed<?, ?> entry, Journal journal) {
    remove(entries.tree().find(entry), entry.value(), journal);
  }

  private CountedTree treeOf(Object value) {
    return value instanceof Failed ? unindexed : entries;
  }

  private Tree.Position find(Object value, Object key) {
    return treeOf(value).tree().find(value instanceof Failed ? key : new Indexed<>(value, key));
  }

  private long bytesOf(Object value) {
    if (value instanceof Keys.Sorted) { // The disk has not kept the value, so take the average.
      return entries.heapBytes() / (entries.size() + 1);
    }
    return ENTRY_BYTES + (value instanceof Failed ? 0 : function.values().heapBytes(value));
  }

  private boolean isSame(@Nullable Object one, @Nullable Object other) {
    return one != null
        && other != null
        && !(one instanceof Failed || other instanceof Failed)
        && function.values().compare(one, other) == 0;
  }

  private boolean has(Object value) {
    return entries.tree().scan(rangeOf(value), false).advance();
  }

  private KeyRange rangeOf(Object value) {
    return KeyRange.startingWith(function.values().sortBytes(value));
  }

  private boolean isEverUnique() {
    return function.rule().uniqueness() != null;
  }

  /** Returns whether another index of the same rows has the same entries and totals. */
  boolean isLike(Rows table, IndexRows other, Rows otherTable) {
    return entriesOf(table, Mode.SKIPPING).isLike(other.entriesOf(otherTable, Mode.SKIPPING))
        && unindexed.isLike(other.unindexed);
  }

  /** Reads only totals, so any thread may call it. Outside a call, the newest version counts. */
  void addFindings(List<Finding> all) {
    if (function.isUnreliable()) {
      all.add(new Finding("two results in " + function, function.describeTwoResults(), null));
    }
    if (unindexed.size() > 0) {
      all.add(
          new Finding(
              "unindexed in " + function,
              function
                  + " cannot be read, because its function throws for "
                  + unindexed.size()
                  + " of the rows. unindexed(…) lists them. Correct the rows, or the function from a new command version on (docs/use/replica.md#indexes)",
              function.lastFailure()));
    }
    if (entries.keySum() > 0 && !function.isLossless()) {
      all.add(
          new Finding(
              "nulls in " + function,
              "rows that commands do not find in "
                  + function
                  + ", because their indexed value has a null component: "
                  + entries.keySum()
                  + ". Finalize the upgrade (docs/operate/upgrading.md)",
              null));
    }
    if (function.isNeverUnique()) {
      all.add(
          new Finding(
              "version of " + function,
              function
                  + " is unique in no command version that the state machine has; raise newestCommandVersion()",
              null));
    } else if (entries.sum() > 0 && function.isUniqueNow()) {
      all.add(
          new Finding(
              NodeWarning.OLD_DUPLICATES,
              "duplicates in " + function,
              "rows that repeat the value of another row in "
                  + function
                  + ", from before it was unique: "
                  + entries.sum()
                  + ". by(…) lists equal values next to each other. Change or remove those rows with a command",
              null));
    }
  }
}

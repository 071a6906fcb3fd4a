package io.github.multipaxos.table.store;

import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.table.format.KeyRange;
import io.github.multipaxos.table.format.Keys;
import io.github.multipaxos.table.format.RowFormat;
import io.github.multipaxos.table.index.Indexed;
import io.github.multipaxos.table.store.IndexFunction.Failed;
import io.github.multipaxos.table.tree.Tree;
import io.github.multipaxos.table.tree.TreeStore;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * One index of a table (rules IX1, IX2 and IX5). In the heap, its trees share the bytes of each
 * value with the table, so a lookup needs no second search, and the version of a range keeps no
 * other rows. On disk, a {@link JoinedIndex} finds the values.
 *
 * @param entries has an {@link Indexed} for each row with an indexed value. If the index is ever
 *     unique, its sum counts the rows that have the value of the row before them
 * @param unindexed has the rows for which the function throws
 */
record IndexRows(IndexFunction function, CountedTree entries, CountedTree unindexed) {

  /** About what an entry takes besides its indexed value: its share of a node, and its key. */
  private static final int ENTRY_BYTES = 44;

  /** What {@link IndexFunction#valueOf} gives for a row before and after a write. */
  record Move(@Nullable Object from, @Nullable Object to) {}

  /** The exception of an earlier write is not kept. */
  private static final Failed EARLIER = new Failed(new IllegalStateException());

  private static final byte[] NO_VALUE = {};

  static IndexRows emptyFor(RowFormat format, IndexFunction function, @Nullable TreeStore disk) {
    Keys.Part value = new Keys.Part(it -> ((Indexed<?, ?>) it).value(), function.values());
    Keys.Part key = new Keys.Part(it -> ((Indexed<?, ?>) it).key(), format.keys());
    return new IndexRows(
        function,
        CountedTree.in(
            disk, new Keys(Indexed.class, List.of(value, key)), new JoinedIndex.Entries(format)),
        CountedTree.in(disk, format.keys(), new Rows.StoredKeys(format)));
  }

  /** Builds the same index for restored rows. */
  final class Indexing {
    private final CountedTree.Filler found = entries.new Filler();
    private final CountedTree.Filler failed = unindexed.new Filler();

    void add(Object key, byte[] bytes, Place table) {
      Object value = function.valueOf(bytes, null, table, /* hasPassed= */ false);
      if (value instanceof Failed) {
        failed.add(key, bytes, ENTRY_BYTES, 0);
      } else if (value != null) {
        found.add(new Indexed<>(value, key), isJoined(value) ? NO_VALUE : bytes, bytesOf(value), 0);
      }
    }

    IndexRows finish() {
      Function<Object, RuntimeException> twice =
          key -> new IllegalStateException("a row has one entry");
      IndexRows built = new IndexRows(function, found.finish(twice), failed.finish(twice));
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

  /** Returns whether the entry for an indexed value lacks the bytes of its row. */
  private boolean isJoined(Object value) {
    return entries.tree().isOnDisk() && !(value instanceof Failed);
  }

  /** Returns the entries with the values of their rows, for reading. */
  CountedTree entriesOf(Rows table) {
    return entries.tree().isOnDisk()
        ? entries.showing(new JoinedIndex(entries.tree(), table.tree(), table.format(), function))
        : entries;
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
      Place table) {
    byte[] old = row.found();
    Object from = null;
    if (unindexed.size() > 0 && unindexed.tree().find(row.key()).found() != null) {
      from = EARLIER; // Once it is compiled, a function may pass where it has overflowed the stack.
    } else if (old != null) {
      from = function.valueOf(old, before, table, /* hasPassed= */ true);
    }
    Object to =
        value == null ? null : function.valueOf(value, after, table, /* hasPassed= */ false);
    if (to != null && !isSame(from, to) && function.isUniqueNow()) {
      if (to instanceof Failed failed) {
        throw failed.exception();
      } else if (has(to)) {
        throw new RefusedException(
                "another row has the same value in " + function + ", which is unique")
            .withCode(ErrorCodes.DUPLICATE);
      }
    }
    return new Move(from, to);
  }

  /** An entry stays behind if the function gives null for a row to which it had given a value. */
  void checkSize(int rows) {
    if (entries.size() + unindexed.size() > rows) {
      throw function.notDeterministic();
    }
  }

  /** Follows a write of the table, which has stored a value or has removed the row for null. */
  void apply(Move move, Object key, byte @Nullable [] value, Journal journal) {
    boolean stays = isSame(move.from, move.to);
    if (move.from != null) {
      CountedTree tree = treeOf(move.from);
      Tree.Position at = find(move.from, key);
      if (at.found() == null) {
        throw function.notDeterministic();
      }
      if (!stays) {
        tree.set(at, null, journal);
        tree.add(-bytesOf(move.from), tree.sum() > 0 && has(move.from) ? -1 : 0);
      } else if (!isJoined(move.from)) {
        tree.set(at, value, journal);
      }
    }
    if (move.to != null && !stays) {
      boolean isDuplicate =
          isEverUnique() && !(move.to instanceof Failed) && !function.isUniqueNow() && has(move.to);
      treeOf(move.to).set(find(move.to, key), isJoined(move.to) ? NO_VALUE : value, journal);
      treeOf(move.to).add(bytesOf(move.to), isDuplicate ? 1 : 0);
    }
  }

  private CountedTree treeOf(Object value) {
    return value instanceof Failed ? unindexed : entries;
  }

  private Tree.Position find(Object value, Object key) {
    return treeOf(value).tree().find(value instanceof Failed ? key : new Indexed<>(value, key));
  }

  private long bytesOf(Object value) {
    return ENTRY_BYTES + (value instanceof Failed ? 0 : function.values().heapBytes(value));
  }

  private boolean isSame(@Nullable Object one, @Nullable Object other) {
    return one != null
        && other != null
        && !(one instanceof Failed || other instanceof Failed)
        && function.values().compare(one, other) == 0;
  }

  private boolean has(Object value) {
    return entries.tree().scan(function.values().only(value), false).advance();
  }

  private boolean isEverUnique() {
    return function.rule().uniqueness() != null;
  }

  /** Returns whether another index of the same rows has the same entries and totals. */
  boolean isLike(Rows table, IndexRows other, Rows otherTable) {
    return entriesOf(table).isLike(other.entriesOf(otherTable))
        && unindexed.isLike(other.unindexed);
  }

  /** Reads only totals, so any thread may call it. Outside a call, the newest version counts. */
  void addFindings(List<Finding> all) {
    if (unindexed.size() > 0) {
      all.add(
          new Finding(
              "unindexed in " + function,
              "rows that "
                  + function
                  + " lacks, because its function throws or gives a record with a null for them: "
                  + unindexed.size()
                  + ". unindexed(…) lists them. Correct the rows, or the function (docs/use/replica.md#indexes)",
              function.lastFailure()));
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

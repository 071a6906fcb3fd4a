package io.github.multipaxos.table.store;

import io.github.multipaxos.table.format.KeyRange;
import io.github.multipaxos.table.format.Keys;
import io.github.multipaxos.table.heap.HeapTree;
import io.github.multipaxos.table.tree.KeyCodec;
import io.github.multipaxos.table.tree.Tree;
import io.github.multipaxos.table.tree.TreeStore;
import io.github.multipaxos.wrapper.ComponentSums;
import java.util.Arrays;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A tree with running totals. Its changes go through a journal, which can take both back. */
final class CountedTree {

  /** Brings back the tree and the totals from before a change. It may be repeated. */
  private final class Before extends Journal.Step {
    private final int oldSize = size;
    private final long oldBytes = heapBytes;
    private final long oldPadding = padding;
    private final long oldSum = sum;
    private final long oldKeySum = keySum;
    private final @Nullable ComponentSums oldComponents = components;
    private final long oldEncoded = encodedBytes;
    private final Tree.@Nullable Position changed;
    private final @Nullable Tree replaced;

    Before(Tree.@Nullable Position changed, @Nullable Tree replaced) {
      this.changed = changed;
      this.replaced = replaced;
    }

    @Override
    void undo() {
      if (changed != null) {
        tree.undo(changed);
      } else if (replaced != null) {
        tree = replaced;
      }
      size = oldSize;
      heapBytes = oldBytes;
      padding = oldPadding;
      sum = oldSum;
      keySum = oldKeySum;
      components = oldComponents;
      encodedBytes = oldEncoded;
      firstKey = null;
    }
  }

  private final Keys keys;
  private Tree tree;
  private int size;
  private long heapBytes;
  private long padding;
  private long sum;
  private long keySum;
  private @Nullable ComponentSums components;
  private long encodedBytes;
  private long movedBytes;

  /** Null until it is asked for. */
  private @Nullable Object firstKey;

  /** Creates the totals of an empty tree. */
  CountedTree(Keys keys, Tree tree) {
    this.keys = keys;
    this.tree = tree;
  }

  /** Returns an empty tree of a store, or for null in the heap. */
  static CountedTree in(@Nullable TreeStore disk, Keys keys, KeyCodec codec) {
    return new CountedTree(keys, disk == null ? new HeapTree(keys) : disk.create(keys, codec));
  }

  Keys keys() {
    return keys;
  }

  Tree tree() {
    return tree;
  }

  int size() {
    return size;
  }

  /** Returns an estimate for a JVM with compressed pointers. */
  long heapBytes() {
    return heapBytes;
  }

  /** Returns the total of a number that the owner gives to each row, such as its hash. */
  long sum() {
    return sum;
  }

  /** Returns null if there is no row. */
  @Nullable Object firstKey() {
    if (firstKey == null && size > 0) {
      Tree.Cursor rows = tree.scan(KeyRange.ALL, /* isDescending= */ false);
      firstKey = rows.advance() ? rows.key() : null;
    }
    return firstKey;
  }

  /** Stores a value, or removes the row for null. */
  void set(Tree.Position at, byte @Nullable [] value, Journal journal) {
    journal.add(new Before(at, null));
    if (firstKey != null && keys.compare(at.key(), firstKey) <= 0) {
      firstKey = null;
    }
    tree.set(at, value);
    size += (value == null ? 0 : 1) - (at.found() == null ? 0 : 1);
  }

  /** Accounts for the last {@link #set}, and is undone with that. */
  void add(long bytes, long number) {
    heapBytes += bytes;
    sum += number;
    movedBytes += Math.abs(bytes);
  }

  /** Returns a counter of the bytes that have entered or left the tree. No undo lowers it. */
  long movedBytes() {
    return movedBytes;
  }

  /** Likewise accounts for the room that this process leaves unused behind large rows. */
  void addPadding(long bytes) {
    padding += bytes;
  }

  long padding() {
    return padding;
  }

  /** Likewise accounts for the size in a snapshot. */
  void addEncoded(long bytes) {
    encodedBytes += bytes;
  }

  /** Likewise accounts for the hash of a key that was added, or its negative for a removal. */
  void addKey(long hash) {
    keySum += hash;
  }

  /** Accounts for the hash of a key without a change of the tree. */
  void addKey(long hash, Journal journal) {
    journal.add(new Before(null, null));
    keySum += hash;
  }

  long keySum() {
    return keySum;
  }

  /** Returns null unless the sums of the components of the values are kept. */
  @Nullable ComponentSums components() {
    return components;
  }

  /** Like {@link #add}, this is undone with the last {@link #set}. */
  void setComponents(@Nullable ComponentSums sums) {
    components = sums;
  }

  long encodedBytes() {
    return encodedBytes;
  }

  void clear(Journal journal) {
    journal.add(new Before(null, tree));
    tree = tree.empty();
    size = 0;
    heapBytes = 0;
    padding = 0;
    sum = 0;
    keySum = 0;
    components = components == null ? null : components.cleared();
    encodedBytes = 0;
    firstKey = null;
  }

  /** Puts a version into the journal, which then needs none of the later changes. */
  void keepVersion(Journal journal) {
    journal.add(new Before(null, tree.fork(KeyRange.ALL)));
  }

  /** Returns a version of a range. Its totals remain those of all rows. */
  CountedTree fork(KeyRange range) {
    return showing(tree.fork(range));
  }

  /** Returns these totals with another view of the rows. */
  CountedTree showing(Tree view) {
    CountedTree fork = new CountedTree(keys, view);
    fork.size = size;
    fork.padding = padding;
    fork.keySum = keySum;
    fork.components = components;
    fork.encodedBytes = encodedBytes;
    fork.add(heapBytes, sum);
    return fork;
  }

  /** Returns whether another tree has the same rows and totals. */
  boolean isLike(CountedTree other) {
    Tree.Cursor own = tree.scan(KeyRange.ALL, false);
    Tree.Cursor its = other.tree.scan(KeyRange.ALL, false);
    while (own.advance()) {
      if (!its.advance()
          || keys.compare(own.key(), its.key()) != 0
          || !Arrays.equals(own.value(), its.value())) {
        return false;
      }
    }
    return size == other.size && heapBytes == other.heapBytes && sum == other.sum;
  }

  /** Fills a new tree of the same store and order. */
  final class Filler {
    private final CountedTree result = new CountedTree(keys, tree);
    private final Tree.Loader rows = tree.loader();

    void add(Object key, byte[] value, long bytes, long number) {
      rows.add(key, value);
      result.size++;
      result.add(bytes, number);
    }

    CountedTree finish(Function<Object, RuntimeException> twice) {
      result.tree = rows.finish(twice);
      return result;
    }
  }
}

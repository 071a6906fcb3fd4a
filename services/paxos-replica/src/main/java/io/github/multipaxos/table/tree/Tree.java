package io.github.multipaxos.table.tree;

import io.github.multipaxos.table.format.KeyRange;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A sorted map from checked keys to bytes (rule ST2). Undo, hashes, timers and indexes are built on
 * it. Any threads may read or fork a tree while no thread changes it. A change that throws, also
 * for lack of stack or heap, has no effect.
 */
public interface Tree {

  /** Where a key is or would be. It serves for one {@link #set}, and for undoing that. */
  interface Position {

    /** Returns the object that the tree keeps as the key, so that other trees can share it. */
    Object key();

    /** Lets a tree in the heap keep an equal object as the key of the row that it is to add. */
    default void replaceKey(Object equal) {}

    /** Returns the value that the key had when it was found; null if it had no row. */
    byte @Nullable [] found();

    /** Returns what {@link #keepKeyHash} has got for this row, or 0. Only the writer may ask. */
    long keyHash();

    /** Spares later updates of an existing row the encoding of its key. The tree may forget it. */
    void keepKeyHash(long hash);
  }

  /** Goes through the rows of a range. It begins before the first one. */
  interface Cursor {

    /** Moves to the next row, and returns false if there is none. */
    boolean advance();

    Object key();

    byte[] value();

    /** Returns what {@link KeyCodec#encode} has made of the key, if that is at hand. */
    default byte @Nullable [] storedKey() {
      return null;
    }
  }

  /** Fills a new tree, and needs little more heap than that. */
  interface Loader {

    /** Adds a row. Any order works, but ascending keys are fastest. */
    void add(Object key, byte[] value);

    /**
     * Returns the tree.
     *
     * @param twice returns the exception for a key that two rows have
     */
    Tree finish(Function<Object, RuntimeException> twice);
  }

  Position find(Object key);

  /** Puts the values of the first keys into an array, with null for a key that has no row. */
  default void findAll(Object[] keys, int count, @Nullable Object[] values) {
    for (int i = 0; i < count; i++) {
      values[i] = find(keys[i]).found();
    }
  }

  /**
   * Says that the writer will soon find some keys of a natural order, which only saves time. From
   * then on, no other thread may find keys in this tree.
   */
  default void expect(Object[] keys) {}

  /**
   * Stores a value, or removes the row for null. The tree must be as it was when it was asked, but
   * in the heap other rows may have got new values since.
   */
  void set(Position at, byte @Nullable [] value);

  /**
   * Takes back the {@link #set} at a position, if that has taken effect. All later changes must
   * have been taken back, or this tree must be a fork from before them. Runs no code of the keys.
   */
  void undo(Position at);

  /**
   * Returns an independent tree with the rows of a range, without copying them. Only the fork of
   * all rows may be changed.
   */
  Tree fork(KeyRange range);

  /** Returns a cursor that is valid until this tree changes. */
  Cursor scan(KeyRange range, boolean isDescending);

  /** Takes linear time on disk. */
  int count(KeyRange range);

  default boolean isOnDisk() {
    return false;
  }

  /** Returns an empty tree of the same store, with the same order. */
  Tree empty();

  /** Begins a tree of the same store, with the same order. */
  Loader loader();
}

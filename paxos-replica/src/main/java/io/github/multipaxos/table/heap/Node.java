package io.github.multipaxos.table.heap;

import io.github.multipaxos.table.format.Keys;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A leaf with its values, or an inner node with its children. Its keys never change. Only the tree
 * whose token is its owner may change its slots and its counts; all methods return new nodes.
 *
 * @param height 0 for a leaf
 * @param keys of an inner node, exactly the first key below each child but the first. So no removed
 *     key stays reachable
 * @param ends for each child, the number of rows below it and the children before it
 */
@SuppressWarnings("ArrayRecordComponent") // nodes are never compared
record Node(@Nullable Object owner, int height, SortedKeys keys, Object[] slots, int[] ends) {

  private static final int[] NO_CHILDREN = {};

  static final Node EMPTY = leaf(null, SortedKeys.NONE, new Object[0]);

  static Node leaf(@Nullable Object owner, SortedKeys keys, Object[] values) {
    return new Node(owner, 0, keys, values, NO_CHILDREN);
  }

  /** Returns the parent of some nodes. */
  static Node over(@Nullable Object owner, Node... children) {
    SortedKeys keys = SortedKeys.NONE;
    int[] ends = new int[children.length];
    ends[0] = children[0].size();
    for (int i = 1; i < children.length; i++) {
      keys = keys.followedBy(children[i].firstKey());
      ends[i] = ends[i - 1] + children[i].size();
    }
    return new Node(
        owner,
        children[0].height + 1,
        keys,
        Arrays.copyOf(children, children.length, Object[].class),
        ends);
  }

  boolean isLeaf() {
    return height == 0;
  }

  int width() {
    return slots.length;
  }

  /** Returns the number of rows below this node. */
  int size() {
    return isLeaf() ? slots.length : ends[ends.length - 1];
  }

  Node child(int index) {
    return (Node) slots[index];
  }

  int rowsBefore(int child) {
    return child == 0 ? 0 : ends[child - 1];
  }

  /** Returns the index of the child that has the row with this number, counted from 0. */
  int childWith(int rank) {
    int child = 0;
    for (int open = ends.length; open > 1; open -= open >>> 1) {
      int half = open >>> 1;
      child += half & ((ends[child + half - 1] - rank - 1) >> (Integer.SIZE - 1));
    }
    return child;
  }

  /**
   * Reads a little of each row of this leaf, so that the processor fetches them all at once. The
   * caller must keep the meaningless result, or the compiler leaves out the reads.
   */
  int prefetch() {
    int sum = 0;
    for (int i = 0; i < slots.length; i++) {
      sum += ((byte[]) slots[i]).length + (keys.get(i) instanceof String text ? text.length() : 0);
    }
    return sum;
  }

  private SortedKeys firstKey() {
    return isLeaf() ? keys.slice(0, 1) : child(0).firstKey();
  }

  Node copyFor(Object token) {
    return new Node(token, height, keys, slots.clone(), isLeaf() ? ends : ends.clone());
  }

  /** The result shares the slots of this node, so it must take its place. */
  Node tightened(Keys order) {
    return new Node(owner, height, keys.tightened(order), slots, ends);
  }

  Node withRow(Object token, int index, Object key, byte[] sortBytes, byte[] value) {
    return leaf(
        token,
        keys.inserting(index, key, sortBytes),
        slotsWith(index, index, new Object[] {value}));
  }

  Node withoutRow(Object token, int index) {
    return leaf(
        token,
        keys.replacing(index, index + 1, SortedKeys.NONE),
        slotsWith(index, index + 1, EMPTY.slots));
  }

  /** Returns this node with the slots of another of the same height in place of some of its own. */
  Node replacing(@Nullable Object token, int from, int to, Node other) {
    Object[] next = slotsWith(from, to, other.slots);
    if (isLeaf()) {
      return leaf(token, keys.replacing(from, to, other.keys), next);
    }
    int[] counts = Arrays.copyOf(ends, next.length);
    int before = rowsBefore(from);
    for (int i = 0; i < other.width(); i++) {
      counts[from + i] = before + other.ends[i];
    }
    int added = before + other.size() - rowsBefore(to);
    for (int i = to; i < ends.length; i++) {
      counts[i + next.length - ends.length] = ends[i] + added;
    }
    SortedKeys firsts = from == 0 ? other.keys : other.firstKey().followedBy(other.keys);
    return new Node(
        token, height, keys.replacing(Math.max(0, from - 1), to - 1, firsts), next, counts);
  }

  Node followedBy(@Nullable Object token, Node other) {
    return replacing(token, width(), width(), other);
  }

  private Object[] slotsWith(int from, int to, Object[] others) {
    Object[] next = new Object[slots.length - (to - from) + others.length];
    System.arraycopy(slots, 0, next, 0, from);
    System.arraycopy(others, 0, next, from, others.length);
    System.arraycopy(slots, to, next, from + others.length, slots.length - to);
    return next;
  }

  /** Returns a node with some of the slots, at least one. */
  Node slice(@Nullable Object token, int from, int to) {
    Object[] some = Arrays.copyOfRange(slots, from, to);
    if (isLeaf()) {
      return leaf(token, keys.slice(from, to), some);
    }
    int[] counts = new int[some.length];
    for (int i = 0; i < counts.length; i++) {
      counts[i] = ends[from + i] - rowsBefore(from);
    }
    return new Node(token, height, keys.slice(from, to - 1), some, counts);
  }

  /** Returns a node with some of the rows, at least one. The nodes at its edges may be sparse. */
  Node onlyRows(int from, int to) {
    if (from <= 0 && to >= size()) {
      return this;
    } else if (isLeaf()) {
      return slice(null, Math.max(0, from), Math.min(to, size()));
    }
    int first = childWith(Math.max(0, from));
    Node[] children = new Node[childWith(Math.min(to, size()) - 1) - first + 1];
    for (int i = 0; i < children.length; i++) {
      int before = rowsBefore(first + i);
      children[i] = child(first + i).onlyRows(from - before, to - before);
    }
    return over(null, children);
  }
}

package io.github.multipaxos.table.heap;

import io.github.multipaxos.table.format.Keys;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A leaf with its values, or an inner node with its children. Its keys never change. Only the tree
 * whose token is its owner may change its slots and its counts; all methods return new nodes.
 *
 * <p>The keys of an inner node are exactly the first key below each child but the first. So no
 * removed key stays reachable. A node inherits its keys only to be one object with them, which
 * saves a search one wait for the memory on each level.
 */
final class Node extends SortedKeys {

  private static final int[] NO_CHILDREN = {};

  static final Node EMPTY = leaf(null, SortedKeys.NONE, new Object[0]);

  private final @Nullable Object owner;

  /** Is 0 for a leaf. */
  private final int height;

  private final Object[] slots;

  /** Has for each child the number of rows below it and the children before it. */
  private final int[] ends;

  private Node(@Nullable Object owner, int height, SortedKeys keys, Object[] slots, int[] ends) {
    super(keys);
    this.owner = owner;
    this.height = height;
    this.slots = slots;
    this.ends = ends;
  }

  @Nullable Object owner() {
    return owner;
  }

  int height() {
    return height;
  }

  SortedKeys keys() {
    return this;
  }

  Object[] slots() {
    return slots;
  }

  int[] ends() {
    return ends;
  }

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
  int prefetchRows() {
    int sum = 0;
    for (int i = 0; i < slots.length; i++) {
      sum += ((byte[]) slots[i]).length + (get(i) instanceof String text ? text.length() : 0);
    }
    return sum;
  }

  /** Likewise reads what a search of this node needs, and the slot that it will find. */
  @SuppressWarnings("ReferenceEquality") // only the reads matter
  int prefetchSearch() {
    int last = keyCount() - 1;
    return last < 0
        ? 0
        : prefetchHeads()
            + (slots[last >> 1] == slots[last] ? 0 : 1)
            + (isLeaf() ? 0 : ends[last >> 2] + ends[last]);
  }

  private SortedKeys firstKey() {
    Node node = this;
    while (!node.isLeaf()) {
      node = node.child(0);
    }
    return node.slice(0, 1);
  }

  Node copyFor(Object token) {
    return new Node(token, height, this, slots.clone(), isLeaf() ? ends : ends.clone());
  }

  /** The result shares the slots of this node, so it must take its place. */
  Node withTightKeys(Keys order) {
    return new Node(owner, height, tightened(order), slots, ends);
  }

  Node withRow(Object token, int index, Object key, byte[] sortBytes, byte[] value) {
    return leaf(token, inserting(index, key, sortBytes), with(slots, index, value));
  }

  Node withoutRow(Object token, int index) {
    return leaf(token, removing(index), without(slots, index));
  }

  /** Returns this node with the slots of another of the same height in place of some of its own. */
  Node replacing(@Nullable Object token, int from, int to, Node other) {
    Object[] next = slotsWith(from, to, other.slots);
    if (isLeaf()) {
      return leaf(token, replacing(from, to, other), next);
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
    SortedKeys firsts = from == 0 ? other : other.firstKey().followedBy(other);
    return new Node(token, height, replacing(Math.max(0, from - 1), to - 1, firsts), next, counts);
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
      return leaf(token, slice(from, to), some);
    }
    int[] counts = new int[some.length];
    for (int i = 0; i < counts.length; i++) {
      counts[i] = ends[from + i] - rowsBefore(from);
    }
    return new Node(token, height, slice(from, to - 1), some, counts);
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

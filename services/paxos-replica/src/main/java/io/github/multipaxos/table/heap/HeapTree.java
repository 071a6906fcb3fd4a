package io.github.multipaxos.table.heap;

import io.github.multipaxos.table.format.KeyRange;
import io.github.multipaxos.table.format.Keys;
import io.github.multipaxos.table.tree.Tree;
import org.jspecify.annotations.Nullable;

/**
 * A B+tree that counts its rows. It changes the nodes that have its token in place, and copies the
 * others. A fork discards the token, so that all nodes are shared from then on.
 *
 * <p>A change first builds its new nodes, and then links them in by statements that call nothing.
 * So it cannot be cut in half by a stack overflow or a full heap. It finds its place by the number
 * of rows before it, its <em>rank</em>, so an undo compares no keys.
 */
public final class HeapTree implements Tree {

  private static final int WIDTH = 32;
  private static final int EXPECTED_BITS = 9;

  private static final class Found implements Position {
    private Object key;
    private final byte[] sortBytes;
    private final long start;
    private int rank;
    private Node leaf = Node.EMPTY;

    /** Is negative if the key has no row. */
    private int index;

    private byte @Nullable [] found;
    private long keyHash;

    @SuppressWarnings("UnusedVariable") // see Node.prefetchRows
    private int prefetched;

    /** The value after the last change that has taken effect. */
    private byte @Nullable [] present;

    Found(Object key, byte[] sortBytes) {
      this.key = key;
      this.sortBytes = sortBytes;
      this.start = SortedKeys.head(sortBytes, 0);
    }

    /** Returns the child with the key. It is not cast, because that would wait for it. */
    Object descend(Node inner, Keys order) {
      int place = inner.search(sortBytes, start, key, order);
      int child = place < 0 ? ~place : place + 1;
      rank += inner.rowsBefore(child);
      return inner.slots()[child];
    }

    void arrive(Node last, Keys order) {
      index = last.search(sortBytes, start, key, order);
      rank += index < 0 ? ~index : index;
      leaf = index < 0 ? Node.EMPTY : last;
    }

    void readRow() {
      if (index >= 0) {
        keyHash = leaf.hashAt(index); // The processor fetches it beside the row.
        key = leaf.get(index);
        found = (byte[]) leaf.slots()[index];
        present = found;
      }
    }

    @Override
    public Object key() {
      return key;
    }

    @Override
    public void replaceKey(Object equal) {
      key = equal;
    }

    @Override
    public byte @Nullable [] found() {
      return found;
    }

    @Override
    public long keyHash() {
      return keyHash;
    }

    @Override
    public void keepKeyHash(long hash) {
      leaf.keepHash(index, hash);
    }
  }

  private final Keys order;
  private final int maxWidth;
  private Node root;
  private @Nullable Object token;

  /** The places of some keys, by their hashes. They hold until a node is replaced. */
  private @Nullable Found @Nullable [] expected;

  @SuppressWarnings("UnusedVariable") // see Node.prefetchRows
  private int prefetched;

  /** Creates an empty tree. */
  public HeapTree(Keys order) {
    this(order, WIDTH, Node.EMPTY);
  }

  /** Creates a tree whose nodes have at most {@code maxWidth} slots, which is at least four. */
  HeapTree(Keys order, int maxWidth, Node root) {
    this.order = order;
    this.maxWidth = maxWidth;
    this.root = root;
  }

  Node root() {
    return root;
  }

  @Override
  public Position find(Object key) {
    Found at = takeExpected(key);
    if (at == null) {
      at = new Found(key, order.sortBytes(key));
      Node node = root;
      int sum = 0;
      for (; !node.isLeaf(); node = (Node) at.descend(node, order)) {
        sum += node.height() == 1 ? node.prefetchSearch() : 0;
      }
      at.prefetched = sum + node.prefetchSearch();
      at.arrive(node, order);
    }
    at.readRow();
    return at;
  }

  private @Nullable Found takeExpected(Object key) {
    @Nullable Found[] all = expected;
    if (all == null) {
      return null;
    }
    int place = placeOf(key);
    Found at = all[place];
    if (at == null || !key.equals(at.key)) {
      return null;
    }
    all[place] = null;
    return at;
  }

  private static int placeOf(Object key) {
    return (key.hashCode() * 0x9E37_79B9) >>> (Integer.SIZE - EXPECTED_BITS);
  }

  @Override
  public void expect(Object[] keys) {
    @Nullable Found[] next = new Found[1 << EXPECTED_BITS];
    Found[] all = locate(keys, keys.length);
    @Nullable Object[] rows = rowsOf(all, new Object[all.length]);
    int sum = 0;
    for (Found at : all) {
      sum += at.index < 0 ? 0 : at.leaf.prefetchKey(at.index);
    }
    for (Object it : rows) {
      sum += it instanceof byte[] row && row.length > 0 ? row[row.length - 1] : 0;
    }
    for (Found at : all) {
      next[placeOf(at.key)] = at;
    }
    prefetched = sum;
    expected = next;
  }

  @Override
  public void findAll(Object[] keys, int count, @Nullable Object[] values) {
    rowsOf(locate(keys, count), values);
  }

  /**
   * Descends with all keys together. The loops that touch the next nodes do nothing else, so that
   * the processor fetches many of them at once.
   */
  private Found[] locate(Object[] keys, int count) {
    Found[] all = new Found[count];
    Object[] nodes = new Object[count];
    int sum = 0;
    for (int i = 0; i < count; i++) {
      sum += keys[i] instanceof Long number ? number.intValue() : 0;
    }
    for (int i = 0; i < count; i++) {
      all[i] = new Found(keys[i], order.sortBytes(keys[i]));
      nodes[i] = root;
    }
    for (int height = root.height(); height > 0; height--) {
      for (int i = 0; i < count; i++) {
        nodes[i] = all[i].descend((Node) nodes[i], order);
      }
      for (int i = 0; height <= 3 && i < count; i++) {
        sum += ((Node) nodes[i]).height();
      }
      for (int i = 0; height <= 3 && i < count; i++) {
        sum += ((Node) nodes[i]).prefetchSearch();
      }
    }
    for (int i = 0; i < count; i++) {
      all[i].arrive((Node) nodes[i], order);
    }
    prefetched = sum;
    return all;
  }

  private @Nullable Object[] rowsOf(Found[] all, @Nullable Object[] values) {
    for (int i = 0; i < all.length; i++) {
      values[i] = all[i].index < 0 ? null : all[i].leaf.slots()[all[i].index];
    }
    int sum = 0;
    for (int i = 0; i < all.length; i++) {
      sum += values[i] instanceof byte[] value ? value.length : 0;
    }
    prefetched = sum;
    return values;
  }

  /** Returns the number of rows before a bound. */
  private int rankOf(byte[] bound) {
    long start = SortedKeys.head(bound, 0);
    int rank = 0;
    for (Node node = root; ; ) {
      int index = ~node.search(bound, start, null, order);
      if (node.isLeaf()) {
        return rank + index;
      }
      rank += node.rowsBefore(index);
      node = node.child(index);
    }
  }

  @Override
  @SuppressWarnings("ReferenceEquality") // a token is nothing but its identity
  public void set(Position position, byte @Nullable [] value) {
    Found at = (Found) position;
    if (value != null && token != null && at.leaf.owner() == token) {
      at.leaf.slots()[at.index] = value;
      at.present = value;
    } else {
      change(at, value, /* mayReadKeys= */ true);
    }
  }

  @Override
  public void undo(Position at) {
    change((Found) at, at.found(), /* mayReadKeys= */ false);
  }

  private void change(Found at, byte @Nullable [] value, boolean mayReadKeys) {
    expected = null;
    Object own = token;
    if (own == null) {
      own = new Object();
      root = root.copyFor(own);
      token = own;
    }
    if (at.present != null && value != null) {
      update(own, at.rank, value);
    } else if (at.present != null || value != null) {
      insertOrRemove(own, at, value, mayReadKeys);
    }
    at.present = value;
  }

  private void update(Object own, int rank, byte[] value) {
    Node node = root;
    int index = rank;
    while (!node.isLeaf()) {
      int child = node.childWith(index);
      index -= node.rowsBefore(child);
      node = ownChild(own, node, child);
    }
    node.slots()[index] = value;
  }

  /** A copy has the same rows, so it is linked in at once. */
  @SuppressWarnings("ReferenceEquality") // a token is nothing but its identity
  private static Node ownChild(Object own, Node parent, int index) {
    Node child = parent.child(index);
    if (child.owner() != own) {
      child = child.copyFor(own);
      parent.slots()[index] = child;
    }
    return child;
  }

  private void insertOrRemove(Object own, Found at, byte @Nullable [] value, boolean mayReadKeys) {
    Node[] path = new Node[root.height()];
    int[] turns = new int[path.length];
    Node node = root;
    int index = at.rank;
    for (int level = 0; level < path.length; level++) {
      // A new row follows its predecessor, so that the first key of the next leaf stays.
      int child = node.childWith(value == null ? index : index - 1);
      path[level] = node;
      turns[level] = child;
      index -= node.rowsBefore(child);
      node = node.height() == 1 ? node.child(child) : ownChild(own, node, child);
    }
    Node fresh =
        value == null
            ? node.withoutRow(own, index)
            : node.withRow(own, index, at.key, at.sortBytes, value);
    int added = value == null ? -1 : 1;
    boolean isKeyOfAncestor = index == 0 && at.rank > 0;
    if (path.length > 0 && !isKeyOfAncestor && fits(fresh)) {
      link(path, turns, path.length - 1, fresh, added);
    } else {
      boolean isAppended = value != null && at.rank == root.size();
      new Reshaping(own, isAppended, mayReadKeys)
          .replace(path, turns, fresh, added, isKeyOfAncestor);
    }
  }

  /** Puts a node below the given level of a path, and counts its added rows on that path. */
  private static void link(Node[] path, int[] turns, int level, Node fresh, int added) {
    int[][] counts = new int[level + 1][];
    for (int i = 0; i <= level; i++) {
      counts[i] = path[i].ends();
    }
    path[level].slots()[turns[level]] = fresh; // No call may follow.
    for (int i = 0; i <= level; i++) {
      int[] ends = counts[i];
      for (int child = turns[i]; child < ends.length; child++) {
        ends[child] += added;
      }
    }
  }

  private boolean isSparse(Node node) {
    return node.width() < minWidth();
  }

  private int minWidth() {
    return Math.max(2, maxWidth / 4);
  }

  private boolean fits(Node node) {
    return !isSparse(node) && node.width() <= maxWidth;
  }

  /** The rare change that splits or merges nodes, or that gives an ancestor another key. */
  private final class Reshaping {
    private final Object own;
    private final boolean isAppended;
    private final boolean mayReadKeys;

    Reshaping(Object own, boolean isAppended, boolean mayReadKeys) {
      this.own = own;
      this.isAppended = isAppended;
      this.mayReadKeys = mayReadKeys;
    }

    /** Puts a leaf at the end of a path, and rebuilds as much of that path as it must. */
    void replace(Node[] path, int[] turns, Node leaf, int added, boolean hasNewFirstKey) {
      Node fresh = leaf;
      boolean isKeyOfAncestor = hasNewFirstKey;
      int level = path.length - 1;
      for (; level >= 0 && (isKeyOfAncestor || !fits(fresh)); level--) {
        fresh = withChild(path[level], turns[level], fresh);
        isKeyOfAncestor &= turns[level] == 0;
      }
      if (level >= 0) {
        link(path, turns, level, fresh, added);
      } else if (fresh.width() > maxWidth) {
        root = parentOf(fresh);
      } else {
        root = fresh.width() == 1 && !fresh.isLeaf() ? ownChild(own, fresh, 0) : fresh;
      }
    }

    /** Returns a node with another child, which is merged with a neighbour or split if need be. */
    private Node withChild(Node parent, int index, Node child) {
      int from = index;
      int to = index + 1;
      Node merged = child;
      if (isSparse(child)) {
        Node left = index > 0 ? parent.child(--from) : child;
        merged = left.followedBy(own, index > 0 ? child : parent.child(to++));
      }
      return tightened(parent.replacing(own, from, to, parentOf(merged)));
    }

    /**
     * Returns the parent of a node, or of its two parts if it is too wide. If keys ascend, the left
     * part gets no further rows, so it keeps most. The right one can still lose a row without a
     * merge.
     */
    private Node parentOf(Node node) {
      Node[] parts = {node};
      if (node.width() > maxWidth) {
        int[] cuts = {
          0, isAppended ? node.width() - minWidth() - 1 : node.width() / 2, node.width()
        };
        parts = new Node[2];
        for (int i = 0; i < parts.length; i++) {
          parts[i] = tightened(node.slice(own, cuts[i], cuts[i + 1]));
        }
      }
      return Node.over(own, parts);
    }

    private Node tightened(Node node) {
      return mayReadKeys ? node.withTightKeys(order) : node;
    }
  }

  private int start(KeyRange range) {
    return range.isAll() ? 0 : rankOf(range.from());
  }

  private int end(KeyRange range) {
    return range.isAll() ? root.size() : rankOf(range.to());
  }

  @Override
  public Tree fork(KeyRange range) {
    token = null;
    int from = start(range);
    int to = end(range);
    return new HeapTree(order, maxWidth, from == to ? Node.EMPTY : root.onlyRows(from, to));
  }

  @Override
  public Cursor scan(KeyRange range, boolean isDescending) {
    return new RankCursor(root, start(range), end(range), isDescending);
  }

  @Override
  public int count(KeyRange range) {
    return end(range) - start(range);
  }

  @Override
  public Tree empty() {
    return new HeapTree(order, maxWidth, Node.EMPTY);
  }

  @Override
  public Loader loader() {
    return new BulkLoader(order, maxWidth);
  }
}

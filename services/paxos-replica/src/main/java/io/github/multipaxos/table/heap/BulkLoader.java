package io.github.multipaxos.table.heap;

import io.github.multipaxos.table.format.Keys;
import io.github.multipaxos.table.tree.Tree;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Builds a tree with full nodes. Rows whose keys ascend go straight into leaves. The others are
 * sorted in batches, each of which becomes a run of leaves too. The final merge frees each leaf of
 * a run that it has read, so the heap never holds much more than the result.
 */
final class BulkLoader implements Tree.Loader {

  /** For each slot of a node, so that the narrow trees of tests have several batches too. */
  private static final int BATCH_BYTES_PER_SLOT = 16 << 10;

  private static final int ROW_BYTES = 64;

  /** A row with its sort bytes, and the run from which it comes. */
  private final class Row implements Comparable<Row> {
    private final Object key;
    private final Object value;
    private final byte[] sortBytes;
    private final long head;
    private final @Nullable Run source;

    Row(Object key, Object value, @Nullable Run source) {
      this.key = key;
      this.value = value;
      this.sortBytes = order.sortBytes(key);
      this.head = SortedKeys.head(sortBytes, 0);
      this.source = source;
    }

    @Override
    public int compareTo(Row other) {
      return head == other.head
          ? Arrays.compareUnsigned(sortBytes, other.sortBytes)
          : Long.compareUnsigned(head, other.head);
    }
  }

  /** Ascending rows, packed into leaves. It is filled first, and may then be read once. */
  private final class Run {
    private final ArrayDeque<Node> leaves = new ArrayDeque<>();
    private final List<Row> open = new ArrayList<>();
    private @Nullable Row last;
    private final Queue<Row> unpacked = new ArrayDeque<>();

    @SuppressWarnings("UnusedVariable") // see Node.prefetchRows
    private int prefetched;

    boolean takes(Row row) {
      return last == null || last.compareTo(row) < 0;
    }

    void add(Row row) {
      last = row;
      open.add(row);
      if (open.size() == 2 * width) { // The rest keeps the last leaf from being sparse.
        pack(width);
      }
    }

    Run close() {
      if (open.size() > width) {
        pack(open.size() / 2);
      }
      if (!open.isEmpty()) {
        pack(open.size());
      }
      return this;
    }

    private void pack(int count) {
      Object[] keys = new Object[count];
      Object[] values = new Object[count];
      byte[][] bytes = new byte[count][];
      for (int i = 0; i < count; i++) {
        keys[i] = open.get(i).key;
        values[i] = open.get(i).value;
        bytes[i] = open.get(i).sortBytes;
      }
      open.subList(0, count).clear();
      leaves.add(Node.leaf(null, SortedKeys.of(keys, bytes), values));
    }

    /** Moves the next row, if there is one. */
    void moveNextTo(Queue<Row> firsts) {
      if (unpacked.isEmpty() && !leaves.isEmpty()) {
        Node leaf = leaves.remove();
        prefetched = leaf.prefetchRows();
        for (int i = 0; i < leaf.width(); i++) {
          unpacked.add(new Row(leaf.keys().get(i), leaf.slots()[i], this));
        }
      }
      if (!unpacked.isEmpty()) {
        firsts.add(unpacked.remove());
      }
    }
  }

  private final Keys order;
  private final int width;
  private final Run ascending = new Run();
  private final List<Row> batch = new ArrayList<>();
  private long batchBytes;

  /** The first row of each finished run. */
  private final Queue<Row> firsts = new PriorityQueue<>();

  BulkLoader(Keys order, int width) {
    this.order = order;
    this.width = width;
  }

  @Override
  public void add(Object key, byte[] value) {
    Row row = new Row(key, value, null);
    if (ascending.takes(row)) {
      ascending.add(row);
      return;
    }
    batch.add(row);
    batchBytes += ROW_BYTES + row.sortBytes.length;
    // The merge unpacks one leaf of each run, which must be a small part of that run.
    if (batchBytes >= (long) width * BATCH_BYTES_PER_SLOT && batch.size() >= width * width) {
      endBatch();
    }
  }

  private void endBatch() {
    Run run = new Run();
    Collections.sort(batch);
    batch.forEach(run::add);
    batch.clear();
    batchBytes = 0;
    run.close().moveNextTo(firsts);
  }

  @Override
  public Tree finish(Function<Object, RuntimeException> twice) {
    endBatch();
    ascending.close();
    Node[] level = (firsts.isEmpty() ? ascending : merged(twice)).leaves.toArray(new Node[0]);
    while (level.length > 1) {
      level = parentsOf(level);
    }
    return new HeapTree(order, width, level.length == 0 ? Node.EMPTY : level[0]);
  }

  private Run merged(Function<Object, RuntimeException> twice) {
    Run all = new Run();
    ascending.moveNextTo(firsts);
    for (Row row = firsts.poll(); row != null; row = firsts.poll()) {
      if (!all.takes(row)) {
        throw twice.apply(row.key);
      }
      all.add(row);
      Objects.requireNonNull(row.source).moveNextTo(firsts);
    }
    return all.close();
  }

  private Node[] parentsOf(Node[] nodes) {
    Node[] parents = new Node[(nodes.length + width - 1) / width];
    for (int i = 0, from = 0; i < parents.length; i++) {
      int to = from + (nodes.length - from) / (parents.length - i);
      parents[i] = Node.over(null, Arrays.copyOfRange(nodes, from, to)).withTightKeys(order);
      from = to;
    }
    return parents;
  }
}

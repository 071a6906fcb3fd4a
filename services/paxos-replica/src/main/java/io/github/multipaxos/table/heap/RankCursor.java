package io.github.multipaxos.table.heap;

import io.github.multipaxos.table.tree.Tree;

/** Goes through the rows between two ranks, and descends from the root once for each leaf. */
final class RankCursor implements Tree.Cursor {

  private final Node root;
  private final int step;
  private final int lastRank;
  private int rank;
  private Node leaf = Node.EMPTY;
  private int rowsBeforeLeaf;

  @SuppressWarnings("UnusedVariable") // see Node.prefetchRows
  private int prefetched;

  RankCursor(Node root, int from, int to, boolean isDescending) {
    this.root = root;
    this.step = isDescending ? -1 : 1;
    this.rank = isDescending ? to : from - 1;
    this.lastRank = isDescending ? from : to - 1;
  }

  @Override
  public boolean advance() {
    if (rank == lastRank) {
      return false;
    }
    int next = rank + step;
    if (next < rowsBeforeLeaf || next - rowsBeforeLeaf >= leaf.width()) {
      Node node = root;
      int before = 0;
      while (!node.isLeaf()) {
        int child = node.childWith(next - before);
        before += node.rowsBefore(child);
        node = node.child(child);
      }
      if (leaf.width() > 0) { // Most scans end within their first leaf.
        prefetched = node.prefetchRows();
      }
      leaf = node;
      rowsBeforeLeaf = before;
    }
    rank = next;
    return true;
  }

  @Override
  public Object key() {
    return leaf.keys().get(rank - rowsBeforeLeaf);
  }

  @Override
  public byte[] value() {
    return (byte[]) leaf.slots()[rank - rowsBeforeLeaf];
  }
}

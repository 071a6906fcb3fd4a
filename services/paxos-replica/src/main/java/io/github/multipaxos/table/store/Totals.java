package io.github.multipaxos.table.store;

/**
 * What a component adds to the figures of its store, without its indexes.
 *
 * @param keySum the sum of the hashes of its keys (rule RL4)
 * @param hash the sum of the hashes of its rows (rule TB8)
 */
record Totals(int rows, long heapBytes, long keySum, long hash) {

  static final Totals NONE = new Totals(0, 0, 0, 0);

  Totals plus(Rows more) {
    return new Totals(
        rows + more.size(),
        heapBytes + more.heapBytes(),
        keySum + more.keySum(),
        hash + more.hash());
  }
}

package io.github.multipaxos.replica.capacity;

import io.github.multipaxos.table.store.Store;
import io.github.multipaxos.wrapper.Capacity;
import java.util.Optional;

/** Tells the node how large the tables of one group are, and whether they are full. */
public final class TableGauge implements Capacity.Gauge {

  private final Store<?> store;
  private final HeapRoom room;
  private final ProcessHeap heap;

  public TableGauge(Store<?> store, TableWarnings warnings) {
    this.store = store;
    this.room = warnings.room();
    this.heap = warnings.heap();
    store.followPadding(heap::paddingOf);
  }

  @Override
  public long bytes() {
    return store.heapBytes();
  }

  @Override
  public long reachedHeapLimit(long ownLimit) {
    store.checkIntact(); // The session catches all while it encodes a result.
    return store.backing().isOnDisk()
        ? room.reachedLimit(store.residentSize().heapBytes(), 0, ownLimit == 0 ? 0 : Long.MAX_VALUE)
        : room.reachedLimit(bytes(), store.padding(), ownLimit);
  }

  @Override
  public String remedy(boolean isForHeap) {
    return (isForHeap ? heap.tables() : LargestTables.of(store.sizes())).remedy();
  }

  @Override
  public Optional<String> takeBlindSpot() {
    return heap.takeBlindSpot();
  }
}

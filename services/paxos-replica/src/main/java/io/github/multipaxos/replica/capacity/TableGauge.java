package io.github.multipaxos.replica.capacity;

import io.github.multipaxos.table.store.Store;
import io.github.multipaxos.wrapper.Capacity;
import java.util.Optional;

/** Tells the node how large the tables of one group are, and whether they are full. */
public final class TableGauge implements Capacity.Gauge {

  /** Tables on disk that take less of the heap go on when other groups have filled it. */
  private static final long BLAMELESS_BYTES = 1 << 20;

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
    if (!store.backing().isOnDisk()) {
      return room.reachedLimit(bytes(), store.padding(), ownLimit);
    }
    long resident = store.residentSize().heapBytes();
    long limit = room.reachedLimit(resident, 0, ownLimit);
    return resident < BLAMELESS_BYTES ? 0 : limit;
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

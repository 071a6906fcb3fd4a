package io.github.multipaxos.replica.capacity;

import io.github.multipaxos.NodeWarning;
import io.github.multipaxos.table.store.Store;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;

/** The heap of a process, and the tables of all groups that share it (rule BD5). Thread-safe. */
public final class ProcessHeap {

  public static final ProcessHeap OF_JVM = new ProcessHeap(new JvmHeap(), System::nanoTime);

  /** While a snapshot is written, the heap may hold each row twice. */
  private static final int PERCENT_OF_HEAP = 40;

  private record Sized(LargestTables tables, long untilNanos) {}

  private final Set<TableWarnings> running =
      Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));
  private final HeapGauge.Heap heap;
  private final HeapGauge gauge;
  private final LongSupplier nanos;
  private final AtomicBoolean hasToldBlindSpot = new AtomicBoolean();

  /**
   * Every group asks for the size of all, so the answer holds for a millisecond per other group.
   */
  private volatile Sized sized;

  /** Creates the heap of a process. A simulator has one for each of its members. */
  public ProcessHeap(HeapGauge.Heap heap, LongSupplier nanos) {
    this.heap = heap;
    this.gauge = new HeapGauge(heap);
    this.nanos = nanos;
    this.sized = new Sized(LargestTables.of(List.of()), nanos.getAsLong());
  }

  HeapRoom newRoom() {
    return new HeapRoom(gauge, this::bytesOfAll);
  }

  public long paddingOf(long length) {
    return heap.paddingOf(length);
  }

  Optional<String> takeBlindSpot() {
    return hasToldBlindSpot.getAndSet(true) ? Optional.empty() : heap.blindSpot();
  }

  private long bytesOfAll() {
    synchronized (running) {
      return running.stream().mapToLong(it -> it.room().bytes()).sum();
    }
  }

  void setRunning(TableWarnings group, boolean isRunning) {
    if (isRunning) {
      running.add(group);
    } else {
      running.remove(group);
    }
  }

  /** Returns the tables of all groups. */
  LargestTables tables() {
    Sized known = sized;
    if (nanos.getAsLong() - known.untilNanos >= 0) {
      List<TableWarnings> groups = List.of(running.toArray(new TableWarnings[0]));
      List<Store.Size> tables = groups.stream().flatMap(it -> it.sizesInHeap().stream()).toList();
      long until = nanos.getAsLong() + Duration.ofMillis(groups.size() - 1).toNanos();
      known = new Sized(LargestTables.of(tables), until);
      sized = known;
    }
    return known.tables;
  }

  /** Returns the warning if the tables of all groups are large for the heap. */
  Optional<NodeWarning> warning() {
    LargestTables tables = tables();
    long heapBytes = heap.maxBytes();
    if (tables.bytes() < heapBytes / 100 * PERCENT_OF_HEAP) {
      return Optional.empty();
    }
    return Optional.of(
        NodeWarning.of(
            NodeWarning.LARGE_STATE,
            "the tables of this process take about "
                + (tables.bytes() >> 20)
                + " MiB of a heap of "
                + (heapBytes >> 20)
                + " MiB, and may soon be full. The largest are "
                + tables.names()
                + ". To make room, "
                + tables.remedy()
                + ", or raise -Xmx or move tables in the heap to tables.store=disk on one member after"
                + " the other"
                + " (docs/use/tables-on-disk.md)"));
  }
}

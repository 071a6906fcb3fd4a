package io.github.multipaxos.replica.simulation;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;

/**
 * The replaced rows that the versions of queries keep in the heap of one process. The slot of an
 * answer shows which version its query has held, and so what the heap has held until then.
 */
final class KeptRows {

  /** Smaller rows are left out, which saves time. */
  private static final long LEAST_BYTES = 1000;

  /** A value that the versions from one slot up to, but without, another have. */
  private record Value(long fromSlot, long toSlot, long bytes) {}

  private final Map<Object, Long> writtenSlots = new HashMap<>();
  private final List<Value> replaced = new ArrayList<>();

  /** How many queries hold the version of each slot. */
  private final NavigableMap<Long, Integer> versions = new TreeMap<>();

  /** The size of all tables when the first query of each of those versions began. */
  private final Map<Long, Long> tableBytes = new HashMap<>();

  private long bytes;

  long bytes() {
    return bytes;
  }

  /** Returns the largest size that the tables have had when a running query began. */
  long largestTableBytes() {
    return tableBytes.values().stream().mapToLong(it -> it).max().orElse(0);
  }

  void onWrite(Object row, long oldBytes, long slot) {
    Value old =
        new Value(Objects.requireNonNullElse(writtenSlots.put(row, slot), 0L), slot, oldBytes);
    if (oldBytes >= LEAST_BYTES) {
      replaced.add(old);
      bytes += isKept(old) ? oldBytes : 0;
    }
  }

  /** Notes a query that holds the version of a slot, and returns what ends that. */
  Runnable hold(long slot, long bytesOfTables) {
    tableBytes.putIfAbsent(slot, bytesOfTables);
    count(slot, 1);
    return () -> count(slot, -1);
  }

  private void count(long slot, int change) {
    versions.merge(slot, change, (before, more) -> before + more == 0 ? null : before + more);
    tableBytes.keySet().retainAll(versions.keySet());
    bytes = 0;
    for (int i = replaced.size() - 1;
        i >= 0 && versions.lowerKey(replaced.get(i).toSlot) != null;
        i--) {
      bytes += isKept(replaced.get(i)) ? replaced.get(i).bytes : 0;
    }
  }

  private boolean isKept(Value value) {
    Long version = versions.ceilingKey(value.fromSlot);
    return version != null && version < value.toSlot;
  }
}

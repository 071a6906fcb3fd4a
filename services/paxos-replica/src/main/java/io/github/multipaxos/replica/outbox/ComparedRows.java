package io.github.multipaxos.replica.outbox;

import io.github.multipaxos.table.Table;
import io.github.multipaxos.table.store.StoredBytes;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The rows of an outbox by slot. It has every slot that is compared, because equal states at one
 * slot prove nothing about the rows of an earlier or a later one (rule TB12). Thread-safe.
 *
 * @param <V> the type of the rows
 */
final class ComparedRows<V> {

  /** As many as a leader keeps hashes for followers that lag. */
  private static final int MAX_VERSIONS = 512;

  /**
   * On disk, each version may keep a batch of changes in the heap. Further slots are noted without
   * rows.
   */
  private static final int MAX_DISK_VERSIONS = 32;

  private final NavigableMap<Long, Optional<Table<Long, V>>> versions = new TreeMap<>();

  synchronized void keep(long slot, Table<Long, V> rows) {
    if (StoredBytes.isOnDisk(rows)
        && versions.values().stream().filter(Optional::isPresent).count() >= MAX_DISK_VERSIONS) {
      versions.putIfAbsent(slot, Optional.empty());
    } else {
      versions.put(slot, Optional.of(rows));
    }
    if (versions.size() > MAX_VERSIONS) {
      versions.pollFirstEntry();
    }
  }

  synchronized @Nullable Table<Long, V> rowsAt(long slot) {
    var found = versions.floorEntry(slot);
    if (found == null) {
      return null;
    }
    forgetThrough(found.getKey() - 1);
    return found.getValue().orElse(null);
  }

  synchronized void forgetThrough(long slot) {
    versions.headMap(slot, true).clear();
  }

  synchronized void onRemoved(long lastKey) {
    versions.replaceAll((slot, rows) -> rows.map(it -> it.tailMap(lastKey, false)));
  }
}

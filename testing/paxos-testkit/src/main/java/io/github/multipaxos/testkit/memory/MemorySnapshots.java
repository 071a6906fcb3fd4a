package io.github.multipaxos.testkit.memory;

import io.github.multipaxos.model.Bytes;
import io.github.multipaxos.model.PartialSnapshot;
import io.github.multipaxos.model.SnapshotId;
import io.github.multipaxos.spi.SnapshotStore;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Implements {@link SnapshotStore} in memory. Like files, the snapshots survive the node that wrote
 * them. Thread-safe.
 */
public final class MemorySnapshots implements SnapshotStore {

  private final TreeMap<Long, SnapshotBytes> bySlot = new TreeMap<>();
  private final TreeMap<Long, SnapshotId> ids = new TreeMap<>();
  private SnapshotId assembling = SnapshotId.NONE;
  private SnapshotBytes assembled = new SnapshotBytes();

  /** Creates an empty store. */
  public MemorySnapshots() {}

  /** Returns a copy of this store, including an incomplete download. */
  public synchronized MemorySnapshots copy() {
    MemorySnapshots copy = new MemorySnapshots();
    copy.bySlot.putAll(bySlot);
    copy.ids.putAll(ids);
    copy.assembling = assembling;
    copy.assembled = assembled.copy(-1);
    return copy;
  }

  /** Discards the parts of an incomplete download, as a power cut may. */
  public synchronized void discardIncompleteDownload() {
    assembling = SnapshotId.NONE;
    assembled = new SnapshotBytes();
  }

  /**
   * Flips a bit of the newest snapshot, as a failing disk may. Returns false if there is no
   * snapshot.
   *
   * @param at the index of the byte, modulo the length of the snapshot
   */
  public synchronized boolean corrupt(int at) {
    if (bySlot.isEmpty()) {
      return false;
    }
    SnapshotBytes bytes = bySlot.lastEntry().getValue();
    bySlot.put(bySlot.lastKey(), bytes.copy(Math.floorMod(at, bytes.size())));
    return true;
  }

  @Override
  public synchronized List<SnapshotId> list() {
    List<SnapshotId> list = new ArrayList<>(ids.values());
    Collections.reverse(list);
    return list;
  }

  @Override
  public Draft begin(long slot) {
    SnapshotBytes draft = new SnapshotBytes();
    return new Draft() {
      @Override
      public void write(byte[] bytes, int offset, int count) {
        draft.append(bytes, offset, count);
      }

      @Override
      public SnapshotId finish() {
        return put(slot, draft);
      }

      @Override
      public void close() {
        // an unfinished draft has stored nothing
      }
    };
  }

  private synchronized SnapshotId put(long slot, SnapshotBytes bytes) {
    SnapshotId id = new SnapshotId(slot, bytes.size(), bytes.checksum());
    bySlot.put(slot, bytes);
    ids.put(slot, id);
    return id;
  }

  private @Nullable SnapshotBytes find(SnapshotId snapshot) {
    return snapshot.equals(ids.get(snapshot.slot())) ? bySlot.get(snapshot.slot()) : null;
  }

  @Override
  public synchronized Optional<InputStream> open(SnapshotId snapshot) {
    SnapshotBytes bytes = find(snapshot);
    return bytes == null || bytes.checksum() != snapshot.checksum()
        ? Optional.empty()
        : Optional.of(bytes.stream());
  }

  @Override
  public synchronized Optional<Bytes> read(SnapshotId snapshot, long offset, int maxBytes) {
    SnapshotBytes bytes = find(snapshot);
    if (bytes == null || offset > bytes.size()) {
      return Optional.empty();
    }
    return Optional.of(Bytes.wrap(bytes.read(offset, maxBytes)));
  }

  @Override
  public synchronized long assemble(SnapshotId snapshot, long offset, Bytes part) {
    if (snapshot.equals(ids.get(snapshot.slot()))) {
      return snapshot.bytes();
    }
    if (!snapshot.equals(assembling)) {
      assembling = snapshot;
      assembled = new SnapshotBytes();
    }
    if (offset == assembled.size()) {
      byte[] more = part.toArray();
      assembled.append(more, 0, more.length);
    }
    if (assembled.size() < snapshot.bytes()) {
      return assembled.size();
    }
    SnapshotBytes whole = assembled;
    discardIncompleteDownload();
    return whole.checksum() == snapshot.checksum() && whole.size() == snapshot.bytes()
        ? put(snapshot.slot(), whole).bytes()
        : 0;
  }

  @Override
  public synchronized PartialSnapshot incompleteDownload() {
    return new PartialSnapshot(assembling, assembled.size());
  }

  @Override
  public synchronized void remove(SnapshotId snapshot) {
    if (snapshot.equals(ids.get(snapshot.slot()))) {
      ids.remove(snapshot.slot());
      bySlot.remove(snapshot.slot());
    }
  }
}

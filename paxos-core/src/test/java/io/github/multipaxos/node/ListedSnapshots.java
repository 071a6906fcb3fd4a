package io.github.multipaxos.node;

import io.github.multipaxos.model.Bytes;
import io.github.multipaxos.model.PartialSnapshot;
import io.github.multipaxos.model.SnapshotId;
import io.github.multipaxos.spi.SnapshotStore;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Snapshots in memory, on a disk that a test can fill and damage. Their checksum is their slot. */
public final class ListedSnapshots implements SnapshotStore {

  private final TreeMap<Long, byte[]> bySlot = new TreeMap<>();
  private final List<Long> damaged = new ArrayList<>();
  private final List<Long> unreadable = new ArrayList<>();
  private boolean isFull;
  private @Nullable RuntimeException failure;

  public void fill(boolean isFull) {
    this.isFull = isFull;
  }

  /** Makes every attempt to store a part fail with this exception. */
  public void fail(RuntimeException failure) {
    this.failure = failure;
  }

  public void damage(long slot) {
    damaged.add(slot);
  }

  public void makeUnreadable(long slot) {
    unreadable.add(slot);
  }

  public void put(long slot, byte[] bytes) {
    bySlot.put(slot, bytes);
  }

  public List<Long> slots() {
    return List.copyOf(bySlot.descendingKeySet());
  }

  @Override
  public List<SnapshotId> list() {
    return bySlot.descendingMap().keySet().stream().map(this::id).toList();
  }

  private SnapshotId id(long slot) {
    return new SnapshotId(slot, bySlot.get(slot).length, (int) slot);
  }

  @Override
  public Draft begin(long slot) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    return new Draft() {
      @Override
      public void write(byte[] more, int offset, int count) throws IOException {
        checkRoom();
        bytes.write(more, offset, count);
      }

      @Override
      public SnapshotId finish() {
        put(slot, bytes.toByteArray());
        return id(slot);
      }

      @Override
      public void close() {}
    };
  }

  private void checkRoom() throws IOException {
    if (isFull) {
      throw new IOException("no space left");
    }
  }

  @Override
  public Optional<InputStream> open(SnapshotId snapshot) throws IOException {
    checkReadable(snapshot);
    return damaged.contains(snapshot.slot())
        ? Optional.empty()
        : Optional.of(new ByteArrayInputStream(bySlot.get(snapshot.slot())));
  }

  @Override
  public Optional<Bytes> read(SnapshotId snapshot, long offset, int maxBytes) throws IOException {
    if (damaged.contains(snapshot.slot())) {
      throw new IOException("bad sector 17");
    }
    checkReadable(snapshot);
    byte[] bytes = bySlot.get(snapshot.slot());
    int count = (int) Math.min(maxBytes, bytes.length - offset);
    return Optional.of(Bytes.wrap(bytes, (int) offset, count));
  }

  private void checkReadable(SnapshotId snapshot) throws IOException {
    if (unreadable.contains(snapshot.slot())) {
      throw new IOException("bad sector 18");
    }
  }

  @Override
  public long assemble(SnapshotId snapshot, long offset, Bytes part) throws IOException {
    checkRoom();
    if (failure != null) {
      throw failure;
    }
    return offset + part.size();
  }

  @Override
  public PartialSnapshot incompleteDownload() {
    return PartialSnapshot.NONE;
  }

  @Override
  public void remove(SnapshotId snapshot) {
    bySlot.remove(snapshot.slot());
  }
}

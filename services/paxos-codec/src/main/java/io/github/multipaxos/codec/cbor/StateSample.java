package io.github.multipaxos.codec.cbor;

import java.io.OutputStream;
import java.lang.ref.SoftReference;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A copy of a state that {@link CborState#sample} has taken. The state may change meanwhile. Each
 * method takes time in proportion to its size, and may be called by any thread.
 */
public final class StateSample {

  /** Twice what reading back takes for a key, a value or a component, so others keep some room. */
  private static final int BYTES_PER_PART = 128;

  private static final int CHUNK_BYTES = 64 << 10;

  private final CborCaptures<?> type;
  private final Object captured;
  private final ValuePath capture;
  private final boolean isSharing;

  /**
   * Creates a sample.
   *
   * @param capture the path with which the state was captured
   */
  StateSample(CborCaptures<?> type, Object captured, ValuePath capture) {
    this.type = type;
    this.captured = captured;
    this.capture = capture;
    this.isSharing = capture.isSharing();
  }

  /**
   * Returns the {@link CborState#digest} of the state.
   *
   * @throws IllegalArgumentException if the state cannot be stored
   */
  public long digest() {
    return type.hash(captured, ValuePath.Order.ALWAYS_CANONICAL, isSharing);
  }

  /**
   * Returns a hash that also depends on the order of every map and set.
   *
   * @throws IllegalArgumentException if the state cannot be stored
   */
  public long orderDigest() {
    return type.hash(captured, ValuePath.Order.PRESENT, isSharing);
  }

  /**
   * Writes the bytes that {@link #digest} hashes.
   *
   * @throws IllegalArgumentException if the state cannot be stored
   */
  public void writeTo(OutputStream out) {
    ValuePath path = type.statePath("hash").forDigest().sharing(isSharing);
    CborWriter writer = new CborWriter(path.inOrder(ValuePath.Order.ALWAYS_CANONICAL), out);
    type.stored().write(captured, writer);
    writer.flush();
  }

  /**
   * Decodes the encoded state as a restore would, and compares the result with the state. It needs
   * heap for another copy of the collections, but not of immutable values.
   *
   * @return what to warn of: a hash collection that has another order afterwards, or a heap that is
   *     too small for this check
   * @throws IllegalArgumentException if the state cannot be stored or restored, or if the restored
   *     one has another content or another defined order
   */
  public Optional<String> readBack() {
    capture.requireUnmasked();
    try {
      requireHeap(BYTES_PER_PART * partsOf(captured));
      return reordered()
          .map(
              it ->
                  it
                      + " has another order after a restart, because a constructor or a converter"
                      + " changes it, so replicas differ if apply() iterates over it. Let them keep"
                      + " the order");
    } catch (OutOfMemoryError e) { // all that the check has allocated is garbage now
      return Optional.of(
          "the heap is too small to check that the state can be restored. Give the JVM four times the size of the state");
    }
  }

  private static long partsOf(@Nullable Object captured) {
    long count = 1;
    if (captured instanceof Object[] parts) {
      for (Object part : parts) {
        count += partsOf(part);
      }
    }
    return count;
  }

  /**
   * Throws an {@link OutOfMemoryError} unless the heap has so much room. If garbage hides that, it
   * takes the room in soft references, which the JVM clears before any thread lacks memory.
   */
  private static void requireHeap(long bytes) {
    Runtime jvm = Runtime.getRuntime();
    if (bytes <= jvm.maxMemory() - jvm.totalMemory() + jvm.freeMemory()) {
      return;
    }
    SoftReference<Deque<byte[]>> room = new SoftReference<>(new ArrayDeque<>());
    for (long taken = 0; taken < bytes; taken += CHUNK_BYTES) {
      if (!add(room, new byte[CHUNK_BYTES])) {
        throw new OutOfMemoryError("the heap has no room for another copy of the state");
      }
    }
  }

  /** A method of its own, so that no variable keeps the chunks while the next one is allocated. */
  private static boolean add(SoftReference<Deque<byte[]>> room, byte[] chunk) {
    Deque<byte[]> chunks = room.get();
    return chunks != null && chunks.add(chunk);
  }

  private Optional<String> reordered() {
    ValuePath path = type.statePath("save and read back").sharing(isSharing);
    path.inOrder(ValuePath.Order.PRESENT).checkingAccessors(true);
    Object restored = type.stored().readBack(captured, path);
    path.requireUnmasked();
    String changed = path.firstChange();
    if (changed == null) {
      return Optional.empty();
    }
    StateSample other = type.sample(restored);
    if (other.digest() != digest()) {
      throw path.error(
          "a restore would change "
              + changed
              + ", because a constructor or a converter alters the stored value; let it keep"
              + " every value that apply() can produce");
    }
    if (other.orderDigest() == orderDigest()) {
      return Optional.empty();
    } else if (StateWalk.unordered(type.stored(), restored, Long.MAX_VALUE).isPresent()) {
      return Optional.of(changed); // It may be a hash collection, which promises no order.
    }
    throw path.error(
        "a restore would change the order of "
            + changed
            + ", because a constructor or a converter alters it; let them keep the order");
  }
}

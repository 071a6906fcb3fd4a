package io.github.multipaxos.node.storage;

import java.io.IOException;
import java.io.OutputStream;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/**
 * Leaves most of the time to the log while a snapshot is written beside commands: after each chunk,
 * it pauses three times as long as the chunk took. A share of the time suits any disk, which a
 * fixed rate would not, and makes a snapshot at most four times slower.
 */
final class PacedStream extends OutputStream {

  static final int CHUNK_BYTES = 1 << 20;

  private static final int PAUSE_FACTOR = 3;

  /** A chunk that met a stall of the disk says nothing about the snapshot's cost. */
  private static final long MAX_PAUSE_NANOS = 200_000_000;

  /** Commands that wait for a busy disk are not applied either, so a short lull does not count. */
  private static final long BUSY_NANOS = 1_000_000_000;

  private final OutputStream out;
  private final LongSupplier appliedThrough;
  private final BooleanSupplier isUrgent;
  private final LongSupplier nanos;
  private final LongConsumer pause;
  private long slot;
  private long busyUntil;
  private long chunkBegan;
  private int chunkBytes;

  /**
   * Creates a stream that begins its first chunk now.
   *
   * @param isUrgent whether to do without pauses
   * @param pause waits for a number of nanoseconds
   */
  PacedStream(
      OutputStream out,
      LongSupplier appliedThrough,
      BooleanSupplier isUrgent,
      LongSupplier nanos,
      LongConsumer pause) {
    this.out = out;
    this.appliedThrough = appliedThrough;
    this.isUrgent = isUrgent;
    this.nanos = nanos;
    this.pause = pause;
    this.slot = appliedThrough.getAsLong();
    this.chunkBegan = nanos.getAsLong();
    this.busyUntil = chunkBegan;
  }

  @Override
  public void write(int value) throws IOException {
    write(new byte[] {(byte) value}, 0, 1);
  }

  @Override
  public void write(byte[] from, int offset, int count) throws IOException {
    for (int done = 0; done < count; ) {
      int more = Math.min(count - done, CHUNK_BYTES - chunkBytes);
      out.write(from, offset + done, more);
      done += more;
      chunkBytes += more;
      if (chunkBytes == CHUNK_BYTES) {
        endChunk();
      }
    }
  }

  private void endChunk() {
    long now = nanos.getAsLong();
    long applied = appliedThrough.getAsLong();
    if (applied != slot) {
      slot = applied;
      busyUntil = now + BUSY_NANOS;
    }
    if (busyUntil - now > 0 && !isUrgent.getAsBoolean()) {
      pause.accept(Math.min(MAX_PAUSE_NANOS, PAUSE_FACTOR * (now - chunkBegan)));
    }
    chunkBegan = nanos.getAsLong();
    chunkBytes = 0;
  }

  @Override
  public void flush() throws IOException {
    out.flush();
  }

  @Override
  public void close() throws IOException {
    out.close();
  }
}

package io.github.multipaxos.node.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Random;
import org.junit.jupiter.api.Test;

class PacedStreamTest {

  private static final int CHUNKS = 4;

  private final byte[] snapshot = new byte[CHUNKS * PacedStream.CHUNK_BYTES + 7];
  private long nanos;
  private long nanosPerByte = 1;
  private long pausedNanos;
  private long slot;
  private boolean appliesCommands = true;
  private boolean isUrgent;

  private final ByteArrayOutputStream disk =
      new ByteArrayOutputStream() {
        @Override
        public synchronized void write(byte[] from, int offset, int count) {
          super.write(from, offset, count);
          nanos += nanosPerByte * count;
          slot += appliesCommands ? 1 : 0;
        }
      };

  private void writeSnapshot() throws IOException {
    new Random(1).nextBytes(snapshot);
    try (PacedStream out =
        new PacedStream(disk, () -> slot, () -> isUrgent, () -> nanos, this::pause)) {
      out.write(snapshot[0]);
      out.write(snapshot, 1, snapshot.length - 1);
    }
    assertThat(disk.toByteArray()).isEqualTo(snapshot);
  }

  private void pause(long length) {
    pausedNanos += length;
    nanos += length;
  }

  @Test
  void takesAQuarterOfTheTimeBesideCommands() throws IOException {
    writeSnapshot();

    assertThat(pausedNanos).isEqualTo(3L * CHUNKS * PacedStream.CHUNK_BYTES);
  }

  @Test
  void neverPausesOnAnIdleNode() throws IOException {
    appliesCommands = false;
    writeSnapshot();

    assertThat(pausedNanos).isZero();
  }

  @Test
  void neverPausesWhenItIsUrgent() throws IOException {
    isUrgent = true;
    writeSnapshot();

    assertThat(pausedNanos).isZero();
  }

  @Test
  void doesNotMultiplyAStallOfTheDisk() throws IOException {
    nanosPerByte = 10_000;
    writeSnapshot();

    assertThat(pausedNanos).isEqualTo(CHUNKS * 200_000_000L);
  }
}

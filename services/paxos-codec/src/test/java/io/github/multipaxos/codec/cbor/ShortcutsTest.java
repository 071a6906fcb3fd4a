package io.github.multipaxos.codec.cbor;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Codec;
import io.github.multipaxos.codec.CborCodec;
import io.github.multipaxos.codec.CborSnapshots;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.Test;

/** Checks the faster ways for usual values at their limits. Snapshots are written the long way. */
class ShortcutsTest {

  record Numbers(long whole, int small, String text) {}

  record Wide(
      int a,
      int b,
      int c,
      int d,
      int e,
      int f,
      int g,
      int h,
      int i,
      int j,
      int k,
      int l,
      int m,
      int n,
      int o,
      int p,
      int q,
      int r,
      int s,
      int t,
      int u,
      int v,
      int w,
      int x) {}

  private static <T> void assertCopies(Class<T> type, T value) throws IOException {
    Codec<T> codec = CborCodec.of(type);
    CborSnapshots<T> snapshots = CborSnapshots.of(type);
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    snapshots.capture(value).writeTo(out);
    byte[] bytes = out.toByteArray();

    assertThat(codec.encode(value)).isEqualTo(bytes);
    assertThat(codec.encode(value)).as("with its size expected").isEqualTo(bytes);
    assertThat(codec.decode(ByteBuffer.wrap(bytes).asReadOnlyBuffer())).isEqualTo(value);
    assertThat(snapshots.restore(new ByteArrayInputStream(bytes))).isEqualTo(value);
  }

  @Test
  void keepsNumbersOfEveryWidthAndTextsBeyondAscii() throws IOException {
    for (long limit : new long[] {0, 24, 1 << 8, 1 << 16, 1L << 31, 1L << 32, Long.MAX_VALUE}) {
      for (long number : new long[] {limit - 1, limit, -limit}) {
        assertCopies(
            Numbers.class, new Numbers(number, (int) number, "a" + (char) (number & 0x1FF)));
      }
    }
  }

  @Test
  void countsMoreComponentsThanTheFirstByteHolds() throws IOException {
    assertCopies(
        Wide.class,
        new Wide(
            0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16, 17, 18, 19, 20, 21, 22, 23));
  }

  @Test
  void tellsApartNamesOfEveryLengthThatDifferAtTheirEnd() {
    for (int length = 0; length < 30; length++) {
      ValuePath path = new ValuePath("test", String.class);
      EncodedName name = new EncodedName("n".repeat(length) + "a");
      CborWriter out = new CborWriter(path);
      out.writeName(name);
      out.writeInteger(-1);
      CborReader in = new CborReader(ByteBuffer.wrap(out.toByteArray()), path);

      assertThat(in.skipIf(new EncodedName("n".repeat(length) + "b"))).isFalse();
      assertThat(in.skipIf(name)).isTrue();
      assertThat(in.readInteger()).isEqualTo(-1);
    }
  }

  private static final AtomicInteger READS = new AtomicInteger();

  record Watched(long number) {
    @Override
    public long number() {
      READS.incrementAndGet();
      return number;
    }
  }

  record State(List<Watched> entries) {}

  @Test
  void looksIntoImmutableEntriesOnlyAfterThePause() {
    State state = new State(List.of(new Watched(1)));

    LongSupplier digest = CborState.<State>of(State.class).digestLater(state);

    assertThat(READS).hasValue(0);
    assertThat(digest.getAsLong()).isNotZero();
    assertThat(READS).hasValue(1);
  }
}

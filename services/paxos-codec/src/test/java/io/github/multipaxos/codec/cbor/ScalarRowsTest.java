package io.github.multipaxos.codec.cbor;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ScalarRowsTest {

  private static void assertLikeTheCodec(Object value) {
    CborWriter out = new CborWriter(new ValuePath("encode", value.getClass()));
    ScalarTypes.of(value.getClass()).encode(value, out);
    byte[] bytes = out.finish();

    assertThat(ScalarRows.encode(value.getClass(), value))
        .isEqualTo(value.toString().contains("€") || value.toString().length() > 64 ? null : bytes);
    assertThat(ScalarRows.decode(value.getClass(), bytes)).isEqualTo(value);
  }

  @Test
  void haveTheBytesOfTheCodecAtEveryWidth() {
    for (long edge :
        new long[] {0, 23, 64, 0xFF, 0xFFFF, Integer.MAX_VALUE, 0xFFFF_FFFFL, Long.MAX_VALUE}) {
      for (long number : new long[] {edge, edge + 1, ~edge, ~edge - 1}) {
        assertLikeTheCodec(number);
        assertLikeTheCodec((int) number);
        assertLikeTheCodec("a".repeat((int) number & 0x1FFFF));
        assertLikeTheCodec("€".repeat((int) number & 0xFF));
      }
    }
  }

  @Test
  void leaveAValueOfAnotherClassToTheCodec() {
    assertThat(ScalarRows.encode(Long.class, 5)).isNull();
  }
}

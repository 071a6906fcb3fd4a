package io.github.multipaxos.codec.cbor;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.HexFormat;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares the bytes with the examples in appendix A of RFC 8949. */
class CborWriterTest {

  private final ValuePath path = new ValuePath("test", String.class);
  private final CborWriter out = new CborWriter(path);

  private String written() {
    return HexFormat.of().formatHex(out.toByteArray());
  }

  private CborReader reader() {
    return new CborReader(ByteBuffer.wrap(out.toByteArray()), path);
  }

  @ParameterizedTest
  @CsvSource({
    "0, 00",
    "1, 01",
    "10, 0a",
    "23, 17",
    "24, 1818",
    "25, 1819",
    "100, 1864",
    "255, 18ff",
    "256, 190100",
    "1000, 1903e8",
    "65535, 19ffff",
    "65536, 1a00010000",
    "1000000, 1a000f4240",
    "4294967295, 1affffffff",
    "4294967296, 1b0000000100000000",
    "1000000000000, 1b000000e8d4a51000",
    "9223372036854775807, 1b7fffffffffffffff",
    "-1, 20",
    "-10, 29",
    "-100, 3863",
    "-1000, 3903e7",
    "-9223372036854775808, 3b7fffffffffffffff",
  })
  void writesIntegers(long value, String expected) {
    out.writeInteger(value);

    assertThat(written()).isEqualTo(expected);
    assertThat(reader().readInteger()).isEqualTo(value);
  }

  @ParameterizedTest
  @CsvSource({
    "1.1, fb3ff199999999999a",
    "-4.1, fbc010666666666666",
    "1.0e+300, fb7e37e43c8800759c",
    "Infinity, fb7ff0000000000000",
    "NaN, fb7ff8000000000000",
  })
  void writesFloats(Double value, String expected) {
    out.writeDouble(value);

    assertThat(written()).isEqualTo(expected);
    assertThat(reader().readDouble()).isEqualTo(value);
  }

  @ParameterizedTest
  @CsvSource({
    "'', 60",
    "a, 6161",
    "IETF, 6449455446",
    "'\"\\', 62225c",
    "\u00fc, 62c3bc",
    "\u6c34, 63e6b0b4",
    "\ud800\udd51, 64f0908591",
  })
  void writesTexts(String value, String expected) {
    out.writeText(value);

    assertThat(written()).isEqualTo(expected);
    assertThat(reader().readText()).isEqualTo(value);
  }

  @ParameterizedTest
  @CsvSource({"false, f4", "true, f5"})
  void writesBooleans(boolean value, String expected) {
    out.writeBoolean(value);

    assertThat(written()).isEqualTo(expected);
    assertThat(reader().readBoolean()).isEqualTo(value);
  }

  @ParameterizedTest
  @CsvSource({"'', 40", "01020304, 4401020304"})
  void writesByteStrings(String value, String expected) {
    out.writeBytes(HexFormat.of().parseHex(value));

    assertThat(written()).isEqualTo(expected);
    assertThat(reader().readBytes()).isEqualTo(HexFormat.of().parseHex(value));
  }

  /** Writes {@code {"a": 1, "b": [2, 3]}}. */
  @ParameterizedTest
  @CsvSource("a26161016162820203")
  void writesMapsAndArrays(String expected) {
    out.startMap(2);
    out.writeText("a");
    out.writeInteger(1);
    out.writeText("b");
    out.startArray(2);
    out.writeInteger(2);
    out.writeInteger(3);
    out.end();
    out.end();

    assertThat(written()).isEqualTo(expected);
    CborReader in = reader();
    in.skip();
    in.finish();
  }
}

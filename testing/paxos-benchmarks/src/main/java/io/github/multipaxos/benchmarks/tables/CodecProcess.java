package io.github.multipaxos.benchmarks.tables;

import io.github.multipaxos.Codec;
import io.github.multipaxos.benchmarks.paxos.Order;
import io.github.multipaxos.codec.CborCodec;
import io.github.multipaxos.testkit.process.Answers;
import io.github.multipaxos.testkit.process.Line;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;

/** A process that encodes and decodes the record of the benchmarks. */
final class CodecProcess implements Answers {

  /** The results are kept, so that the compiler cannot drop the work. */
  private final byte[][] encoded = new byte[64][];

  private final Order[] decoded = new Order[encoded.length];
  private final Map<String, Codec<Order>> codecs = new HashMap<>();

  private CodecProcess() {
    var _ = RowsProcess.cpuNanos(); // The first call loads classes, which must not be timed.
  }

  /** The argument is the directory. */
  public static void main(String[] args) {
    Answers.serve(Path.of(args[0]), CodecProcess::new);
  }

  /** Returns an order of 128 bytes without using a codec, which would warm it up. */
  static Order order() {
    return new Order.Place(4_711_042, "article-20931", 3, 12_990, "n".repeat(58));
  }

  /** Fails unless both codecs write the same bytes for an order, and read them back. */
  static void requireSameBytes(Order order) {
    byte[] library = Order.CODEC.encode(order);
    byte[] manual = new PlaceCodec().encode(order);
    if (!Arrays.equals(library, manual)
        || !new PlaceCodec().decode(ByteBuffer.wrap(library)).equals(order)) {
      throw new IllegalStateException(
          "PlaceCodec does not match the bytes of CborCodec: " + HexFormat.of().formatHex(library));
    }
  }

  /** Makes round trips. The elapsed time of the first request includes creating the codec. */
  @Override
  public Line answer(Line request) {
    int trips = request.count("trips");
    Arrays.fill(decoded, order());
    long began = System.nanoTime();
    Codec<Order> codec =
        codecs.computeIfAbsent(
            request.text("codec"),
            name -> name.equals("library") ? CborCodec.of(Order.class) : new PlaceCodec());
    long start = RowsProcess.cpuNanos();
    encode(codec, trips);
    long middle = RowsProcess.cpuNanos();
    decode(codec, trips);
    long end = RowsProcess.cpuNanos();
    long elapsed = System.nanoTime() - began;
    return Line.of("figures")
        .with("encode", middle - start)
        .with("decode", end - middle)
        .with("both", end - start)
        .with("elapsed", elapsed);
  }

  private void encode(Codec<Order> codec, int times) {
    for (int i = 0; i < times; i++) {
      encoded[i & 63] = codec.encode(decoded[i & 63]);
    }
  }

  private void decode(Codec<Order> codec, int times) {
    for (int i = 0; i < times; i++) {
      decoded[i & 63] = codec.decode(ByteBuffer.wrap(encoded[i & 63]));
    }
  }
}

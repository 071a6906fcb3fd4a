package io.github.multipaxos.benchmarks.paxos;

import io.github.multipaxos.Codec;
import io.github.multipaxos.codec.CborCodec;

/** The commands of the benchmark of the codec, with components as an application has them. */
public sealed interface Order {

  Codec<Order> CODEC = CborCodec.of(Order.class);

  /** The measured command. */
  record Place(long customer, String article, int quantity, long cents, String note)
      implements Order {}

  /** Never proposed: an application has several kinds, and the codec must choose among them. */
  record Cancel(long number) implements Order {}

  /** The result of a command. */
  record Receipt(long number) {}

  /** Returns the longest command whose encoding has at most this size, or else the shortest. */
  static Order ofSize(int bytes) {
    int length = Math.max(0, bytes - CODEC.encode(withNote(0)).length);
    while (length > 0 && CODEC.encode(withNote(length)).length > bytes) {
      length--; // a longer text has a longer header
    }
    return withNote(length);
  }

  private static Order withNote(int length) {
    return new Place(4_711_042, "article-20931", 3, 12_990, "n".repeat(length));
  }
}

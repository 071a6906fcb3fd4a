package io.github.multipaxos.benchmarks.accounts;

import io.github.multipaxos.Codec;
import io.github.multipaxos.codec.CborCodec;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** The commands of the bank. */
public sealed interface Payment {

  Codec<Payment> CODEC = CborCodec.of(Payment.class);

  int ACCOUNTS = 10_000;

  /** The measured command. It adds to the account {@code to}; the payer is with another bank. */
  record Credit(String from, String to, long cents, String reference) implements Payment {}

  /** Never proposed: an application has several kinds, and the codec must choose among them. */
  record Close(String account) implements Payment {}

  /** The result of a command. */
  record Balance(long cents) {}

  /**
   * Returns a source of credits to random accounts. Each is the longest whose encoding has at most
   * this size, or else the shortest.
   */
  static Supplier<Credit> random(int bytes, Function<Credit, byte[]> encoding) {
    int length = Math.max(0, bytes - encoding.apply(credit(0, "")).length);
    while (length > 0 && encoding.apply(credit(0, "r".repeat(length))).length > bytes) {
      length--; // A longer text has a longer header.
    }
    String reference = "r".repeat(length);
    List<Credit> all = IntStream.range(0, ACCOUNTS).mapToObj(it -> credit(it, reference)).toList();
    return () -> all.get(ThreadLocalRandom.current().nextInt(ACCOUNTS));
  }

  private static Credit credit(int account, String reference) {
    return new Credit(
        "account-200012345678", "account-" + (100_000_000_000L + account), 125_000, reference);
  }
}

package io.github.multipaxos.benchmarks.accounts;

import io.github.multipaxos.benchmarks.accounts.Payment.Credit;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;

/** The bank with a {@code ByteBuffer} and a {@code HashMap}. It has no undo and no digest. */
public final class HandBank {

  private final Map<String, Long> balances = new HashMap<>();

  public static byte[] encode(Credit credit) {
    byte[] from = credit.from().getBytes(StandardCharsets.UTF_8);
    byte[] to = credit.to().getBytes(StandardCharsets.UTF_8);
    byte[] reference = credit.reference().getBytes(StandardCharsets.UTF_8);
    return ByteBuffer.allocate(
            3 * Integer.BYTES + Long.BYTES + from.length + to.length + reference.length)
        .putInt(from.length)
        .put(from)
        .putInt(to.length)
        .put(to)
        .putLong(credit.cents())
        .putInt(reference.length)
        .put(reference)
        .array();
  }

  public static Credit decode(ByteBuffer in) {
    return new Credit(text(in), text(in), in.getLong(), text(in));
  }

  private static String text(ByteBuffer in) {
    byte[] utf8 = new byte[in.getInt()];
    in.get(utf8);
    return new String(utf8, StandardCharsets.UTF_8);
  }

  /** Returns a source of random commands of this size, each of which it encodes anew. */
  public static Supplier<byte[]> commands(int bytes) {
    Supplier<Credit> credits = Payment.random(bytes, HandBank::encode);
    return () -> encode(credits.get());
  }

  /** Returns the new balance. */
  public Long apply(Credit credit) {
    return balances.merge(credit.to(), credit.cents(), Math::addExact);
  }

  public HandBank copy() {
    HandBank copy = new HandBank();
    copy.balances.putAll(balances);
    return copy;
  }

  public void writeTo(DataOutput out) throws IOException {
    out.writeInt(balances.size());
    for (Map.Entry<String, Long> account : balances.entrySet()) {
      out.writeUTF(account.getKey());
      out.writeLong(account.getValue());
    }
  }

  public void readFrom(DataInput in) throws IOException {
    balances.clear();
    for (int left = in.readInt(); left > 0; left--) {
      balances.put(in.readUTF(), in.readLong());
    }
  }
}

package io.github.multipaxos.table.format;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;

/**
 * Hashes a row. The digest of a state is the sum of these hashes (rule TB8). Snapshots record it
 * and releases compare it, so another function needs another {@link #VERSION}.
 */
public final class RowHash {

  /** Added to the version of the digest, which keeps it apart from that of a RecordMachine. */
  public static final int VERSION = 0x7AB1_0001;

  private static final long GOLDEN_RATIO = 0x9E37_79B9_7F4A_7C15L;
  private static final VarHandle WORD =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

  private RowHash() {}

  /** Returns what the hashes of all rows of a component begin with. */
  public static long seed(String storedName) {
    return add(0, storedName.getBytes(StandardCharsets.UTF_8));
  }

  /** Continues a hash with some bytes and their number. */
  public static long add(long before, byte[] bytes) {
    long hash = add(before, bytes.length);
    int at = 0;
    for (; at + Long.BYTES <= bytes.length; at += Long.BYTES) {
      hash = add(hash, (long) WORD.get(bytes, at));
    }
    long rest = 0;
    for (; at < bytes.length; at++) {
      rest = rest << Byte.SIZE | (bytes[at] & 0xFF);
    }
    return add(hash, rest);
  }

  /** Continues a hash with a number, by the mixing function of SplitMix64. */
  public static long add(long before, long word) {
    long hash = (before + GOLDEN_RATIO) ^ word;
    hash = (hash ^ hash >>> 30) * 0xBF58_476D_1CE4_E5B9L;
    hash = (hash ^ hash >>> 27) * 0x94D0_49BB_1331_11EBL;
    return hash ^ hash >>> 31;
  }
}

package io.github.multipaxos.node.state;

import io.github.multipaxos.node.state.hash.AppliedResults;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * What a {@link io.github.multipaxos.DiskState} stores with the effects of a slot.
 *
 * @param incarnation the id of the node's data directory. A slot means nothing in another log
 * @param slot the last slot whose effects the store holds
 * @param hash the rolling hash of the decrees up to that slot
 * @param results the hash of the results, which a node that skips commands cannot compute
 */
record SlotMark(long incarnation, long slot, long hash, AppliedResults.Mark results) {

  private static final byte FORMAT = 1;
  private static final int CHECKSUM_AT = 42;
  private static final int BYTES = CHECKSUM_AT + Integer.BYTES;

  byte[] encode() {
    ByteBuffer to = ByteBuffer.allocate(BYTES).put(FORMAT);
    to.putLong(incarnation).putLong(slot).putLong(hash);
    to.putLong(results.version()).put((byte) (results.isComplete() ? 1 : 0));
    to.putLong(results.hash());
    return to.putInt(checksum(to.array())).array();
  }

  /** Returns empty if the bytes are damaged, or have another format. */
  static Optional<SlotMark> decode(byte[] bytes) {
    ByteBuffer from = ByteBuffer.wrap(bytes);
    if (bytes.length != BYTES
        || from.get() != FORMAT
        || from.getInt(CHECKSUM_AT) != checksum(bytes)) {
      return Optional.empty();
    }
    return Optional.of(
        new SlotMark(
            from.getLong(),
            from.getLong(),
            from.getLong(),
            new AppliedResults.Mark(from.getLong(), from.get() != 0, from.getLong())));
  }

  private static int checksum(byte[] bytes) {
    CRC32C crc = new CRC32C();
    crc.update(bytes, 0, CHECKSUM_AT);
    return (int) crc.getValue();
  }
}

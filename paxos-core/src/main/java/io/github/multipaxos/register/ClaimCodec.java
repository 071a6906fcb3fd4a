package io.github.multipaxos.register;

import io.github.multipaxos.Codec;
import io.github.multipaxos.model.Bytes;
import java.nio.ByteBuffer;

/**
 * Encodes a claim: one byte for the format version, two bytes for the size of the key, the key in
 * UTF-8, and the value.
 */
final class ClaimCodec implements Codec<Claim> {

  private static final byte VERSION = 1;
  private static final int HEAD_BYTES = 3;

  @Override
  public byte[] encode(Claim claim) {
    byte[] key = KeyEncoding.encode(claim.key());
    ByteBuffer bytes = ByteBuffer.allocate(HEAD_BYTES + key.length + claim.value().size());
    bytes.put(VERSION).putShort((short) key.length).put(key);
    claim.value().copyTo(bytes);
    return bytes.array();
  }

  @Override
  public Claim decode(ByteBuffer bytes) {
    byte version = bytes.get();
    if (version != VERSION) {
      throw new IllegalArgumentException(
          "register claim has version "
              + version
              + ", but this node reads only version "
              + VERSION
              + "; upgrade this node");
    }
    int keyBytes = Short.toUnsignedInt(bytes.getShort());
    String key = KeyEncoding.decode(bytes.slice(bytes.position(), keyBytes));
    bytes.position(bytes.position() + keyBytes);
    byte[] value = new byte[bytes.remaining()]; // a copy, so that the batch is not retained
    bytes.get(value);
    return new Claim(key, Bytes.wrap(value));
  }
}

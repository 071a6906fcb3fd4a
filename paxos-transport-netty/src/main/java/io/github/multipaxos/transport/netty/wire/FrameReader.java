package io.github.multipaxos.transport.netty.wire;

import java.nio.ByteBuffer;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Splits a stream of bytes into frame bodies. The bytes arrive in pieces of any size. Each byte is
 * copied once, into the body array; decoded payloads are views of that array.
 *
 * <p>The body length in the frame header has its own checksum, which is checked before the body is
 * allocated. The checksum of the body is checked before the body is returned. Not thread-safe.
 */
public final class FrameReader {

  /**
   * The size of the header in front of each body. The header has three four-byte fields: the body
   * length, the checksum of that length, and the checksum of the body.
   */
  public static final int HEADER_BYTES = 12;

  private static final int LENGTH_CRC = 4;
  private static final int BODY_CRC = 8;

  private final byte[] header = new byte[HEADER_BYTES];
  private final CRC32C crc = new CRC32C();
  private int maxBodyBytes;
  private byte @Nullable [] body;
  private int filledBytes; // of the body, or of the header while there is no body

  /** Creates a reader for frames with bodies of at most {@code maxBodyBytes}. */
  public FrameReader(int maxBodyBytes) {
    this.maxBodyBytes = maxBodyBytes;
  }

  /** Sets the maximum body size for subsequent frames. */
  public void limit(int maxBodyBytes) {
    this.maxBodyBytes = maxBodyBytes;
  }

  /** Returns whether a frame has been partially received. */
  public boolean isMidFrame() {
    return body != null || filledBytes > 0;
  }

  /**
   * Reads bytes until a frame is complete.
   *
   * @return the body of a complete frame, or null if the frame is incomplete at the end of {@code
   *     in}
   * @throws MalformedFrameException if the frame is too long or a checksum is wrong. The reader
   *     cannot be used afterwards
   */
  public byte @Nullable [] read(ByteBuffer in) throws MalformedFrameException {
    while (fill(body == null ? header : body, in)) {
      filledBytes = 0;
      if (body != null) {
        return finish(body);
      }
      body = new byte[checkedLength()];
    }
    return null;
  }

  /** Returns whether {@code target} is full. */
  private boolean fill(byte[] target, ByteBuffer in) {
    int taken = Math.min(target.length - filledBytes, in.remaining());
    in.get(target, filledBytes, taken);
    filledBytes += taken;
    return filledBytes == target.length;
  }

  private int field(int at) {
    return header[at] << 24
        | (header[at + 1] & 0xFF) << 16
        | (header[at + 2] & 0xFF) << 8
        | (header[at + 3] & 0xFF);
  }

  private int checkedLength() throws MalformedFrameException {
    int length = field(0);
    if (checksumOf(header, Integer.BYTES) != field(LENGTH_CRC)) {
      throw new MalformedFrameException("a length with a wrong checksum");
    }
    if (length < 0 || length > maxBodyBytes) {
      throw new MalformedFrameException(
          "a frame of "
              + Integer.toUnsignedString(length)
              + " bytes, more than the limit of "
              + maxBodyBytes);
    }
    return length;
  }

  private byte[] finish(byte[] complete) throws MalformedFrameException {
    if (checksumOf(complete, complete.length) != field(BODY_CRC)) {
      throw new MalformedFrameException(
          "a frame of " + complete.length + " bytes with a wrong checksum");
    }
    body = null;
    return complete;
  }

  private int checksumOf(byte[] bytes, int count) {
    crc.reset();
    crc.update(bytes, 0, count);
    return (int) crc.getValue();
  }
}

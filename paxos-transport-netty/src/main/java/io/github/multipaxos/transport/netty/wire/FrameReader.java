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

  private final ByteBuffer header = ByteBuffer.allocate(HEADER_BYTES);
  private int maxBodyBytes;
  private byte @Nullable [] body;
  private int filledBytes;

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
    return header.position() > 0;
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
    if (body == null) {
      fill(header, in);
      if (header.hasRemaining()) {
        return null;
      }
      body = new byte[checkedLength()];
      filledBytes = 0;
    }
    int taken = Math.min(body.length - filledBytes, in.remaining());
    in.get(body, filledBytes, taken);
    filledBytes += taken;
    return filledBytes < body.length ? null : finish(body);
  }

  private static void fill(ByteBuffer target, ByteBuffer in) {
    while (target.hasRemaining() && in.hasRemaining()) {
      target.put(in.get());
    }
  }

  private int checkedLength() throws MalformedFrameException {
    int length = header.getInt(0);
    if (checksumOf(header.array(), Integer.BYTES) != header.getInt(LENGTH_CRC)) {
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
    if (checksumOf(complete, complete.length) != header.getInt(BODY_CRC)) {
      throw new MalformedFrameException(
          "a frame of " + complete.length + " bytes with a wrong checksum");
    }
    header.clear();
    body = null;
    return complete;
  }

  private static int checksumOf(byte[] bytes, int count) {
    CRC32C crc = new CRC32C();
    crc.update(bytes, 0, count);
    return (int) crc.getValue();
  }
}

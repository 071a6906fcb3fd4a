package io.github.multipaxos.transport.netty.mesh;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.github.multipaxos.transport.netty.wire.MalformedFrameException;
import io.netty.buffer.ByteBuf;
import java.nio.ByteBuffer;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * What two hosts say before TLS and the handshake of a group other than main: the caller names the
 * group, and the other host answers. An {@link Inquiry} begins with one too. {@code
 * docs/internals/wire.md} has the layout.
 *
 * @param version the version of the preface. All versions have this layout
 * @param kind {@link #CALL}, {@link #INQUIRY}, or the answer
 * @param revision in an answer, a number that changes whenever the host starts a group
 * @param group the name of the group; with {@link #OTHER_CASE}, as the answering host spells it
 */
record Preface(int version, int kind, int revision, String group) {

  /** The letters {@code MPXG}. No frame of a handshake and no TLS record begins with an M. */
  static final int MAGIC = 0x4d505847;

  static final int VERSION = 1;

  /** The version of an inquiry. */
  static final int INQUIRY_VERSION = 2;

  static final int CALL = 0;
  static final int ACCEPTED = 1;
  static final int UNKNOWN_GROUP = 2;
  static final int OTHER_CASE = 3;
  static final int UNKNOWN_VERSION = 4;
  static final int INQUIRY = 5;

  private static final int MAX_NAME_BYTES = 64;
  private static final int HEAD_BYTES = 11;
  private static final Pattern NAME = Pattern.compile("[A-Za-z0-9._-]{1," + MAX_NAME_BYTES + "}");

  static Preface call(String group) {
    return new Preface(VERSION, CALL, 0, group);
  }

  /** Returns the call or an answer of an inquiry, whose name says whether the sender uses TLS. */
  static Preface inquiry(int kind, boolean isEncrypted) {
    return new Preface(INQUIRY_VERSION, kind, 0, isEncrypted ? "tls" : "plain");
  }

  static boolean isName(String group) {
    return NAME.matcher(group).matches();
  }

  /** Returns whether the bytes, however few, agree with the beginning of a preface. */
  static boolean mayBegin(ByteBuf bytes) {
    for (int i = 0; i < Math.min(Integer.BYTES, bytes.readableBytes()); i++) {
      if (bytes.getByte(bytes.readerIndex() + i) != (byte) (MAGIC >> (24 - 8 * i))) {
        return false;
      }
    }
    return true;
  }

  /**
   * Takes a preface from bytes that {@linkplain #mayBegin may begin} one. Takes nothing and returns
   * null if it is incomplete.
   */
  static @Nullable Preface read(ByteBuf bytes) throws MalformedFrameException {
    if (bytes.readableBytes() < HEAD_BYTES) {
      return null;
    }
    int length = bytes.getUnsignedByte(bytes.readerIndex() + HEAD_BYTES - 1);
    if (length == 0 || length > MAX_NAME_BYTES) {
      throw new MalformedFrameException("a preface with a name of " + length + " bytes");
    }
    if (bytes.readableBytes() < HEAD_BYTES + length + Integer.BYTES) {
      return null;
    }
    byte[] body = new byte[HEAD_BYTES + length];
    bytes.readBytes(body);
    if (bytes.readInt() != checksumOf(body, body.length)) {
      throw new MalformedFrameException("a preface with a wrong checksum");
    }
    String group = new String(body, HEAD_BYTES, length, ISO_8859_1);
    if (!isName(group)) { // which must not reach the log
      throw new MalformedFrameException("a preface with a name that no group can have");
    }
    ByteBuffer head = ByteBuffer.wrap(body).position(Integer.BYTES);
    return new Preface(head.get() & 0xff, head.get() & 0xff, head.getInt(), group);
  }

  byte[] toArray() {
    ByteBuffer bytes = ByteBuffer.allocate(HEAD_BYTES + group.length() + Integer.BYTES);
    bytes.putInt(MAGIC).put((byte) version).put((byte) kind).putInt(revision);
    bytes.put((byte) group.length()).put(group.getBytes(ISO_8859_1));
    return bytes.putInt(checksumOf(bytes.array(), bytes.position())).array();
  }

  static int checksumOf(byte[] bytes, int count) {
    CRC32C crc = new CRC32C();
    crc.update(bytes, 0, count);
    return (int) crc.getValue();
  }
}

package io.github.multipaxos.commit.participant;

import io.github.multipaxos.Codec;
import io.github.multipaxos.model.Bytes;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;

/** What the formats of commands, replies and snapshots have in common. */
final class Fields {

  private Fields() {}

  interface Writer {
    void write(DataOutputStream out) throws IOException;
  }

  interface Reader<T> {
    T read(DataInputStream in) throws IOException;
  }

  /** Returns a message that begins with the number of its format. */
  static byte[] encode(int format, Writer body) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try {
      bytes.write(format);
      body.write(new DataOutputStream(bytes));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return bytes.toByteArray();
  }

  /** Reads a whole message, or throws an {@link IllegalArgumentException}. */
  static <T> T decode(String what, int format, ByteBuffer bytes, Reader<T> body) {
    DataInputStream in = new DataInputStream(new ByteArrayInputStream(Codec.bytes().decode(bytes)));
    try {
      int found = in.readUnsignedByte();
      if (found != format) {
        throw new IOException("it has format " + found + ", but this release reads only " + format);
      }
      T message = body.read(in);
      if (in.available() > 0) {
        throw new IOException("it is too long");
      }
      return message;
    } catch (IOException e) {
      throw new IllegalArgumentException(
          "not a "
              + what
              + " of a ParticipantMachine: "
              + (e instanceof EOFException ? "it is too short" : e.getMessage())
              + "; use the same codec and release on every member and client",
          e);
    }
  }

  static void writeBytes(DataOutputStream out, byte[] bytes) throws IOException {
    out.writeInt(bytes.length);
    out.write(bytes);
  }

  /** Allocates only what the stream has, whatever length it claims. */
  static Bytes readBytes(DataInputStream in) throws IOException {
    int length = in.readInt();
    byte[] bytes = in.readNBytes(Math.max(0, length));
    if (bytes.length != length) {
      throw new EOFException("a field of " + length + " bytes is cut off");
    }
    return Bytes.wrap(bytes);
  }

  /** Reads a constant by its position, which the enum therefore must keep. */
  static <E> E readConstant(DataInputStream in, E[] constants) throws IOException {
    int code = in.readUnsignedByte();
    if (code >= constants.length) {
      throw new IOException("it has the unknown code " + code);
    }
    return constants[code];
  }
}

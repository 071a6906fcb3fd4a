package io.github.multipaxos.transport.netty.mesh;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.github.multipaxos.model.ClusterId;
import io.github.multipaxos.model.Member;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.transport.netty.shared.SharedPort;
import io.github.multipaxos.transport.netty.wire.FrameReader;
import io.github.multipaxos.transport.netty.wire.MalformedFrameException;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.nio.ByteBuffer;

/**
 * The first frame of an inquiry: who asks whom. A {@link Verdict}, the question and the answer
 * follow. {@code docs/internals/wire.md} has the layout.
 *
 * @param cluster the cluster of the asking host
 * @param from the id of the asking host
 * @param to the host that it wants to ask, with the address that it has dialled
 * @param isFleet whether that address comes from the template of a fleet
 * @param questionBytes the length of the question
 */
record Inquiry(ClusterId cluster, int from, Member to, boolean isFleet, int questionBytes) {

  static final int MAX_BYTES = 1024;

  private static final int HEAD_BYTES = 14;

  /** Whether the question may follow. The ordinal is sent. */
  enum Verdict {
    PROCEED(""),
    OTHER_CLUSTER(
        "it belongs to a cluster with another name; check the setting cluster, and the address"),
    WRONG_CERTIFICATE("it refuses the certificate of this host; see its log"),
    OTHER_HOST("another host has that address; check the address"),
    OTHER_ADDRESS("the host that is reached has another address in its settings; see its log"),
    BUSY("it has too many inquiries");

    private final String reason;

    Verdict(String reason) {
      this.reason = reason;
    }

    /** Returns what the asking host tells its operator. */
    String reason() {
      return reason;
    }

    @SuppressWarnings("EnumOrdinal") // a stored sample fixes the order
    byte[] toArray() {
      return new byte[] {(byte) ordinal()};
    }

    static Verdict read(byte[] body) throws MalformedFrameException {
      if (body.length != 1 || body[0] < 0 || body[0] >= values().length) {
        throw new MalformedFrameException("an unknown verdict");
      }
      return values()[body[0]];
    }
  }

  byte[] toArray() {
    byte[] names = (cluster.name() + to.address()).getBytes(UTF_8);
    return ByteBuffer.allocate(HEAD_BYTES + names.length)
        .putInt(from)
        .putInt(to.id().value())
        .putInt(questionBytes)
        .put((byte) (isFleet ? 1 : 0))
        .put((byte) cluster.name().length())
        .put(names)
        .array();
  }

  static Inquiry read(byte[] body) throws MalformedFrameException {
    if (body.length < HEAD_BYTES) {
      throw new MalformedFrameException("an inquiry that is too short");
    }
    ByteBuffer head = ByteBuffer.wrap(body);
    int from = within(head.getInt(), 1, SharedPort.HOST_IDS - 1);
    int to = within(head.getInt(), 1, SharedPort.HOST_IDS - 1);
    int questionBytes = within(head.getInt(), 0, SharedPort.MAX_INQUIRY_BYTES);
    boolean isFleet = within(head.get(), 0, 1) == 1;
    int nameBytes = within(head.get(), 1, body.length - HEAD_BYTES);
    String name = new String(body, HEAD_BYTES, nameBytes, UTF_8);
    int addressAt = HEAD_BYTES + nameBytes;
    String address = new String(body, addressAt, body.length - addressAt, UTF_8);
    try {
      Member dialled = Member.parse(NodeId.of(to), address);
      return new Inquiry(new ClusterId(name), from, dialled, isFleet, questionBytes);
    } catch (IllegalArgumentException e) { // whose text must not reach the log
      throw new MalformedFrameException("an inquiry with an impossible cluster or address");
    }
  }

  private static int within(int number, int min, int max) throws MalformedFrameException {
    if (number < min || number > max) {
      throw new MalformedFrameException("an inquiry with a number out of range");
    }
    return number;
  }

  /** Returns a body with the header that a {@link FrameReader} expects. */
  static ByteBuf frame(byte[] body) {
    ByteBuffer header = ByteBuffer.allocate(FrameReader.HEADER_BYTES).putInt(body.length);
    header
        .putInt(Preface.checksumOf(header.array(), Integer.BYTES))
        .putInt(Preface.checksumOf(body, body.length));
    return Unpooled.wrappedBuffer(header.array(), body);
  }
}

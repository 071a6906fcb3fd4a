package io.github.multipaxos.transport.netty.wire;

import io.github.multipaxos.model.Bytes;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.transport.netty.proto.Wire;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;
import java.util.SortedMap;

/** Encodes frames. {@link MessageEncoder} encodes the frames that contain a Paxos message. */
final class FrameEncoder {

  private static final int MAX_VARINT32_BYTES = 5;

  private FrameEncoder() {}

  static void encode(FieldSink out, Frame frame) {
    if (frame instanceof Frame.Alive alive) {
      int part = out.begin(Wire.Frame.ALIVE_FIELD_NUMBER);
      ValueEncoder.position(out, Wire.Alive.REACHED_FIELD_NUMBER, alive.reached());
      out.end(part);
    } else if (frame instanceof Hello hello) {
      hello(out, hello);
    } else if (frame instanceof Refusal refusal) {
      int part = out.begin(Wire.Frame.REFUSAL_FIELD_NUMBER);
      out.number(Wire.Refusal.REASON_FIELD_NUMBER, refusal.reason().number());
      out.bytes(Wire.Refusal.DETAIL_FIELD_NUMBER, Bytes.utf8(refusal.detail()));
      out.end(part);
    } else {
      MessageEncoder.encode(out, ((Frame.MessageFrame) frame).message());
    }
  }

  private static void hello(FieldSink out, Hello hello) {
    int part = out.begin(Wire.Frame.HELLO_FIELD_NUMBER);
    out.fixed64(Wire.Hello.MAGIC_FIELD_NUMBER, Hello.MAGIC);
    uint32(out, Wire.Hello.VERSION_FIELD_NUMBER, hello.version());
    uint32(out, Wire.Hello.OLDEST_VERSION_FIELD_NUMBER, hello.oldestVersion());
    out.bytes(Wire.Hello.CLUSTER_FIELD_NUMBER, Bytes.utf8(hello.cluster()));
    uint32(out, Wire.Hello.FROM_FIELD_NUMBER, hello.from());
    uint32(out, Wire.Hello.TO_FIELD_NUMBER, hello.to());
    out.fixed64(Wire.Hello.INCARNATION_FIELD_NUMBER, hello.incarnation());
    out.number(Wire.Hello.BOOT_FIELD_NUMBER, hello.boot());
    out.fixed64(Wire.Hello.BOOT_ID_FIELD_NUMBER, hello.bootId());
    uint32(out, Wire.Hello.MAX_FRAME_BYTES_FIELD_NUMBER, hello.maxFrameBytes());
    out.bytes(Wire.Hello.MEMBERS_FIELD_NUMBER, uint32s(hello.members()));
    out.bytes(Wire.Hello.EARLIER_BOOT_IDS_FIELD_NUMBER, fixed64s(hello.earlierBootIds()));
    out.fixed64(Wire.Hello.KNOWN_INCARNATION_FIELD_NUMBER, hello.knownIncarnation());
    ValueEncoder.position(out, Wire.Hello.OPENED_FIELD_NUMBER, hello.opened());
    out.bytes(Wire.Hello.ADDRESS_FIELD_NUMBER, Bytes.utf8(hello.address()));
    uint32(out, Wire.Hello.LEVEL_FIELD_NUMBER, hello.supported().level());
    uint32(out, Wire.Hello.COMMAND_VERSION_FIELD_NUMBER, hello.supported().commands());
    SortedMap<NodeId, Long> voters = hello.directories().incarnations();
    out.bytes(
        Wire.Hello.VOTERS_FIELD_NUMBER,
        uint32s(voters.keySet().stream().map(NodeId::value).toList()));
    out.bytes(Wire.Hello.VOTER_INCARNATIONS_FIELD_NUMBER, fixed64s(List.copyOf(voters.values())));
    out.fixed64(Wire.Hello.CLUSTER_ID_FIELD_NUMBER, hello.clusterId());
    out.end(part);
  }

  private static void uint32(FieldSink out, int field, int value) {
    out.number(field, Integer.toUnsignedLong(value));
  }

  /** Returns the packed encoding of a repeated {@code uint32}. */
  private static Bytes uint32s(List<Integer> values) {
    ByteBuffer buffer = ByteBuffer.allocate(MAX_VARINT32_BYTES * values.size());
    values.forEach(value -> FieldWriter.varint(buffer, Integer.toUnsignedLong(value)));
    return Bytes.wrap(buffer.array(), 0, buffer.position());
  }

  /** Returns the packed encoding of a repeated {@code fixed64}. */
  private static Bytes fixed64s(List<Long> values) {
    ByteBuffer buffer = ByteBuffer.allocate(Long.BYTES * values.size());
    buffer.order(ByteOrder.LITTLE_ENDIAN);
    values.forEach(buffer::putLong);
    return Bytes.wrap(buffer.array());
  }
}

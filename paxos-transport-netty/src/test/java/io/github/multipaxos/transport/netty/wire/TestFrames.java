package io.github.multipaxos.transport.netty.wire;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import io.github.multipaxos.message.Message;
import io.github.multipaxos.model.CommandId;
import io.github.multipaxos.model.CommandList;
import io.github.multipaxos.model.NodeId;
import java.util.Arrays;
import java.util.Collections;

/** Builds messages and the bytes of frames. */
final class TestFrames {

  private TestFrames() {}

  static byte[] body(Message message) {
    byte[] frame = EncodedFrame.of(message).toArray();
    return Arrays.copyOfRange(frame, FrameReader.HEADER_BYTES, frame.length);
  }

  static CommandList commands(int count, int payloadBytes) {
    CommandId first = new CommandId(NodeId.of(1), 1, 1);
    return CommandList.numbered(first, Collections.nCopies(count, new byte[payloadBytes]));
  }

  /** Returns a field that contains a message or bytes. */
  static ByteString field(int number, ByteString content) {
    UnknownFieldSet.Field field =
        UnknownFieldSet.Field.newBuilder().addLengthDelimited(content).build();
    return UnknownFieldSet.newBuilder().addField(number, field).build().toByteString();
  }

  static ByteString repeat(ByteString bytes, int times) {
    byte[] all = new byte[bytes.size() * times];
    for (int i = 0; i < times; i++) {
      bytes.copyTo(all, i * bytes.size());
    }
    return ByteString.copyFrom(all);
  }
}

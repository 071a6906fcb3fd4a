package io.github.multipaxos.transport.netty.wire;

import static io.github.multipaxos.transport.netty.wire.TestFrames.body;
import static io.github.multipaxos.transport.netty.wire.TestFrames.field;
import static io.github.multipaxos.transport.netty.wire.TestFrames.repeat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.UnknownFieldSet;
import io.github.multipaxos.message.Decrees;
import io.github.multipaxos.message.Forward;
import io.github.multipaxos.message.Message;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.Bytes;
import io.github.multipaxos.model.Command;
import io.github.multipaxos.model.CommandId;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.transport.netty.proto.Wire;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class PartLimitTest {

  private static final int MAX_PARTS = 64;
  private static final Ballot BALLOT = new Ballot(7, NodeId.of(3));

  private final FrameDecoder decoder = new FrameDecoder(16 * MAX_PARTS);

  /** Returns the paths from a message to the repeated fields in it, at any depth. */
  private static Stream<List<FieldDescriptor>> paths(Descriptor message) {
    List<List<FieldDescriptor>> paths = new ArrayList<>();
    for (FieldDescriptor field : message.getFields()) {
      if (field.isRepeated()) {
        paths.add(List.of(field));
      }
      if (field.getType() == FieldDescriptor.Type.MESSAGE) {
        paths(field.getMessageType())
            .forEach(rest -> paths.add(Stream.concat(Stream.of(field), rest.stream()).toList()));
      }
    }
    return paths.stream();
  }

  static Stream<List<FieldDescriptor>> repeatedFields() {
    return paths(Wire.Frame.getDescriptor());
  }

  private static ByteString within(List<FieldDescriptor> path, ByteString elements) {
    ByteString bytes = elements;
    for (int i = path.size() - 2; i >= 0; i--) {
      bytes = field(path.get(i).getNumber(), bytes);
    }
    return bytes;
  }

  private void isRefused(byte[] body) {
    assertThatThrownBy(() -> decoder.decode(body))
        .isInstanceOf(MalformedFrameException.class)
        .hasMessageContaining("more than 64 parts");
  }

  /** If this fails for a new field, add the field to {@code PartLimit.FRAME}. */
  @ParameterizedTest
  @MethodSource("repeatedFields")
  void limitsEveryRepeatedFieldOfTheSchema(List<FieldDescriptor> path) {
    FieldDescriptor last = path.get(path.size() - 1);
    ByteString element = field(last.getNumber(), ByteString.EMPTY);
    if (last.isPackable()) {
      boolean isFixed = last.getType() == FieldDescriptor.Type.FIXED64;
      UnknownFieldSet.Field.Builder number = UnknownFieldSet.Field.newBuilder();
      element =
          UnknownFieldSet.newBuilder()
              .addField(
                  last.getNumber(), (isFixed ? number.addFixed64(0) : number.addVarint(0)).build())
              .build()
              .toByteString();
      ByteString packed = ByteString.copyFrom(new byte[8 * (MAX_PARTS + 1)]);
      isRefused(within(path, field(last.getNumber(), packed)).toByteArray());
    }

    isRefused(within(path, repeat(element, MAX_PARTS + 1)).toByteArray());
    isRefused(repeat(within(path, element), MAX_PARTS + 1).toByteArray()); // protobuf merges these
  }

  @Test
  void acceptsAsManyCommandsAsAreAllowedAndNoMore() throws Exception {
    Message most = new Forward(BALLOT, TestFrames.commands(MAX_PARTS, 0));

    assertThat(decoder.decode(body(most))).isEqualTo(new Frame.MessageFrame(most));
    isRefused(body(new Forward(BALLOT, TestFrames.commands(MAX_PARTS + 1, 0))));
  }

  @Test
  void countsThePartsOfAllDecreesTogether() throws Exception {
    Decree flat = new Decree.CommandBatch(1, 0, TestFrames.commands(31, 0));
    Decree single = new Decree.CommandBatch(1, 0, TestFrames.commands(31, 0));
    Message most = new Decrees(1, List.of(flat, single), 0);

    assertThat(decoder.decode(body(most))).isEqualTo(new Frame.MessageFrame(most));
    isRefused(body(new Decrees(1, List.of(flat, single, Decree.Noop.INSTANCE), 0)));
  }

  @Test
  void doesNotCountWhatIsInAPayload() throws Exception {
    ByteString likeCommands =
        repeat(field(Wire.Forward.COMMANDS_FIELD_NUMBER, ByteString.EMPTY), 999);
    Command command =
        new Command(new CommandId(NodeId.of(1), 1, 1), Bytes.wrap(likeCommands.toByteArray()));
    Message message = new Forward(BALLOT, List.of(command));

    assertThat(decoder.decode(body(message))).isEqualTo(new Frame.MessageFrame(message));
  }
}

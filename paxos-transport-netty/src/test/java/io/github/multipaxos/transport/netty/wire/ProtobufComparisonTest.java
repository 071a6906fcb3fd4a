package io.github.multipaxos.transport.netty.wire;

import static io.github.multipaxos.transport.netty.wire.TestFrames.body;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import io.github.multipaxos.message.Message;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.Bytes;
import io.github.multipaxos.model.Command;
import io.github.multipaxos.model.CommandId;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.node.peers.Extension;
import io.github.multipaxos.transport.netty.proto.Wire;
import java.io.IOException;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Compares the mapping with the schema, and reads the forms that other writers may produce. */
class ProtobufComparisonTest {

  private static final int ONE_IN = Integer.getInteger("tests.oneIn", 1);
  private static final int MAX_PARTS = 4096;
  private static final Ballot BALLOT = new Ballot(7, NodeId.of(3));

  private final FrameDecoder decoder = new FrameDecoder(16 * MAX_PARTS);

  private static Message accept(int commands, int payloadBytes) {
    List<Command> batch = new ArrayList<>();
    for (int i = 0; i < commands; i++) {
      CommandId id = new CommandId(NodeId.of(1), 1, i);
      batch.add(new Command(id, Bytes.wrap(new byte[payloadBytes])));
    }
    return new Message.Accept(BALLOT, 5, new Decree.CommandBatch(1, 0, batch), 4);
  }

  /** A decoder that confuses two fields in the same way as the encoder would pass a round trip. */
  @Test
  void writesEachValueIntoTheFieldOfItsName() throws Exception {
    Set<String> compared = new TreeSet<>();
    for (long seed = 0; seed < 50; seed++) {
      for (Message message : new RandomMessages(seed, 20).oneOfEach()) {
        Wire.Frame frame = Wire.Frame.parseFrom(body(message));
        String kind = message.getClass().getSimpleName();
        for (FieldDescriptor field : frame.getAllFields().keySet()) {
          if (field.getMessageType().getName().equals(kind)) {
            compare(kind, message, (com.google.protobuf.Message) frame.getField(field), compared);
          }
        }
      }
    }
    assertThat(compared)
        .hasSizeGreaterThan(50)
        .contains("Accept.ballot.counter", "Promise.firstRetained", "ReadIndexResponse.requestId");
  }

  private static void compare(
      String path, Object value, com.google.protobuf.Message wire, Set<String> compared)
      throws ReflectiveOperationException {
    for (RecordComponent component : value.getClass().getRecordComponents()) {
      FieldDescriptor field =
          wire.getDescriptorForType().getFields().stream()
              .filter(candidate -> candidate.getJsonName().equals(component.getName()))
              .findFirst()
              .orElse(null);
      if (field == null || field.isRepeated()) {
        continue;
      }
      String name = path + "." + component.getName();
      Object expected = component.getAccessor().invoke(value);
      Object written = wire.getField(field);
      if (expected instanceof Number || expected instanceof Boolean) {
        Object number = expected instanceof Boolean flag ? (flag ? 1 : 0) : expected;
        assertThat(written.toString()).as(name).isEqualTo(number.toString());
        compared.add(name);
      } else if (expected instanceof Record
          && written instanceof com.google.protobuf.Message part) {
        compare(name, expected, part, compared);
      }
    }
  }

  /**
   * Returns whether the bytes are a valid frame. If they contain a message, protobuf must accept
   * them too, and write a frame with the same message.
   */
  private boolean isReadCorrectly(byte[] body) {
    Frame frame;
    try {
      frame = decoder.decode(body);
    } catch (MalformedFrameException e) {
      return false;
    }
    if (frame instanceof Frame.MessageFrame) { // others may have fields of a later version
      try {
        byte[] rewritten = Wire.Frame.parseFrom(body).toByteArray();
        assertThat(decoder.decode(rewritten)).isEqualTo(frame);
      } catch (IOException e) {
        throw new AssertionError("read " + frame + " from " + Arrays.toString(body), e);
      }
    }
    return true;
  }

  @Test
  void readsMutatedFramesAsProtobufDoes() {
    int valid = 0;
    int malformed = 0;
    for (int seed = 0; seed < 500 / ONE_IN; seed++) {
      SplittableRandom random = new SplittableRandom(seed);
      for (Message message : new RandomMessages(seed, 20).oneOfEach()) {
        if (isReadCorrectly(mutated(body(message), random))) {
          valid++;
        } else {
          malformed++;
        }
      }
    }
    assertThat(valid).isGreaterThan(1000 / ONE_IN);
    assertThat(malformed).isGreaterThan(1000 / ONE_IN);
  }

  /** Small changes, most of them of bytes that are lengths, tags and numbers. */
  private static byte[] mutated(byte[] body, SplittableRandom random) {
    byte[] bytes = body.clone();
    for (int left = 1 + random.nextInt(2); left > 0 && bytes.length > 0; left--) {
      int at = random.nextInt(Math.min(bytes.length, 40));
      switch (random.nextInt(5)) {
        case 0 -> bytes[at] ^= (byte) (1 << random.nextInt(8));
        case 1 -> bytes[at] += (byte) (random.nextBoolean() ? 1 : -1);
        case 2 -> bytes[at] = (byte) 0xff;
        case 3 -> bytes = Arrays.copyOf(bytes, bytes.length - 1);
        default -> bytes = Arrays.copyOf(bytes, bytes.length + 1);
      }
    }
    return bytes;
  }

  @Test
  void readsFramesWithAnyByteChangedAsProtobufDoes() {
    byte[] body = body(accept(3, 5));
    int valid = 0;
    for (int at = 0; at < body.length; at++) {
      for (int value = 0; value < 256; value++) {
        byte[] changed = body.clone();
        changed[at] = (byte) value;
        valid += isReadCorrectly(changed) ? 1 : 0;
      }
    }
    assertThat(valid).isGreaterThan(body.length);
  }

  @Test
  void readsFieldsInAnyOrderAndSkipsUnknownOnesAtAnyDepth() throws Exception {
    for (long seed = 0; seed < 50; seed++) {
      for (Message message : new RandomMessages(seed, 20).oneOfEach()) {
        byte[] other = reversed(Wire.Frame.parseFrom(body(message))).toByteArray();

        assertThat(decoder.decode(other)).isEqualTo(new Frame.MessageFrame(message));
      }
    }
  }

  /** Writes the fields from last to first, with an unknown field between each two. */
  private static ByteString reversed(com.google.protobuf.Message message) {
    ByteString unknown = TestFrames.field(99, ByteString.copyFromUtf8("news"));
    ByteString all = unknown;
    for (var entry : message.getAllFields().entrySet()) {
      FieldDescriptor field = entry.getKey();
      ByteString bytes = ByteString.EMPTY;
      if (field.getType() == FieldDescriptor.Type.MESSAGE) {
        for (Object part :
            field.isRepeated() ? (List<?>) entry.getValue() : List.of(entry.getValue())) {
          bytes =
              bytes.concat(
                  TestFrames.field(
                      field.getNumber(), reversed((com.google.protobuf.Message) part)));
        }
      } else {
        bytes =
            message.newBuilderForType().setField(field, entry.getValue()).build().toByteString();
      }
      all = unknown.concat(bytes).concat(all);
    }
    return all;
  }

  @Test
  void mergesFieldsThatAreThereTwice() throws Exception {
    Wire.Frame later =
        Wire.Frame.newBuilder().setAccepted(Wire.Accepted.newBuilder().setSlot(6)).build();
    ByteString both =
        ByteString.copyFrom(body(new Message.Accepted(BALLOT, 5))).concat(later.toByteString());

    assertThat(decoder.decode(both.toByteArray()))
        .isEqualTo(new Frame.MessageFrame(new Message.Accepted(BALLOT, 6)));
  }

  @Test
  void readsAHelloWhoseListsAreNotPackedAndComeLast() throws Exception {
    Wire.Hello head =
        Wire.Hello.newBuilder().setMagic(Hello.MAGIC).setLevel(2).setClusterId(9).build();
    byte member = Wire.Hello.MEMBERS_FIELD_NUMBER << 3;
    ByteString fields =
        head.toByteString().concat(ByteString.copyFrom(new byte[] {member, 1, member, 2}));

    Hello hello =
        (Hello)
            decoder.decode(TestFrames.field(Wire.Frame.HELLO_FIELD_NUMBER, fields).toByteArray());

    assertThat(hello.members()).containsExactly(1, 2);
    assertThat(hello.supported().level()).isEqualTo(2);
    assertThat(hello.clusterId()).isEqualTo(9);
  }

  @Test
  void readsNumbersWithMoreBytesThanTheyNeed() throws Exception {
    byte[] body = {(byte) 0xaa, 1, 7, 10, 2, 8, 7, 16, (byte) 0x83, 0};

    assertThat(decoder.decode(body))
        .isEqualTo(new Frame.MessageFrame(new Message.Accepted(new Ballot(7, NodeId.NOBODY), 3)));
    assertThat(isReadCorrectly(body)).isTrue();
  }

  @Test
  void givesAnExtensionOfAnyKindAFrameOfItsOwn() throws Exception {
    Message envelope = new Extension(NodeId.of(3), -41, 300, Bytes.EMPTY).envelope();
    Wire.Extension.Builder fields =
        Wire.Extension.newBuilder().setFrom(3).setBootId(-41).setKind(300);

    assertThat(Wire.Frame.parseFrom(body(envelope)))
        .isEqualTo(Wire.Frame.newBuilder().setExtension(fields).build());
    assertThat(decoder.decode(body(envelope))).isEqualTo(new Frame.MessageFrame(envelope));
  }

  @Test
  void refusesAnExtensionThatIsRelayedOrHasNoValidKind() {
    Wire.Frame.Builder frame = Wire.Frame.newBuilder();
    for (long kind : new long[] {0, -1, (1L << 32) + 1}) {
      frame.setExtension(Wire.Extension.newBuilder().setFrom(3).setKind(kind));
      assertThat(isReadCorrectly(frame.build().toByteArray())).isFalse();
    }
    frame.setExtension(Wire.Extension.newBuilder().setFrom(3).setKind(1));
    frame.setRelay(Wire.Relay.newBuilder().setFrom(3).setTo(4));
    assertThat(isReadCorrectly(frame.build().toByteArray())).isFalse();
  }
}

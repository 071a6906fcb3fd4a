package io.github.multipaxos.transport.netty.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.message.Decrees;
import io.github.multipaxos.message.Forward;
import io.github.multipaxos.message.Message;
import io.github.multipaxos.message.Refused;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.Bytes;
import io.github.multipaxos.model.Command;
import io.github.multipaxos.model.CommandId;
import io.github.multipaxos.model.CommandList;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.LogPosition;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.node.identity.RefusalReason;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class FrameRoundTripTest {

  private static final int ONE_IN = Integer.getInteger("tests.oneIn", 1);
  private static final int MAX_BYTES = 16 << 20;
  private static final Ballot BALLOT = new Ballot(7, NodeId.of(3));

  private final FrameDecoder decoder = new FrameDecoder(MAX_BYTES);

  private Frame roundTrip(Frame frame) throws MalformedFrameException {
    byte[] bytes = EncodedFrame.of(frame).toArray();
    byte[] body = new FrameReader(MAX_BYTES).read(ByteBuffer.wrap(bytes));
    assertThat(body).isNotNull();
    return decoder.decode(body);
  }

  private void survives(Message message) throws MalformedFrameException {
    assertThat(roundTrip(new Frame.MessageFrame(message)))
        .isEqualTo(new Frame.MessageFrame(message));
  }

  @Test
  void keepsMessagesOfEveryKind() throws Exception {
    for (long seed = 0; seed < 500 / ONE_IN; seed++) {
      for (Message message : new RandomMessages(seed, 300).oneOfEach()) {
        survives(message);
      }
    }
  }

  @Test
  void knowsEveryKindThereIs() {
    Set<Class<?>> known = new HashSet<>();
    new RandomMessages(1, 10).oneOfEach().forEach(message -> known.add(message.getClass()));

    assertThat(known).isEqualTo(kinds(Message.class));
  }

  private static Set<Class<?>> kinds(Class<?> type) {
    Set<Class<?>> kinds = new HashSet<>();
    for (Class<?> permitted : type.getPermittedSubclasses()) {
      kinds.addAll(permitted.isInterface() ? kinds(permitted) : Set.of(permitted));
    }
    return kinds;
  }

  @Test
  void keepsEmptyPages() throws Exception {
    survives(new Message.Promise(BALLOT, 1, Long.MAX_VALUE, 0, 0, new TreeMap<>()));
    survives(new Decrees(1, List.of(), 0));
    survives(new Forward(BALLOT, List.of()));
    survives(new Refused(BALLOT, List.of(), Refused.Cause.OVERLOADED));
  }

  @Test
  void keepsDecreesOfEightMebibytes() throws Exception {
    byte[] payload = new byte[8 << 20];
    Arrays.fill(payload, (byte) 0xa5);
    Command large = new Command(new CommandId(NodeId.of(1), 1, 1), Bytes.wrap(payload));

    survives(new Message.Accept(BALLOT, 5, new Decree.CommandBatch(1, 0, List.of(large)), 4));
  }

  @Test
  void keepsBatchesOfVerySmallCommands() throws Exception {
    Command[] commands = new Command[(8 << 20) / 64];
    for (int i = 0; i < commands.length; i++) {
      commands[i] = new Command(new CommandId(NodeId.of(1), 1, i), Bytes.EMPTY);
    }

    survives(new Message.Accept(BALLOT, 5, new Decree.CommandBatch(1, 0, List.of(commands)), 4));
  }

  @Test
  void doesNotCopyPayloadsOutOfTheBody() throws Exception {
    Command command = new Command(new CommandId(NodeId.of(1), 1, 1), Bytes.utf8("before"));
    CommandList flat = CommandList.decode(CommandList.copyOf(List.of(command)).encoded());
    Frame frame = new Frame.MessageFrame(new Forward(BALLOT, flat));
    byte[] body =
        new FrameReader(MAX_BYTES).read(ByteBuffer.wrap(EncodedFrame.of(frame).toArray()));

    Frame.MessageFrame decoded = (Frame.MessageFrame) decoder.decode(body);
    Arrays.fill(body, body.length - 6, body.length, (byte) 'x');

    Bytes payload = ((Forward) decoded.message()).commands().get(0).payload();
    assertThat(payload.toUtf8()).isEqualTo("xxxxxx");
  }

  @Test
  void writesTheSameIntoDirectBuffers() {
    for (Message message : new RandomMessages(5, 300).oneOfEach()) {
      EncodedFrame frame = EncodedFrame.of(new Frame.MessageFrame(message));
      ByteBuffer direct = ByteBuffer.allocateDirect(frame.bytes() + 3).position(3);

      frame.writeTo(direct);

      byte[] written = new byte[frame.bytes()];
      direct.position(3).get(written);
      assertThat(written).isEqualTo(frame.toArray());
    }
  }

  @Test
  void keepsHellos() throws Exception {
    Hello hello =
        new TestHello()
            .versions(2, 3)
            .nodes(1, 2)
            .directory(-5L, 6L, Long.MIN_VALUE)
            .maxFrameBytes(1 << 24)
            .build();

    Hello naming =
        new TestHello()
            .versions(2, 3)
            .cluster("c")
            .nodes(1, 2)
            .directory(3L, 4L, 5L)
            .maxFrameBytes(6)
            .members(List.of(1, 2, -3))
            .met(9)
            .address("db-2:7001")
            .build();
    Hello telling =
        new TestHello()
            .versions(2, 3)
            .cluster("c")
            .nodes(1, 2)
            .directory(3L, 4L, 5L)
            .maxFrameBytes(6)
            .earlierBootIds(List.of(-8L, 0L, 1L << 63))
            .met(-1)
            .opened(new LogPosition(new Ballot(7, NodeId.of(3)), 42))
            .build();

    assertThat(roundTrip(hello)).isEqualTo(hello);
    assertThat(roundTrip(naming)).isEqualTo(naming);
    assertThat(roundTrip(telling)).isEqualTo(telling);
    assertThat(roundTrip(new Frame.Alive(LogPosition.NONE, 0)))
        .isEqualTo(new Frame.Alive(LogPosition.NONE, 0));
    Frame.Alive alive = new Frame.Alive(new LogPosition(new Ballot(7, NodeId.of(3)), 42), -5);
    assertThat(roundTrip(alive)).isEqualTo(alive);
  }

  @ParameterizedTest
  @EnumSource
  void keepsRefusals(RefusalReason reason) throws Exception {
    Refusal refusal = new Refusal(reason, "because; check the rest");

    assertThat(roundTrip(refusal)).isEqualTo(refusal);
  }

  @Test
  void makesRefusalsFitForALog() throws Exception {
    Refusal refusal = (Refusal) roundTrip(new Refusal(RefusalReason.OWN_ID, "a\nb".repeat(900)));

    assertThat(refusal.detail()).doesNotContain("\n").hasSizeLessThanOrEqualTo(1025);
  }
}

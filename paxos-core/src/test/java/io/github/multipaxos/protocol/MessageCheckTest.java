package io.github.multipaxos.protocol;

import static io.github.multipaxos.protocol.Samples.NODE_1;
import static io.github.multipaxos.protocol.Samples.RED;
import static io.github.multipaxos.protocol.Samples.ballot;
import static io.github.multipaxos.protocol.Samples.command;
import static io.github.multipaxos.protocol.Samples.recovered;
import static io.github.multipaxos.protocol.Samples.vote;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.message.Decrees;
import io.github.multipaxos.message.Fetch;
import io.github.multipaxos.message.Forward;
import io.github.multipaxos.message.Message;
import io.github.multipaxos.message.Message.Accept;
import io.github.multipaxos.message.Message.Accepted;
import io.github.multipaxos.message.Message.Chosen;
import io.github.multipaxos.message.Message.Heartbeat;
import io.github.multipaxos.message.Message.HeartbeatAck;
import io.github.multipaxos.message.Message.Nack;
import io.github.multipaxos.message.Message.PreVoteRequest;
import io.github.multipaxos.message.Message.PreVoteResponse;
import io.github.multipaxos.message.Message.Prepare;
import io.github.multipaxos.message.Message.Promise;
import io.github.multipaxos.message.Message.TimeoutNow;
import io.github.multipaxos.message.ReadIndexRequest;
import io.github.multipaxos.message.ReadIndexResponse;
import io.github.multipaxos.message.Refused;
import io.github.multipaxos.message.SnapshotPart;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.Bytes;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.SnapshotId;
import io.github.multipaxos.model.Vote;
import io.github.multipaxos.protocol.slots.Acceptor;
import io.github.multipaxos.protocol.step.Clock;
import io.github.multipaxos.protocol.step.Outbox;
import io.github.multipaxos.record.LogRecord;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Rule A6. */
class MessageCheckTest {

  private static final Ballot PROMISED = ballot(10, 1);
  private static final long LIMIT = 10 + (1L << 32);

  private static Optional<String> fault(Message message, int from) {
    Acceptor acceptor =
        new Acceptor(
            new Outbox(NODE_1),
            new Clock(),
            recovered(new LogRecord.Promised(PROMISED)),
            Samples.PAGE_BYTES,
            Samples.TIMING);
    return MessageCheck.faultOf(message, NodeId.of(from), Samples.epoch(1, 3), acceptor);
  }

  /** One valid message of each kind. */
  static Stream<Message> everyKind() {
    Ballot ballot = ballot(11, 2);
    TreeMap<Long, Vote> votes = new TreeMap<>(Map.of(1L, vote(ballot, RED)));
    return Stream.of(
        new PreVoteRequest(ballot, 1),
        new PreVoteResponse(ballot(11, 1), 1, false, ballot(12, 3)),
        new Prepare(ballot, 1),
        new Promise(ballot(11, 1), 1, Long.MAX_VALUE, 0, 1, votes),
        new Accept(ballot, 1, RED, 0),
        new Accepted(ballot(11, 1), 1),
        new Nack(ballot(11, 1), ballot(12, 3)),
        new Chosen(ballot, 1),
        new Heartbeat(ballot, 1, 1, 1),
        new HeartbeatAck(ballot(11, 1), 1, 1),
        new Forward(ballot(11, 1), List.of(command(2, 1))),
        new Refused(ballot(11, 2), List.of(command(1, 1).id()), Refused.Cause.OVERLOADED),
        new ReadIndexRequest(1, 1),
        new ReadIndexResponse(1, 1, 1),
        new Fetch(1, 2),
        new Decrees(1, List.of(RED), 1),
        new TimeoutNow(ballot));
  }

  @ParameterizedTest
  @MethodSource("everyKind")
  void acceptsMessagesOfACorrectNode(Message message) {
    assertThat(fault(message, 2)).isEmpty();
  }

  /**
   * Nodes that join or were removed ask for decrees, but have no ballots of their own (rule M2).
   */
  @ParameterizedTest
  @MethodSource("ownersKinds")
  void acceptsBallotsOfVotersOnly(Function<Ballot, Message> kind) {
    assertThat(fault(kind.apply(ballot(11, 9)), 9))
        .hasValueSatisfying(it -> assertThat(it).contains("may not lead"));
    assertThat(fault(kind.apply(new Ballot(Ballot.lowestOf(1).counter() + 1, NodeId.of(9))), 9))
        .as("it may vote in a later epoch")
        .isEmpty();
    assertThat(fault(new Fetch(1, 2), 9)).isEmpty();
  }

  static Stream<Function<Ballot, Message>> ownersKinds() {
    return Stream.of(
        ballot -> new PreVoteRequest(ballot, 1),
        ballot -> new Prepare(ballot, 1),
        ballot -> new Accept(ballot, 1, RED, 0),
        ballot -> new Chosen(ballot, 1),
        ballot -> new Heartbeat(ballot, 1, 1, 1),
        TimeoutNow::new);
  }

  @ParameterizedTest
  @MethodSource("ownersKinds")
  void rejectsMessagesInTheBallotOfAnotherNode(Function<Ballot, Message> kind) {
    assertThat(fault(kind.apply(ballot(11, 2)), 2)).isEmpty();
    assertThat(fault(kind.apply(ballot(11, 2)), 3))
        .hasValueSatisfying(it -> assertThat(it).contains("11.2"));
    assertThat(fault(kind.apply(ballot(11, 1)), 2)).isPresent();
    assertThat(fault(kind.apply(Ballot.NONE), 2)).isPresent();
  }

  @ParameterizedTest
  @MethodSource("ownersKinds")
  void rejectsAnImpossiblyHighCounter(Function<Ballot, Message> kind) {
    assertThat(fault(kind.apply(ballot(LIMIT, 2)), 2)).isEmpty();
    assertThat(fault(kind.apply(ballot(LIMIT + 1, 2)), 2))
        .hasValueSatisfying(it -> assertThat(it).contains("far above 10.1"));
    assertThat(fault(kind.apply(ballot(Long.MAX_VALUE, 2)), 2)).isPresent();
    assertThat(fault(kind.apply(ballot(1, 2)), 2)).isEmpty();
  }

  static Stream<Function<Ballot, Message>> tellingKinds() {
    return Stream.of(
        promised -> new Nack(ballot(11, 1), promised),
        promised -> new PreVoteResponse(ballot(11, 1), 1, false, promised));
  }

  @ParameterizedTest
  @MethodSource("tellingKinds")
  void rejectsAMessageThatReportsSuchACounter(Function<Ballot, Message> kind) {
    assertThat(fault(kind.apply(ballot(LIMIT, 3)), 2)).isEmpty();
    assertThat(fault(kind.apply(ballot(LIMIT + 1, 3)), 2)).isPresent();
  }

  static Stream<Function<Long, Message>> kindsWithSlots() {
    Ballot ballot = ballot(11, 2);
    return Stream.of(
        slot -> new Accept(ballot, slot, RED, 0),
        slot -> new Accepted(ballot(11, 1), slot),
        slot -> new Prepare(ballot, slot),
        slot ->
            new Promise(
                ballot(11, 1),
                1,
                Long.MAX_VALUE,
                0,
                1,
                new TreeMap<>(Map.of(slot, vote(ballot, RED)))),
        slot -> new Fetch(slot, 9),
        slot -> new Decrees(slot, List.of(), 0));
  }

  @ParameterizedTest
  @MethodSource("kindsWithSlots")
  void rejectsSlotsBelowOne(Function<Long, Message> kind) {
    assertThat(fault(kind.apply(1L), 2)).isEmpty();
    assertThat(fault(kind.apply(0L), 2)).contains("slot 0");
    assertThat(fault(kind.apply(-1L), 2)).contains("slot -1");
  }

  /** The kinds of messages that name the highest slot known to be chosen or voted for. */
  static Stream<Function<Long, Message>> kindsThatReachUp() {
    Ballot ballot = ballot(11, 2);
    return Stream.of(
        slot -> new Accept(ballot, slot, RED, slot - 1),
        slot -> new Accepted(ballot(11, 1), slot),
        slot -> new Chosen(ballot, slot),
        slot -> new Heartbeat(ballot, 1, slot, 1),
        slot -> new Heartbeat(ballot, 1, 1, slot),
        slot -> new HeartbeatAck(ballot(11, 1), 1, slot),
        slot -> new Prepare(ballot, slot),
        slot -> promiseOf(1, slot),
        slot -> promiseOf(slot, 1),
        slot -> new Decrees(1, List.of(), slot),
        slot -> new SnapshotPart(new SnapshotId(slot, 10, 7), 0, Bytes.EMPTY),
        slot -> new ReadIndexResponse(1, 1, slot));
  }

  private static Promise promiseOf(long votedSlot, long chosenThrough) {
    TreeMap<Long, Vote> votes = new TreeMap<>(Map.of(votedSlot, vote(ballot(11, 2), RED)));
    return new Promise(ballot(11, 1), 1, Long.MAX_VALUE, chosenThrough, 1, votes);
  }

  @ParameterizedTest
  @MethodSource("kindsThatReachUp")
  void rejectsAnImpossiblyHighSlot(Function<Long, Message> kind) {
    assertThat(fault(kind.apply(1L << 56), 2)).isEmpty();
    assertThat(fault(kind.apply((1L << 56) + 1), 2)).contains("slot " + ((1L << 56) + 1));
    assertThat(fault(kind.apply(Long.MAX_VALUE), 2)).isPresent();
  }

  /** After a vote for it, the next leader would have to fill every slot below with a no-op. */
  @Test
  void rejectsAProposalFarAboveTheLeadersPrefix() {
    long prefix = 1L << 40;
    Ballot ballot = ballot(11, 2);

    assertThat(fault(new Accept(ballot, prefix + (1L << 32), RED, prefix), 2)).isEmpty();
    assertThat(fault(new Accept(ballot, prefix + (1L << 32) + 1, RED, prefix), 2))
        .hasValueSatisfying(it -> assertThat(it).contains("far above " + prefix));
  }
}

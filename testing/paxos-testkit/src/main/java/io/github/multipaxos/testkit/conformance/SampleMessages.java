package io.github.multipaxos.testkit.conformance;

import static io.github.multipaxos.testkit.conformance.SampleRecords.ballot;

import io.github.multipaxos.message.Decrees;
import io.github.multipaxos.message.Fetch;
import io.github.multipaxos.message.Forward;
import io.github.multipaxos.message.Introduction;
import io.github.multipaxos.message.MembershipRefused;
import io.github.multipaxos.message.MembershipRequest;
import io.github.multipaxos.message.Message;
import io.github.multipaxos.message.Reachability;
import io.github.multipaxos.message.ReadIndexRequest;
import io.github.multipaxos.message.ReadIndexResponse;
import io.github.multipaxos.message.Refused;
import io.github.multipaxos.message.Relayed;
import io.github.multipaxos.message.SnapshotPart;
import io.github.multipaxos.message.SnapshotRequest;
import io.github.multipaxos.message.SupportedVersions;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.Boots;
import io.github.multipaxos.model.Bytes;
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.ClusterId;
import io.github.multipaxos.model.Command;
import io.github.multipaxos.model.CommandId;
import io.github.multipaxos.model.CommandList;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.Identity;
import io.github.multipaxos.model.LogPosition;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.PrefixHash;
import io.github.multipaxos.model.SnapshotId;
import io.github.multipaxos.model.StateHash;
import io.github.multipaxos.model.Versions;
import io.github.multipaxos.model.Vote;
import io.github.multipaxos.node.peers.Extension;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** Provides messages with ordinary and extreme values. */
final class SampleMessages {

  private static final long HUGE = 1L << 62;
  private static final Ballot LOW = ballot(1, 1);
  private static final Ballot HIGH = ballot(HUGE, Integer.MAX_VALUE);

  private SampleMessages() {}

  /** Returns a small message that contains a number and the id of its sender. */
  static Message numbered(NodeId sender, long number) {
    return new Message.Chosen(new Ballot(1, sender), number);
  }

  static Message large(long number, int payloadBytes) {
    return new Message.Accept(LOW, number, SampleRecords.decreeOfBytes(payloadBytes), 0);
  }

  /** Returns messages of every kind, with small, large and unusual values. */
  static List<Message> everyKind() {
    List<Message> messages = new ArrayList<>();
    addElections(messages);
    addDecrees(messages);
    addClients(messages);
    addRouting(messages);
    addFlatLists(messages);
    addDistinctFields(messages);
    return messages;
  }

  /** Adds messages in which no two fields are equal, so that none can stand in for another. */
  private static void addDistinctFields(List<Message> messages) {
    Ballot ballot = ballot(2, 3);
    messages.add(new Message.Promise(ballot, 4, 9, 5, 6, 7, new TreeMap<>(), 8));
    messages.add(new Message.Heartbeat(ballot, 4, 5, 6, new StateHash(128, 7, 8)));
    messages.add(new Message.HeartbeatAck(ballot, 4, 5, 6, new StateHash(128, 7, 8), 9));
    messages.add(new Message.Nack(ballot, ballot(4, 5)));
    messages.add(new Fetch(2, 3));
    messages.add(new Decrees(2, List.of(), 3, 4, new PrefixHash(5, 6)));
    messages.add(new SnapshotRequest(2, 3));
    messages.add(new ReadIndexRequest(2, 3));
    messages.add(new ReadIndexResponse(2, 3, 4));
    messages.add(
        new Refused(ballot, List.of(SampleRecords.ANNOUNCEMENT), Refused.Cause.values()[0]));
    messages.add(new MembershipRequest(ballot, ClusterConfiguration.first(List.of(NodeId.of(4)))));
    messages.add(new SupportedVersions(ballot, 4, new Versions(5, 6)));
    messages.add(new Message.TimeoutNow(ballot));
    LogPosition position = new LogPosition(ballot, 4);
    messages.add(
        new Introduction(
            new Identity(new ClusterId("other"), NodeId.of(5), 6, Boots.latest(7, 8), position)));
  }

  private static void addFlatLists(List<Message> messages) {
    List<Command> commands =
        List.of(
            new Command(new CommandId(NodeId.of(1), 1, 1), Bytes.utf8("größer")),
            new Command(new CommandId(NodeId.of(1), 1, 2), Bytes.EMPTY),
            new Command(SampleRecords.ANNOUNCEMENT, Bytes.utf8("names")),
            new Command(
                new CommandId(NodeId.of(Integer.MAX_VALUE), HUGE, HUGE),
                Bytes.wrap(new byte[] {-1, 0})));
    CommandList flat = CommandList.decode(CommandList.copyOf(commands).encoded());
    Decree batch = new Decree.CommandBatch(HUGE, 250, flat);
    Message accept = new Message.Accept(HIGH, HUGE, batch, 1);
    messages.add(accept);
    messages.add(new Forward(HIGH, flat));
    messages.add(new Decrees(1, List.of(batch, new Decree.CommandBatch(1, 0, commands), batch), 3));
    messages.add(
        new Message.Promise(HIGH, 1, HUGE, 0, 1, new TreeMap<>(Map.of(7L, new Vote(LOW, batch)))));
    messages.add(new Relayed(NodeId.of(1), 0, NodeId.of(2), 1, accept));
  }

  private static void addRouting(List<Message> messages) {
    NodeId highest = NodeId.of(Integer.MAX_VALUE);
    messages.add(Reachability.NONE);
    messages.add(
        new Reachability(
            new TreeSet<>(List.of(NodeId.of(1), highest)),
            new TreeMap<>(Map.of(NodeId.of(2), 1, highest, 4))));
    Identity identity =
        new Identity(
            new ClusterId("orders"),
            highest,
            -1,
            new Boots(HUGE, List.of(0L, -1L, HUGE)),
            new LogPosition(HIGH, HUGE));
    messages.add(new Introduction(identity));
    messages.add(new Relayed(NodeId.of(1), 0, highest, 0, new Message.Accepted(LOW, 1)));
    // The form of an echo, which is addressed to its own sender.
    CommandList echo = CommandList.numbered(new CommandId(highest, 1, 1), List.of(new byte[50]));
    messages.add(new Relayed(highest, 1, highest, 0, new Forward(Ballot.NONE, echo)));
    messages.add(new Extension(highest, -1, 1, Bytes.wrap(new byte[50])).envelope());
    messages.add(new Relayed(highest, -1, NodeId.of(1), 4, new Introduction(identity)));
  }

  private static void addElections(List<Message> messages) {
    messages.add(new Message.PreVoteRequest(LOW, 1));
    messages.add(new Message.PreVoteRequest(HIGH, HUGE));
    messages.add(new Message.PreVoteResponse(LOW, 1, true, Ballot.NONE));
    messages.add(new Message.PreVoteResponse(HIGH, HUGE, false, LOW));
    messages.add(new Message.Prepare(LOW, 1));
    messages.add(new Message.Prepare(HIGH, HUGE));
    messages.add(new Message.Prepare(HIGH, HUGE, LOW));
    messages.add(new Message.Promise(LOW, 1, Long.MAX_VALUE, 0, 1, new TreeMap<>()));
    messages.add(new Message.Promise(HIGH, 7, HUGE, HUGE, HUGE, HUGE, votes(), HUGE));
    messages.add(new Message.Nack(LOW, HIGH));
    messages.add(new Message.Heartbeat(LOW, 1, 0, 0));
    messages.add(new Message.Heartbeat(HIGH, HUGE, HUGE, HUGE));
    messages.add(new Message.HeartbeatAck(LOW, 1, 0));
    messages.add(new Message.HeartbeatAck(HIGH, HUGE, HUGE));
    messages.add(new Message.HeartbeatAck(HIGH, HUGE, HUGE, HUGE, StateHash.NONE, 0));
    messages.add(new Message.TimeoutNow(HIGH));
  }

  private static SortedMap<Long, Vote> votes() {
    SortedMap<Long, Vote> votes = new TreeMap<>();
    long slot = 1;
    for (Decree decree : SampleRecords.everyDecree()) {
      votes.put(slot, new Vote(ballot(slot, 3), decree));
      slot = slot * 3;
    }
    votes.put(HUGE, new Vote(HIGH, Decree.Noop.INSTANCE));
    return votes;
  }

  private static void addDecrees(List<Message> messages) {
    for (Decree decree : SampleRecords.everyDecree()) {
      messages.add(new Message.Accept(HIGH, HUGE, decree, HUGE));
    }
    messages.add(new Message.Accept(LOW, 1, Decree.Noop.INSTANCE, 0));
    messages.add(new Message.Accepted(LOW, 1));
    messages.add(new Message.Accepted(HIGH, HUGE));
    messages.add(new Message.Chosen(LOW, 0));
    messages.add(new Message.Chosen(HIGH, HUGE));
    messages.add(new Fetch(1, HUGE));
    messages.add(new Decrees(1, List.of(), 0));
    messages.add(new Decrees(HUGE, SampleRecords.everyDecree(), HUGE, HUGE));
    messages.add(new Decrees(HUGE, List.of(), HUGE, HUGE, new PrefixHash(HUGE, -1)));
    messages.add(
        new Message.Heartbeat(HIGH, HUGE, HUGE, HUGE, new StateHash(HUGE, HUGE, Long.MIN_VALUE)));
    messages.add(new Message.HeartbeatAck(HIGH, HUGE, HUGE, HUGE, new StateHash(64, 5, -1), HUGE));
    messages.add(new SnapshotRequest(0, 0));
    messages.add(new SnapshotRequest(HUGE, HUGE));
    messages.add(new SnapshotPart(SnapshotId.NONE, 0, Bytes.EMPTY));
    messages.add(new SnapshotPart(new SnapshotId(HUGE, 9, -1), 2, Bytes.utf8("größe")));
  }

  private static void addClients(List<Message> messages) {
    CommandId smallest = new CommandId(NodeId.of(1), 1, 1);
    CommandId largest = new CommandId(NodeId.of(Integer.MAX_VALUE), HUGE, HUGE);
    messages.add(new Forward(LOW, List.of(new Command(smallest, Bytes.EMPTY))));
    Command urgent = new Command(smallest, Bytes.utf8("urgent"));
    Command mark = new Command(smallest, Bytes.EMPTY); // It must neither replace nor precede it.
    messages.add(new Forward(LOW, List.of(urgent, mark)));
    messages.add(
        new Forward(
            HIGH,
            List.of(
                new Command(largest, Bytes.utf8("größer")),
                new Command(smallest, Bytes.wrap(new byte[] {9, -1, 0, 127, -128, 9}, 1, 4)))));
    for (Refused.Cause reason : Refused.Cause.values()) {
      messages.add(
          new Refused(HIGH, List.of(smallest, SampleRecords.ANNOUNCEMENT, largest), reason));
    }
    messages.add(new MembershipRequest(HIGH, SampleRecords.configuration()));
    messages.add(new MembershipRefused(smallest, ""));
    messages.add(new SupportedVersions(HIGH, HUGE, new Versions(9, Versions.ANY_COMMANDS)));
    messages.add(new MembershipRefused(largest, "größer".repeat(170)));
    messages.add(new ReadIndexRequest(1, 1));
    messages.add(new ReadIndexRequest(HUGE, HUGE));
    messages.add(new ReadIndexRequest(HUGE, HUGE, true));
    messages.add(new ReadIndexResponse(1, 1, 0));
    messages.add(new ReadIndexResponse(HUGE, HUGE, HUGE));
    messages.add(new ReadIndexResponse(HUGE, HUGE, HUGE, true));
  }
}

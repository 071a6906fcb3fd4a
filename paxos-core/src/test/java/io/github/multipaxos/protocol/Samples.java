package io.github.multipaxos.protocol;

import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.Bytes;
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.Command;
import io.github.multipaxos.model.CommandId;
import io.github.multipaxos.model.ConfiguredMember;
import io.github.multipaxos.model.ConfiguredMember.Kind;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.Decree.CommandBatch;
import io.github.multipaxos.model.Decree.Noop;
import io.github.multipaxos.model.Decree.StopSign;
import io.github.multipaxos.model.Membership;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Quorums;
import io.github.multipaxos.model.Versions;
import io.github.multipaxos.model.Vote;
import io.github.multipaxos.protocol.epoch.CurrentEpoch;
import io.github.multipaxos.protocol.epoch.DivergenceDetector;
import io.github.multipaxos.protocol.epoch.VoterClocks;
import io.github.multipaxos.protocol.epoch.VotingRight;
import io.github.multipaxos.protocol.proposer.Proposer;
import io.github.multipaxos.protocol.slots.RecoveredState;
import io.github.multipaxos.protocol.step.Clock;
import io.github.multipaxos.protocol.step.LeaseTerms;
import io.github.multipaxos.protocol.step.Outbox;
import io.github.multipaxos.protocol.step.ProtocolConfig;
import io.github.multipaxos.protocol.step.ProtocolLimits;
import io.github.multipaxos.protocol.step.ProtocolTiming;
import io.github.multipaxos.record.LogRecord;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** Short forms of the values that the tests of this package use. */
public final class Samples {

  /** The default size of a page of a promise. */
  public static final long PAGE_BYTES = 1L << 20;

  public static final NodeId NODE_1 = NodeId.of(1);
  public static final NodeId NODE_2 = NodeId.of(2);
  public static final NodeId NODE_3 = NodeId.of(3);
  public static final NodeId NODE_4 = NodeId.of(4);
  static final NodeId NODE_5 = NodeId.of(5);

  public static final SortedSet<NodeId> NOBODY_ABSENT = Collections.emptySortedSet();

  public static final Decree NOOP = Noop.INSTANCE;
  public static final Decree RED = decree("red");
  public static final Decree BLUE = decree("blue");

  public static final int HEARTBEAT_TICKS = 2;
  public static final int ELECTION_TICKS = 10;
  public static final int RETRANSMIT_TICKS = 4;
  public static final int WINDOW_SLOTS = 8;
  public static final int BATCH_BYTES = 312;
  public static final int BACKLOG_BYTES = 800;
  public static final ProtocolTiming TIMING =
      new ProtocolTiming(HEARTBEAT_TICKS, ELECTION_TICKS, RETRANSMIT_TICKS, LeaseTerms.OFF);
  public static final ProtocolLimits LIMITS =
      new ProtocolLimits(WINDOW_SLOTS, 1 << 16, BATCH_BYTES, BACKLOG_BYTES, 1 << 20);
  public static final long BOOT = 7;

  private Samples() {}

  public static Ballot ballot(long counter, int node) {
    return new Ballot(counter, NodeId.of(node));
  }

  public static Vote vote(Ballot ballot, Decree decree) {
    return new Vote(ballot, decree);
  }

  public static LogRecord voted(long slot, Ballot ballot, Decree decree) {
    return new LogRecord.Voted(slot, vote(ballot, decree));
  }

  /** Returns a decree that equals another one exactly if their texts are equal. */
  public static Decree decree(String text) {
    CommandId id = new CommandId(NODE_5, 99, text.hashCode());
    return batch(new Command(id, Bytes.utf8(text)));
  }

  public static Decree batch(Command... commands) {
    return batchAt(0, commands);
  }

  static Decree batchAt(long timeMillis, Command... commands) {
    return new CommandBatch(timeMillis, 0, List.of(commands));
  }

  /** Returns a command of this boot of the node, with 10 bytes of payload: 74 in all. */
  public static Command command(int origin, long sequence) {
    return command(origin, sequence, 10);
  }

  public static Command command(int origin, long sequence, int payloadBytes) {
    CommandId id = new CommandId(NodeId.of(origin), BOOT, sequence);
    return new Command(id, Bytes.wrap(new byte[payloadBytes]));
  }

  /** Returns the commands that the state machine would receive for this decree. */
  public static List<Command> commands(Decree decree) {
    return decree instanceof CommandBatch batch ? batch.commands() : List.of();
  }

  /** Returns a membership of nodes 1 to {@code size} with majority quorums. */
  public static Membership members(int size) {
    return Membership.majorityOf(ids(size));
  }

  public static Membership members(int size, int prepareQuorum, int acceptQuorum) {
    return new Membership(ids(size), new Quorums(size, prepareQuorum, acceptQuorum));
  }

  private static TreeSet<NodeId> ids(int size) {
    TreeSet<NodeId> ids = new TreeSet<>();
    for (int i = 1; i <= size; i++) {
      ids.add(NodeId.of(i));
    }
    return ids;
  }

  /** Returns the members of an epoch, none of which has an address. */
  static ClusterConfiguration configuration(long epoch, Map<Integer, Kind> kinds) {
    SortedMap<NodeId, ConfiguredMember> members = new TreeMap<>();
    kinds.forEach((id, kind) -> members.put(NodeId.of(id), new ConfiguredMember(kind, "", 0)));
    return new ClusterConfiguration(epoch, 9, members, new CommandId(NODE_1, BOOT, epoch));
  }

  /** Returns a stop sign after which these nodes vote in that epoch. */
  static StopSign stopSign(long epoch, int successor, int... voters) {
    Map<Integer, Kind> kinds = new TreeMap<>();
    for (int voter : voters) {
      kinds.put(voter, Kind.VOTER);
    }
    return new StopSign(configuration(epoch, kinds), NodeId.of(successor));
  }

  /** Returns a ballot of that epoch. */
  static Ballot ballot(long epoch, long attempt, int node) {
    return new Ballot(Ballot.lowestOf(epoch).counter() + attempt, NodeId.of(node));
  }

  public static ProtocolConfig config(int self, int size) {
    return config(self, members(size));
  }

  public static ProtocolConfig config(int self, Membership membership) {
    return new ProtocolConfig(NodeId.of(self), BOOT, membership, TIMING, LIMITS, self);
  }

  public static CurrentEpoch epoch(int self, int size) {
    return new CurrentEpoch(config(self, size), Optional.empty());
  }

  public static Proposer proposer(ProtocolConfig config, Outbox outbox) {
    CurrentEpoch epoch = new CurrentEpoch(config, Optional.empty());
    return new Proposer(
        config,
        outbox,
        new DivergenceDetector(config, outbox, Versions.FIRST),
        new VotingRight(epoch, true, Versions.FIRST),
        new VoterClocks(config, outbox, new Clock()),
        epoch);
  }

  public static ProtocolConfig config(
      int self, Membership membership, int windowSlots, long windowBytes) {
    ProtocolLimits limits =
        new ProtocolLimits(windowSlots, windowBytes, BATCH_BYTES, BACKLOG_BYTES, 1 << 20);
    return new ProtocolConfig(NodeId.of(self), BOOT, membership, TIMING, limits, self);
  }

  /** Returns the decree of the latest record of a slot, a vote or a learnt decree; null if none. */
  static Decree latestDecree(List<LogRecord> records, long slot) {
    Decree latest = null;
    for (LogRecord record : records) {
      if (record instanceof LogRecord.Voted voted && voted.slot() == slot) {
        latest = voted.vote().decree();
      } else if (record instanceof LogRecord.Learnt learnt && learnt.slot() == slot) {
        latest = learnt.decree();
      }
    }
    return latest;
  }

  public static RecoveredState recovered(LogRecord... records) {
    return recovered(List.of(records));
  }

  public static RecoveredState recovered(List<LogRecord> records) {
    RecoveredState recovered = new RecoveredState();
    records.forEach(recovered::add);
    return recovered;
  }
}

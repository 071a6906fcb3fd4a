package io.github.multipaxos.transport.netty.wire;

import com.google.protobuf.ByteString;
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
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.ClusterId;
import io.github.multipaxos.model.Command;
import io.github.multipaxos.model.CommandId;
import io.github.multipaxos.model.CommandList;
import io.github.multipaxos.model.ConfiguredMember;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.Identity;
import io.github.multipaxos.model.LogPosition;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.PrefixHash;
import io.github.multipaxos.model.SnapshotId;
import io.github.multipaxos.model.StateHash;
import io.github.multipaxos.model.Versions;
import io.github.multipaxos.model.Vote;
import io.github.multipaxos.node.identity.RefusalReason;
import io.github.multipaxos.node.identity.VoterDirectories;
import io.github.multipaxos.node.peers.Extension;
import io.github.multipaxos.transport.netty.proto.Wire;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Maps the generated classes of one frame to a {@link Frame}, and checks its values. The
 * constructors of the values check more, and throw {@link IllegalArgumentException}.
 */
final class FromProtobuf {

  private static final int MAX_DETAIL_CHARS = 1024;
  private static final int MAX_CLUSTER_CHARS = 64;

  private final PartLimit parts;

  FromProtobuf(PartLimit parts) {
    this.parts = parts;
  }

  Frame frame(Wire.Frame frame) throws MalformedFrameException {
    if (frame.getGroup() != 0) {
      throw new MalformedFrameException(
          "a frame of group "
              + Long.toUnsignedString(frame.getGroup())
              + ", but only group 0 exists");
    }
    if (frame.hasRelay()) {
      return new Frame.MessageFrame(relayed(frame.getRelay(), message(frame)));
    }
    return switch (frame.getKindCase()) {
      case HELLO -> hello(frame.getHello());
      case REFUSAL -> refusal(frame.getRefusal());
      case ALIVE ->
          new Frame.Alive(position(frame.getAlive().getReached()), frame.getAlive().getClusterId());
      case EXTENSION -> new Frame.MessageFrame(extension(frame.getExtension()).envelope());
      default -> new Frame.MessageFrame(message(frame));
    };
  }

  private Message message(Wire.Frame frame) throws MalformedFrameException {
    return switch (frame.getKindCase()) {
      case PRE_VOTE_REQUEST -> preVoteRequest(frame.getPreVoteRequest());
      case PRE_VOTE_RESPONSE -> preVoteResponse(frame.getPreVoteResponse());
      case PREPARE -> prepare(frame.getPrepare());
      case PROMISE -> promise(frame.getPromise());
      case ACCEPT -> accept(frame.getAccept());
      case ACCEPTED -> accepted(frame.getAccepted());
      case NACK -> nack(frame.getNack());
      case CHOSEN -> chosen(frame.getChosen());
      case TIMEOUT_NOW -> timeoutNow(frame.getTimeoutNow());
      case HEARTBEAT -> heartbeat(frame.getHeartbeat());
      case HEARTBEAT_ACK -> heartbeatAck(frame.getHeartbeatAck());
      case FORWARD -> forward(frame.getForward());
      case REFUSED -> refused(frame.getRefused());
      case READ_INDEX_REQUEST -> readIndexRequest(frame.getReadIndexRequest());
      case READ_INDEX_RESPONSE -> readIndexResponse(frame.getReadIndexResponse());
      case FETCH -> fetch(frame.getFetch());
      case DECREES -> decrees(frame.getDecrees());
      case SNAPSHOT_REQUEST -> snapshotRequest(frame.getSnapshotRequest());
      case SNAPSHOT_PART -> snapshotPart(frame.getSnapshotPart());
      case MEMBERSHIP_REQUEST -> membershipRequest(frame.getMembershipRequest());
      case MEMBERSHIP_REFUSED -> membershipRefused(frame.getMembershipRefused());
      case SUPPORTED_VERSIONS -> supportedVersions(frame.getSupportedVersions());
      case REACHABILITY -> reachability(frame.getReachability());
      case INTRODUCTION -> introduction(frame.getIntroduction());
      case HELLO, REFUSAL, ALIVE, EXTENSION ->
          throw new MalformedFrameException("a relayed frame without a message");
      case KIND_NOT_SET -> throw new MalformedFrameException("a frame of an unknown kind");
    };
  }

  private static Hello hello(Wire.Hello m) throws MalformedFrameException {
    if (m.getMagic() != Hello.MAGIC) {
      throw new MalformedFrameException("a hello of another protocol");
    }
    return new Hello(
        m.getVersion(),
        m.getOldestVersion(),
        forLog(m.getCluster(), MAX_CLUSTER_CHARS),
        m.getFrom(),
        m.getTo(),
        m.getIncarnation(),
        m.getBoot(),
        m.getBootId(),
        m.getMaxFrameBytes(),
        m.getMembersList(),
        m.getEarlierBootIdsList(),
        m.getKnownIncarnation(),
        position(m.getOpened()),
        forLog(m.getAddress(), ConfiguredMember.MAX_ADDRESS),
        versions(m.getLevel(), m.getCommandVersion()),
        directories(m),
        m.getClusterId(),
        forLog(m.getMachineKind(), MAX_DETAIL_CHARS));
  }

  private static VoterDirectories directories(Wire.Hello m) throws MalformedFrameException {
    if (m.getVotersCount() != m.getVoterIncarnationsCount()) {
      throw new MalformedFrameException(
          "a hello with different numbers of voters and incarnations");
    }
    SortedMap<NodeId, Long> byVoter = new TreeMap<>();
    for (int i = 0; i < m.getVotersCount(); i++) {
      byVoter.put(NodeId.of(m.getVoters(i)), m.getVoterIncarnations(i));
    }
    return new VoterDirectories(byVoter);
  }

  private static Refusal refusal(Wire.Refusal m) {
    return new Refusal(
        RefusalReason.named(m.getReason().name()), forLog(m.getDetail(), MAX_DETAIL_CHARS));
  }

  private static Message relayed(Wire.Relay m, Message message) throws MalformedFrameException {
    return new Relayed(
        node(m.getFrom()),
        m.getBootId(),
        node(m.getTo()),
        uint31(m.getHops(), "number of hops"),
        message);
  }

  private static Extension extension(Wire.Extension m) throws MalformedFrameException {
    return new Extension(
        node(m.getFrom()),
        m.getBootId(),
        uint31(m.getKind(), "kind"),
        ByteStrings.unwrap(m.getBody()));
  }

  private static Message preVoteRequest(Wire.PreVoteRequest m) throws MalformedFrameException {
    return new Message.PreVoteRequest(ballot(m.hasBallot(), m.getBallot()), m.getAttempt());
  }

  private static Message preVoteResponse(Wire.PreVoteResponse m) throws MalformedFrameException {
    return new Message.PreVoteResponse(
        ballot(m.hasBallot(), m.getBallot()),
        m.getAttempt(),
        flag(m.getGranted()),
        ballot(m.hasPromised(), m.getPromised()));
  }

  private static Message prepare(Wire.Prepare m) throws MalformedFrameException {
    return new Message.Prepare(
        ballot(m.hasBallot(), m.getBallot()), slot(m.getFirstSlot()), ballot(m.getReleased()));
  }

  private Message promise(Wire.Promise m) throws MalformedFrameException {
    return new Message.Promise(
        ballot(m.hasBallot(), m.getBallot()),
        slot(m.getFirstSlot()),
        slot(m.getThroughSlot()),
        slot(m.getChosenThrough()),
        slot(m.getFirstRetained()),
        slot(m.getFaultyThrough()),
        votes(m.getVotesList()),
        m.getClockMillis());
  }

  private Message accept(Wire.Accept m) throws MalformedFrameException {
    return new Message.Accept(
        ballot(m.hasBallot(), m.getBallot()),
        slot(m.getSlot()),
        decree(m.hasDecree(), m.getDecree()),
        slot(m.getChosenThrough()));
  }

  private static Message accepted(Wire.Accepted m) throws MalformedFrameException {
    return new Message.Accepted(ballot(m.hasBallot(), m.getBallot()), slot(m.getSlot()));
  }

  private static Message nack(Wire.Nack m) throws MalformedFrameException {
    return new Message.Nack(
        ballot(m.hasRejected(), m.getRejected()), ballot(m.hasPromised(), m.getPromised()));
  }

  private static Message chosen(Wire.Chosen m) throws MalformedFrameException {
    return new Message.Chosen(ballot(m.hasBallot(), m.getBallot()), slot(m.getThrough()));
  }

  private static Message timeoutNow(Wire.TimeoutNow m) throws MalformedFrameException {
    return new Message.TimeoutNow(ballot(m.hasBallot(), m.getBallot()));
  }

  private static Message heartbeat(Wire.Heartbeat m) throws MalformedFrameException {
    return new Message.Heartbeat(
        ballot(m.hasBallot(), m.getBallot()),
        m.getRound(),
        slot(m.getBarrierSlot()),
        slot(m.getChosenThrough()),
        new StateHash(slot(m.getAgreedSlot()), m.getAgreedBasis(), m.getAgreedHash()));
  }

  private static Message heartbeatAck(Wire.HeartbeatAck m) throws MalformedFrameException {
    return new Message.HeartbeatAck(
        ballot(m.hasBallot(), m.getBallot()),
        m.getRound(),
        slot(m.getChosenThrough()),
        m.getGuardMillis(),
        new StateHash(slot(m.getStateSlot()), m.getStateBasis(), m.getStateHash()),
        m.getClockMillis());
  }

  private Message forward(Wire.Forward m) throws MalformedFrameException {
    return new Forward(
        ballot(m.hasBallot(), m.getBallot()), commands(m.getCommandsList(), m.getFlatCommands()));
  }

  private static Message refused(Wire.Refused m) throws MalformedFrameException {
    List<CommandId> ids = new ArrayList<>(m.getIdsCount());
    for (Wire.CommandId id : m.getIdsList()) {
      ids.add(id(id));
    }
    Refused.Cause cause =
        switch (m.getReasonValue()) {
          case Wire.Refused.Code.OVERLOADED_VALUE -> Refused.Cause.OVERLOADED;
          case Wire.Refused.Code.NOT_LEADING_VALUE -> Refused.Cause.NOT_LEADING;
          case Wire.Refused.Code.UNKNOWN_BALLOT_VALUE -> Refused.Cause.UNKNOWN_BALLOT;
          default ->
              throw new MalformedFrameException("a refusal for reason " + m.getReasonValue());
        };
    return new Refused(ballot(m.hasBallot(), m.getBallot()), ids, cause);
  }

  private static Message readIndexRequest(Wire.ReadIndexRequest m) throws MalformedFrameException {
    return new ReadIndexRequest(m.getBoot(), m.getRequestId(), flag(m.getMayLease()));
  }

  private static Message readIndexResponse(Wire.ReadIndexResponse m)
      throws MalformedFrameException {
    return new ReadIndexResponse(
        m.getBoot(), m.getRequestId(), slot(m.getSlot()), flag(m.getMayLease()));
  }

  private static Message fetch(Wire.Fetch m) throws MalformedFrameException {
    return new Fetch(slot(m.getFirstSlot()), slot(m.getThroughSlot()));
  }

  private Message decrees(Wire.Decrees m) throws MalformedFrameException {
    List<Decree> decrees = new ArrayList<>(m.getDecreesCount());
    for (Wire.Decree decree : m.getDecreesList()) {
      decrees.add(decree(decree));
    }
    return new Decrees(
        slot(m.getFirstSlot()),
        decrees,
        slot(m.getChosenThrough()),
        slot(m.getFirstRetained()),
        new PrefixHash(slot(m.getPrefixSlot()), m.getPrefixHash()));
  }

  private static Message snapshotRequest(Wire.SnapshotRequest m) throws MalformedFrameException {
    return new SnapshotRequest(slot(m.getSlot()), uint63(m.getOffset(), "offset"));
  }

  private static Message snapshotPart(Wire.SnapshotPart m) throws MalformedFrameException {
    SnapshotId snapshot =
        new SnapshotId(slot(m.getSlot()), uint63(m.getTotalBytes(), "size"), m.getChecksum());
    long offset = uint63(m.getOffset(), "offset");
    if (m.getPart().size() > snapshot.bytes() - offset) {
      throw new MalformedFrameException(
          "a part of a snapshot that begins at offset "
              + offset
              + " and exceeds the snapshot's size of "
              + snapshot.bytes());
    }
    return new SnapshotPart(snapshot, offset, ByteStrings.unwrap(m.getPart()));
  }

  private static Message membershipRequest(Wire.MembershipRequest m)
      throws MalformedFrameException {
    return new MembershipRequest(
        ballot(m.hasLeader(), m.getLeader()), configuration(m.getConfiguration()));
  }

  private static Message membershipRefused(Wire.MembershipRefused m)
      throws MalformedFrameException {
    require(m.hasRequest(), "command id");
    if (m.getReason().length() > MembershipRefused.MAX_REASON) {
      throw new MalformedFrameException(
          "a refusal with a reason of " + m.getReason().length() + " characters");
    }
    return new MembershipRefused(id(m.getRequest()), m.getReason());
  }

  private static Message supportedVersions(Wire.SupportedVersions m)
      throws MalformedFrameException {
    return new SupportedVersions(
        ballot(m.hasBallot(), m.getBallot()),
        m.getRound(),
        versions(m.getLevel(), m.getCommandVersion()));
  }

  private static Message reachability(Wire.Reachability m) throws MalformedFrameException {
    SortedSet<NodeId> receivesFrom = new TreeSet<>();
    SortedMap<NodeId, Integer> hops = new TreeMap<>();
    for (Wire.Reach reach : m.getMembersList()) {
      NodeId member = node(reach.getNode());
      if (flag(reach.getReceivesFrom())) {
        receivesFrom.add(member);
      }
      if (reach.getHops() != 0) {
        hops.put(member, uint31(reach.getHops(), "number of hops"));
      }
    }
    return new Reachability(receivesFrom, hops);
  }

  private static Message introduction(Wire.Introduction m) throws MalformedFrameException {
    if (m.getBootIdsCount() == 0) {
      throw new MalformedFrameException("an introduction without a boot id");
    }
    List<Long> bootIds = m.getBootIdsList().stream().map(Wire.BootId::getNumber).toList();
    return new Introduction(
        new Identity(
            new ClusterId(m.getCluster()),
            node(m.getNode()),
            m.getIncarnation(),
            new Boots(m.getBoot(), bootIds),
            position(m.getOpened())));
  }

  private SortedMap<Long, Vote> votes(List<Wire.Vote> list) throws MalformedFrameException {
    SortedMap<Long, Vote> votes = new TreeMap<>();
    long before = -1;
    for (Wire.Vote m : list) {
      long slot = slot(m.getSlot());
      if (slot <= before) {
        throw new MalformedFrameException(
            "a vote in slot " + slot + " after a vote in slot " + before);
      }
      before = slot;
      votes.put(
          slot,
          new Vote(ballot(m.hasBallot(), m.getBallot()), decree(m.hasDecree(), m.getDecree())));
    }
    return votes;
  }

  private Decree decree(boolean isSet, Wire.Decree m) throws MalformedFrameException {
    require(isSet, "decree");
    return decree(m);
  }

  private Decree decree(Wire.Decree m) throws MalformedFrameException {
    return switch (m.getKindCase()) {
      case BATCH -> batch(m.getBatch());
      case NOOP -> Decree.Noop.INSTANCE;
      case STOP_SIGN ->
          new Decree.StopSign(
              configuration(m.getStopSign().getConfiguration()),
              node(m.getStopSign().getSuccessor()));
      case KIND_NOT_SET -> throw new MalformedFrameException("a decree of an unknown kind");
    };
  }

  private Decree batch(Wire.CommandBatch m) throws MalformedFrameException {
    List<Command> commands = commands(m.getCommandsList(), m.getFlatCommands());
    if (commands.isEmpty()) {
      throw new MalformedFrameException("a batch without a command");
    }
    return new Decree.CommandBatch(m.getClockMillis(), m.getElapsedMillis(), commands);
  }

  private List<Command> commands(List<Wire.Command> single, ByteString flat)
      throws MalformedFrameException {
    if (flat.isEmpty()) {
      List<Command> commands = new ArrayList<>(single.size());
      for (Wire.Command m : single) {
        CommandId id = new CommandId(node(m.getOrigin()), m.getBoot(), m.getSequence());
        commands.add(new Command(id, ByteStrings.unwrap(m.getPayload())));
      }
      return commands;
    }
    if (!single.isEmpty()) {
      throw new MalformedFrameException("a message with both single commands and a flat list");
    }
    // Decoding creates objects only for runs, and a run takes more bytes than a part is allowed.
    CommandList list = CommandList.decode(ByteStrings.unwrap(flat));
    parts.count(list.size());
    return list;
  }

  private static ClusterConfiguration configuration(ByteString bytes) {
    return ClusterConfiguration.of(ByteStrings.unwrap(bytes));
  }

  private static CommandId id(Wire.CommandId m) throws MalformedFrameException {
    return new CommandId(node(m.getOrigin()), m.getBoot(), m.getSequence());
  }

  private static Ballot ballot(boolean isSet, Wire.Ballot m) throws MalformedFrameException {
    require(isSet, "ballot");
    return ballot(m);
  }

  private static Ballot ballot(Wire.Ballot m) throws MalformedFrameException {
    return new Ballot(uint63(m.getCounter(), "counter"), node(m.getNode()));
  }

  private static LogPosition position(Wire.LogPosition m) throws MalformedFrameException {
    return new LogPosition(
        new Ballot(uint63(m.getCounter(), "counter"), node(m.getNode())), slot(m.getSlot()));
  }

  /** Version 1 of the protocol sets neither number, and supports the first of each. */
  private static Versions versions(long level, long commands) throws MalformedFrameException {
    return new Versions(
        Math.max(1, uint31(level, "level")), Math.max(1, uint31(commands, "command version")));
  }

  private static NodeId node(long value) throws MalformedFrameException {
    return NodeId.of(uint31(value, "node"));
  }

  private static long slot(long value) throws MalformedFrameException {
    return uint63(value, "slot");
  }

  private static boolean flag(long value) throws MalformedFrameException {
    return atMost(1, value, "flag") == 1;
  }

  private static int uint31(long value, String name) throws MalformedFrameException {
    return (int) atMost(Integer.MAX_VALUE, value, name);
  }

  private static long uint63(long value, String name) throws MalformedFrameException {
    return atMost(Long.MAX_VALUE, value, name);
  }

  private static long atMost(long max, long value, String name) throws MalformedFrameException {
    if (value < 0 || value > max) {
      throw new MalformedFrameException(
          name + " " + Long.toUnsignedString(value) + " is out of range");
    }
    return value;
  }

  private static void require(boolean isSet, String name) throws MalformedFrameException {
    if (!isSet) {
      throw new MalformedFrameException("a message without its " + name);
    }
  }

  /** Replaces control characters, and limits the length. */
  private static String forLog(String text, int maxChars) {
    String cut = text.length() <= maxChars ? text : text.substring(0, maxChars) + "…";
    return cut.replaceAll("\\p{Cntrl}", "?");
  }
}

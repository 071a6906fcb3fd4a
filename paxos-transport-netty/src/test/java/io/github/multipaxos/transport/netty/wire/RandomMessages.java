package io.github.multipaxos.transport.netty.wire;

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
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;

/** Makes messages of every kind, with values that like the edges of their ranges. */
public final class RandomMessages {

  private final SplittableRandom random;
  private final int maxPayloadBytes;

  public RandomMessages(long seed, int maxPayloadBytes) {
    this.random = new SplittableRandom(seed);
    this.maxPayloadBytes = maxPayloadBytes;
  }

  /** Returns one message of each kind. */
  public List<Message> oneOfEach() {
    return List.of(
        new Message.PreVoteRequest(ballot(), number()),
        new Message.PreVoteResponse(ballot(), number(), random.nextBoolean(), ballot()),
        new Message.Prepare(ballot(), slot(), ballot()),
        new Message.Promise(ballot(), slot(), slot(), slot(), slot(), slot(), votes(), number()),
        new Message.Accept(ballot(), slot(), decree(), slot()),
        new Message.Accepted(ballot(), slot()),
        new Message.Nack(ballot(), ballot()),
        new Message.Chosen(ballot(), slot()),
        new Message.TimeoutNow(ballot()),
        new Message.Heartbeat(
            ballot(), number(), slot(), slot(), new StateHash(slot(), number(), random.nextLong())),
        new Message.HeartbeatAck(
            ballot(),
            number(),
            slot(),
            number(),
            new StateHash(slot(), number(), random.nextLong()),
            number()),
        new Forward(ballot(), some(this::command)),
        new Refused(ballot(), some(this::id), reason()),
        new ReadIndexRequest(number(), number(), true),
        new ReadIndexResponse(number(), number(), slot(), true),
        new Fetch(slot(), slot()),
        new Decrees(
            slot(), some(this::decree), slot(), slot(), new PrefixHash(slot(), random.nextLong())),
        new SnapshotRequest(slot(), slot()),
        new SnapshotPart(
            new SnapshotId(slot(), Long.MAX_VALUE, random.nextInt()),
            random.nextInt(Integer.MAX_VALUE),
            command().payload()),
        new MembershipRequest(ballot(), configuration()),
        new SupportedVersions(ballot(), number(), versions()),
        new MembershipRefused(id(), "node " + node() + " is missing"),
        new Reachability(new TreeSet<>(some(this::node)), hops()),
        new Introduction(identity()),
        new Relayed(node(), number(), node(), random.nextInt(9), relayable()));
  }

  private ClusterConfiguration configuration() {
    SortedMap<NodeId, ConfiguredMember> members = new TreeMap<>();
    for (NodeId node : some(this::node)) {
      ConfiguredMember.Kind[] kinds = ConfiguredMember.Kind.values();
      members.put(
          node,
          new ConfiguredMember(kinds[random.nextInt(kinds.length)], "host:" + node, number()));
    }
    ClusterConfiguration first =
        new ClusterConfiguration(
            random.nextInt(1000), random.nextInt(Integer.MAX_VALUE), members, id());
    return random.nextBoolean() ? first : first.withVersions(versions());
  }

  private Versions versions() {
    return Versions.supported(1 + random.nextInt(3), 1 + random.nextInt(9));
  }

  private SortedMap<NodeId, Integer> hops() {
    SortedMap<NodeId, Integer> hops = new TreeMap<>();
    some(this::node).forEach(node -> hops.put(node, 1 + random.nextInt(9)));
    return hops;
  }

  private Identity identity() {
    List<Long> bootIds = new ArrayList<>(some(this::number));
    bootIds.add(number());
    long boot = bootIds.size() + random.nextInt(99);
    return new Identity(
        new ClusterId("orders"),
        node(),
        number(),
        new Boots(boot, bootIds),
        new LogPosition(ballot(), slot()));
  }

  private Message relayable() {
    return random.nextBoolean()
        ? new Introduction(identity())
        : new Message.Accept(ballot(), slot(), decree(), slot());
  }

  private long number() {
    return switch (random.nextInt(6)) {
      case 0 -> 0;
      case 1 -> Long.MAX_VALUE;
      case 2 -> Long.MIN_VALUE;
      case 3 -> random.nextLong();
      default -> random.nextInt(1000);
    };
  }

  private long slot() {
    return number() & Long.MAX_VALUE;
  }

  private NodeId node() {
    return NodeId.of(random.nextInt(8) == 0 ? Integer.MAX_VALUE : random.nextInt(9));
  }

  private Ballot ballot() {
    return random.nextInt(8) == 0 ? Ballot.NONE : new Ballot(slot(), node());
  }

  private CommandId id() {
    return new CommandId(node(), number(), number());
  }

  private Command command() {
    byte[] payload = new byte[random.nextInt(4) == 0 ? 0 : random.nextInt(maxPayloadBytes + 1)];
    random.nextBytes(payload);
    return new Command(id(), Bytes.wrap(payload));
  }

  private Decree decree() {
    if (random.nextInt(4) == 0) {
      return Decree.Noop.INSTANCE;
    }
    if (random.nextInt(4) == 0) {
      return new Decree.StopSign(configuration(), node());
    }
    List<Command> commands = new ArrayList<>(some(this::command));
    commands.add(command());
    return new Decree.CommandBatch(number(), number(), commands);
  }

  private SortedMap<Long, Vote> votes() {
    SortedMap<Long, Vote> votes = new TreeMap<>();
    some(this::slot).forEach(slot -> votes.put(slot, new Vote(ballot(), decree())));
    return votes;
  }

  private Refused.Cause reason() {
    Refused.Cause[] all = Refused.Cause.values();
    return all[random.nextInt(all.length)];
  }

  private <T> List<T> some(Supplier<T> one) {
    Collection<T> some = new ArrayList<>();
    for (int left = random.nextInt(5); left > 0; left--) {
      some.add(one.get());
    }
    return List.copyOf(some);
  }
}

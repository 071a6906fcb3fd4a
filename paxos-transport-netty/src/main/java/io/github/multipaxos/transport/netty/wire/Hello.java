package io.github.multipaxos.transport.netty.wire;

import io.github.multipaxos.model.Boots;
import io.github.multipaxos.model.LogPosition;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Versions;
import io.github.multipaxos.node.identity.Statement.Claims;
import io.github.multipaxos.node.identity.VoterDirectories;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The first frame on a connection: identifies the sender and the node to which it wants to connect.
 * The handshake, not this class, validates the values.
 *
 * @param version the newest protocol version that the sender supports
 * @param oldestVersion the oldest protocol version that the sender supports
 * @param cluster the cluster to which both nodes must belong
 * @param from the sender
 * @param to the node to which the sender wants to connect
 * @param incarnation the random id of the sender's data directory
 * @param boot the boot count of the sender's data directory
 * @param bootId the random id of the sender's current boot, generated when the sender opened its
 *     data directory
 * @param maxFrameBytes the largest frame body that the sender accepts
 * @param members the ids of the initial members of the cluster; empty if the sender joined later
 * @param earlierBootIds the random ids of the sender's earlier boots, newest first, as many as the
 *     sender has stored
 * @param knownIncarnation the random id that the sender has recorded for the data directory of node
 *     {@code to}; 0 if it has none
 * @param opened the highest ballot and slot in the sender's log at startup
 * @param address {@code host:port}, the address on which the sender listens; empty if it is not
 *     known
 * @param supported the highest feature level and command version that the sender supports
 * @param directories the random ids that the sender has recorded for the voters' data directories
 * @param clusterId the id of the sender's cluster; 0 if it knows none
 * @param kind the sender's kind of state machine; empty if it states none
 */
public record Hello(
    int version,
    int oldestVersion,
    String cluster,
    int from,
    int to,
    long incarnation,
    long boot,
    long bootId,
    int maxFrameBytes,
    List<Integer> members,
    List<Long> earlierBootIds,
    long knownIncarnation,
    LogPosition opened,
    String address,
    Versions supported,
    VoterDirectories directories,
    long clusterId,
    String kind)
    implements Frame {

  /** The first field of every hello; "MultiPax" in ASCII. */
  public static final long MAGIC = 0x4d756c7469506178L;

  /** Takes unmodifiable copies of the lists. */
  public Hello {
    members = List.copyOf(members);
    earlierBootIds = List.copyOf(earlierBootIds);
  }

  /** Returns the hello that makes a node's claims. */
  public static Hello of(Claims claims, int maxFrameBytes) {
    List<Long> bootIds = claims.boots().bootIds();
    return new Hello(
        ProtocolVersion.NEWEST,
        ProtocolVersion.OLDEST,
        claims.cluster(),
        claims.from(),
        claims.to(),
        claims.incarnation(),
        claims.boots().boot(),
        bootIds.get(0),
        maxFrameBytes,
        claims.firstMembers().stream().map(NodeId::value).toList(),
        bootIds.subList(1, bootIds.size()),
        claims.knownIncarnation(),
        claims.opened(),
        claims.address(),
        claims.supported(),
        claims.directories(),
        claims.clusterId(),
        claims.kind());
  }

  /**
   * Returns the claims that this hello makes.
   *
   * @throws MalformedFrameException if no node can have sent them
   */
  public Claims claims() throws MalformedFrameException {
    if (earlierBootIds.size() >= boot) {
      throw new MalformedFrameException("a hello with more boot ids than boots");
    }
    if (members.stream().anyMatch(id -> id < 0)) {
      throw new MalformedFrameException("a hello with a member whose id is out of range");
    }
    return new Claims(
        cluster,
        from,
        to,
        incarnation,
        boots(),
        opened,
        knownIncarnation,
        new TreeSet<>(members.stream().map(NodeId::of).toList()),
        directories,
        clusterId,
        supported,
        address,
        kind);
  }

  /** Returns as much of the sender's boot history as this release keeps. */
  public Boots boots() {
    return new Boots(
        boot,
        Stream.concat(Stream.of(bootId), earlierBootIds.stream())
            .limit(Boots.MAX_BOOT_IDS)
            .toList());
  }
}

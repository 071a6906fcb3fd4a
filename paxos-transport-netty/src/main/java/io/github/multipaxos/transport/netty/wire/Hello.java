package io.github.multipaxos.transport.netty.wire;

import io.github.multipaxos.model.LogPosition;
import io.github.multipaxos.model.Versions;
import io.github.multipaxos.model.VoterDirectories;
import java.util.List;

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
    long clusterId)
    implements Frame {

  /** The first field of every hello; "MultiPax" in ASCII. */
  public static final long MAGIC = 0x4d756c7469506178L;

  /** Takes unmodifiable copies of the lists. */
  public Hello {
    members = List.copyOf(members);
    earlierBootIds = List.copyOf(earlierBootIds);
  }
}

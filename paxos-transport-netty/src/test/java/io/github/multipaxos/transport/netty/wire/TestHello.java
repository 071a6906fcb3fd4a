package io.github.multipaxos.transport.netty.wire;

import io.github.multipaxos.model.LogPosition;
import io.github.multipaxos.model.Versions;
import io.github.multipaxos.node.identity.VoterDirectories;
import java.util.List;

/**
 * Builds hellos. A test states what matters to it; the rest is what node 2 of the cluster {@code
 * orders} says to node 1 in its first boot.
 */
public final class TestHello {

  private int version = ProtocolVersion.NEWEST;
  private int oldestVersion = ProtocolVersion.OLDEST;
  private String cluster = "orders";
  private int from = 2;
  private int to = 1;
  private long incarnation = 22;
  private long boot = 1;
  private long bootId = 222;
  private int maxFrameBytes = 1 << 20;
  private List<Integer> members = List.of();
  private List<Long> earlierBootIds = List.of();
  private long met;
  private LogPosition opened = LogPosition.NONE;
  private String address = "";
  private VoterDirectories directories = VoterDirectories.NONE;
  private Versions supported = new Versions(Versions.NEWEST_LEVEL, 1);

  public TestHello versions(int oldest, int newest) {
    oldestVersion = oldest;
    version = newest;
    return this;
  }

  public TestHello cluster(String name) {
    cluster = name;
    return this;
  }

  public TestHello nodes(int sender, int target) {
    from = sender;
    to = target;
    return this;
  }

  /** Sets the data directory of the sender, its boot count, and its boot id. */
  public TestHello directory(long incarnationOfIt, long bootCount, long openedBy) {
    incarnation = incarnationOfIt;
    boot = bootCount;
    bootId = openedBy;
    return this;
  }

  public TestHello maxFrameBytes(int bytes) {
    maxFrameBytes = bytes;
    return this;
  }

  public TestHello members(List<Integer> ids) {
    members = ids;
    return this;
  }

  /** Sets the ids of the earlier boots, the latest first. */
  public TestHello earlierBootIds(List<Long> bootIds) {
    earlierBootIds = bootIds;
    return this;
  }

  /** Sets the incarnation that the sender knows of the node that it calls. */
  public TestHello met(long incarnationOfTarget) {
    met = incarnationOfTarget;
    return this;
  }

  public TestHello opened(LogPosition position) {
    opened = position;
    return this;
  }

  public TestHello address(String hostAndPort) {
    address = hostAndPort;
    return this;
  }

  /** Sets what the sender supports. */
  public TestHello supported(Versions versions) {
    supported = versions;
    return this;
  }

  public TestHello directories(VoterDirectories known) {
    directories = known;
    return this;
  }

  public Hello build() {
    return new Hello(
        version,
        oldestVersion,
        cluster,
        from,
        to,
        incarnation,
        boot,
        bootId,
        maxFrameBytes,
        members,
        earlierBootIds,
        met,
        opened,
        address,
        supported,
        directories,
        0,
        "");
  }
}

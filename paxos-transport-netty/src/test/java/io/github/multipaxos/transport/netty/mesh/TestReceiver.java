package io.github.multipaxos.transport.netty.mesh;

import io.github.multipaxos.message.Message;
import io.github.multipaxos.model.Identity;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Versions;
import io.github.multipaxos.node.identity.LocalNode;
import io.github.multipaxos.node.identity.VoterDirectories;
import io.github.multipaxos.spi.PeerMemory;
import io.github.multipaxos.transport.netty.handshake.Local;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/** The node behind a handshake that runs without a transport. */
public final class TestReceiver implements LocalNode {

  /** The directories of this node that callers have expected in vain. */
  public final List<Long> mistakes = new ArrayList<>();

  /** The peers that have a lively connection. */
  public final Set<NodeId> lively = new HashSet<>();

  private SortedSet<NodeId> firstMembers = new TreeSet<>();
  private Versions supported = new Versions(Versions.NEWEST_LEVEL, 1);
  private Versions used = Versions.FIRST;
  private long clusterId;

  public TestReceiver withFirstMembers(Set<NodeId> members) {
    firstMembers = new TreeSet<>(members);
    return this;
  }

  public TestReceiver withVersions(Versions supported, Versions used) {
    this.supported = supported;
    this.used = used;
    return this;
  }

  public TestReceiver withClusterId(long id) {
    clusterId = id;
    return this;
  }

  @Override
  public long clusterId() {
    return clusterId;
  }

  /** Returns the settings of a transport without TLS that is started for this node. */
  public Local local(Identity self, String address, PeerMemory memory, int maxFrameBytes) {
    return Local.of(self, address, memory, this, maxFrameBytes, Optional.empty(), lively::contains);
  }

  @Override
  public SortedSet<NodeId> firstMembers() {
    return firstMembers;
  }

  @Override
  public Versions supported() {
    return supported;
  }

  @Override
  public Versions used() {
    return used;
  }

  @Override
  public void mistaken(
      NodeId peer, long expected, SortedSet<NodeId> itsMembers, VoterDirectories directories) {
    mistakes.add(expected);
  }

  @Override
  public boolean receive(NodeId from, Message message) {
    return true;
  }

  @Override
  public void connected(NodeId peer) {}

  @Override
  public void disconnected(NodeId peer, String reason) {}
}

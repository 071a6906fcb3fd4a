package io.github.multipaxos.node.host;

import io.github.multipaxos.message.Message;
import io.github.multipaxos.model.LogPosition;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Versions;
import io.github.multipaxos.node.base.FailStop;
import io.github.multipaxos.node.base.Stop;
import io.github.multipaxos.node.group.EpochTracker;
import io.github.multipaxos.node.group.Group;
import io.github.multipaxos.node.group.HostResources;
import io.github.multipaxos.node.identity.FoundingGuard;
import io.github.multipaxos.node.identity.KnownCluster;
import io.github.multipaxos.node.identity.LocalNode;
import io.github.multipaxos.node.identity.NamedDirectories;
import io.github.multipaxos.node.identity.VoterDirectories;
import io.github.multipaxos.node.identity.VotingAdmission;
import io.github.multipaxos.node.observe.StatusView;
import io.github.multipaxos.node.storage.DurablePosition;
import io.github.multipaxos.protocol.step.Event;
import java.util.SortedSet;

/** Handles the peer messages and connection events that the transport delivers. */
final class PeerReceiver implements LocalNode {

  private final Group<?, ?> group;
  private final KnownCluster cluster;
  private final DurablePosition position;
  private final StatusView statusView;
  private final VotingAdmission votingAdmission;
  private final FoundingGuard founding;
  private final NamedDirectories directories;
  private final EpochTracker epochs;
  private final FailStop failStop;

  PeerReceiver(HostResources host, Group<?, ?> group) {
    this.group = group;
    this.cluster = host.links().cluster();
    this.position = host.found().position();
    this.statusView = group.statusView();
    this.votingAdmission = host.links().admission();
    this.founding = host.links().founding();
    this.directories = host.links().directories();
    this.epochs = group.epochs();
    this.failStop = host.failStop();
  }

  @Override
  public boolean receive(NodeId from, Message message) {
    if (directories.isContradicted(from) || directories.isOfOtherKind(from)) {
      return true; // rules N10 and N15
    }
    founding.onMessage(message);
    return group.receive(from, message);
  }

  @Override
  public LogPosition position() {
    return position.get();
  }

  @Override
  public SortedSet<NodeId> firstMembers() {
    return epochs.identities().firstMembers();
  }

  @Override
  public VoterDirectories directories() {
    return epochs.identities().directories();
  }

  @Override
  public long clusterId() {
    return cluster.id();
  }

  @Override
  public void presented(NodeId peer, long clusterId) {
    cluster.onPeer(peer, clusterId);
  }

  @Override
  public void namedBy(NodeId peer) {
    cluster.onNamedBy(peer);
  }

  @Override
  public Versions supported() {
    return epochs.supported();
  }

  @Override
  public Versions used() {
    return epochs.configuration().versions();
  }

  @Override
  public void failed(Throwable error) {
    failStop.onError("transport's", error);
  }

  @Override
  public boolean isNamedVoter() {
    return epochs.identities().isNamedVoter();
  }

  @Override
  public void connected(NodeId peer) {
    statusView.connected(peer);
  }

  @Override
  public void disconnected(NodeId peer, String reason) {
    statusView.disconnected(peer, reason);
  }

  @Override
  public void gone(NodeId peer) {
    group.put(new Event.PeerGone(peer));
  }

  @Override
  public void confirmed(NodeId peer) {
    votingAdmission.confirmed(peer, () -> founding.put(new Event.Admitted()));
  }

  @Override
  public void mistaken(
      NodeId peer, long expected, SortedSet<NodeId> firstMembers, VoterDirectories directories) {
    founding.onMistaken(peer, expected, firstMembers, directories);
  }

  @Override
  public void rejected(NodeId peer, String detail) {
    if (epochs.identities().mustStopFor(peer)) {
      failStop.fail(
          new Stop(
              Stop.Kind.REJECTED, "node " + peer + " permanently rejects this node: " + detail));
      founding.onRejected();
    }
  }
}

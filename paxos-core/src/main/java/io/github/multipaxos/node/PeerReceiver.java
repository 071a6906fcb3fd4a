package io.github.multipaxos.node;

import io.github.multipaxos.message.Message;
import io.github.multipaxos.model.LogPosition;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Versions;
import io.github.multipaxos.model.VoterDirectories;
import io.github.multipaxos.protocol.Event;
import io.github.multipaxos.spi.Transport;
import java.util.Optional;
import java.util.SortedSet;

/** Handles the peer messages and connection events that the transport delivers. */
final class PeerReceiver implements Transport.Receiver {

  private final Inbox inbox;
  private final KnownCluster cluster;
  private final StateSources sources;
  private final DurablePosition position;
  private final StatusView statusView;
  private final VotingAdmission votingAdmission;
  private final FoundingGuard founding;
  private final NamedDirectories directories;
  private final EpochTracker epochs;
  private final FailStop failStop;

  PeerReceiver(
      Inbox inbox,
      KnownCluster cluster,
      StateSources sources,
      DurablePosition position,
      StatusView statusView,
      VotingAdmission votingAdmission,
      FoundingGuard founding,
      NamedDirectories directories,
      EpochTracker epochs,
      FailStop failStop) {
    this.directories = directories;
    this.epochs = epochs;
    this.inbox = inbox;
    this.cluster = cluster;
    this.sources = sources;
    this.position = position;
    this.statusView = statusView;
    this.votingAdmission = votingAdmission;
    this.founding = founding;
    this.failStop = failStop;
  }

  @Override
  public boolean receive(NodeId from, Message message) {
    if (directories.isContradicted(from)) {
      return true; // rule N10
    }
    if (message instanceof Message.Heartbeat heartbeat) {
      Optional<String> problem = epochs.missingStateMachine(heartbeat.ballot().epoch());
      if (problem.isPresent()) {
        failStop.fail(problem.get());
        return true; // without an acknowledgement, so that this node is not promoted
      }
    }
    return !sources.admits(from, message) || inbox.putReceived(from, message);
  }

  @Override
  public LogPosition position() {
    return position.get();
  }

  @Override
  public SortedSet<NodeId> firstMembers() {
    return epochs.firstMembers();
  }

  @Override
  public VoterDirectories directories() {
    return epochs.directories();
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
  public void connected(NodeId peer) {
    statusView.connected(peer);
  }

  @Override
  public void disconnected(NodeId peer, String reason) {
    statusView.disconnected(peer, reason);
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
    if (epochs.mustStopFor(peer)) {
      failStop.fail("node " + peer + " permanently rejects this node: " + detail);
    }
  }
}

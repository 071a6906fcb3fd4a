package io.github.multipaxos.protocol;

import io.github.multipaxos.message.Decrees;
import io.github.multipaxos.message.Fetch;
import io.github.multipaxos.message.Forward;
import io.github.multipaxos.message.Introduction;
import io.github.multipaxos.message.MembershipRefused;
import io.github.multipaxos.message.MembershipRequest;
import io.github.multipaxos.message.Message;
import io.github.multipaxos.message.Message.Accept;
import io.github.multipaxos.message.Message.Heartbeat;
import io.github.multipaxos.message.Message.Prepare;
import io.github.multipaxos.message.Reachability;
import io.github.multipaxos.message.ReadIndexRequest;
import io.github.multipaxos.message.ReadIndexResponse;
import io.github.multipaxos.message.Refused;
import io.github.multipaxos.message.Relayed;
import io.github.multipaxos.message.SnapshotPart;
import io.github.multipaxos.message.SnapshotRequest;
import io.github.multipaxos.message.SupportedVersions;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.protocol.catchup.RetainedLog;
import io.github.multipaxos.protocol.election.Elections;
import io.github.multipaxos.protocol.epoch.CurrentEpoch;
import io.github.multipaxos.protocol.epoch.Founding;
import io.github.multipaxos.protocol.epoch.VotingRight;
import io.github.multipaxos.protocol.proposer.Proposer;
import io.github.multipaxos.protocol.requests.ClientRequests;
import io.github.multipaxos.protocol.slots.Acceptor;
import io.github.multipaxos.protocol.slots.Learner;
import io.github.multipaxos.protocol.step.Clock;
import io.github.multipaxos.protocol.step.Notice;
import io.github.multipaxos.protocol.step.Outbox;
import java.util.Optional;
import java.util.function.Supplier;

/** Passes every kind of message to the classes that act on it. Has no state of its own. */
final class MessageRouter {

  private final Outbox outbox;
  private final Clock clock;
  private final CurrentEpoch epoch;
  private final VotingRight votingRight;
  private final Acceptor acceptor;
  private final Learner learner;
  private final RetainedLog retainedLog;
  private final ClientRequests clients;
  private final Founding founding;
  private final Supplier<EpochRoles> roles; // of the current epoch

  MessageRouter(
      Outbox outbox,
      Clock clock,
      CurrentEpoch epoch,
      VotingRight votingRight,
      Acceptor acceptor,
      Learner learner,
      RetainedLog retainedLog,
      ClientRequests clients,
      Founding founding,
      Supplier<EpochRoles> roles) {
    this.outbox = outbox;
    this.clock = clock;
    this.epoch = epoch;
    this.votingRight = votingRight;
    this.acceptor = acceptor;
    this.learner = learner;
    this.retainedLog = retainedLog;
    this.clients = clients;
    this.founding = founding;
    this.roles = roles;
  }

  /**
   * Handles a message from a peer or from this node. Drops it if no correct node sends it (rule A6)
   * or if it is from a later epoch (rule M2), and reduces it to what this node may act on (rule
   * N4).
   */
  void receive(NodeId from, Message message) {
    elections().onMessage(from, acceptor.promised());
    Optional<String> fault = MessageCheck.faultOf(message, from, epoch, acceptor);
    if (fault.isPresent()) {
      outbox.notice(new Notice.Ignores(from, fault.get()));
      return;
    }
    Ballot promised = MessageCheck.promisedBySender(message);
    if (epoch.isBefore(promised)) {
      epoch.onEarly(message, promised);
      retainedLog.onLaterEpoch(from);
    } else {
      votingRight.filter(message).ifPresent(allowed -> route(from, allowed));
    }
  }

  /** Has one branch for each kind of message. The most frequent kinds come first. */
  private void route(NodeId from, Message message) {
    switch (message) {
      // Phase 2 and heartbeats
      case Accept accept -> onAccept(from, accept);
      case Message.Accepted accepted -> onAccepted(from, accepted);
      case Message.Chosen chosen -> onChosen(from, chosen);
      case Heartbeat heartbeat -> onHeartbeat(from, heartbeat);
      case Message.HeartbeatAck ack ->
          proposer().onHeartbeatAck(from, ack, learner.chosenThrough(), clock.tick());
      // Client requests
      case Forward forward -> clients.forwardedCommands().onForward(from, forward);
      case Refused refused -> {
        clients.onRefused(refused);
        elections().onRefused(refused);
      }
      case ReadIndexRequest request ->
          proposer().onReadIndexRequest(from, request, learner.chosenThrough(), clock.tick());
      case ReadIndexResponse index -> clients.onReadIndexResponse(index);
      // Elections and phase 1
      case Message.PreVoteRequest request ->
          elections().onPreVoteRequest(from, request, acceptor.promised());
      case Message.PreVoteResponse answer -> proposer().onPreVoteResponse(from, answer);
      case Prepare prepare -> onPrepare(from, prepare);
      case Message.Promise promise -> proposer().onPromise(from, promise, clock.tick());
      case Message.Nack nack -> elections().onNack(nack);
      case Message.TimeoutNow timeoutNow ->
          elections().onTimeoutNow(timeoutNow, acceptor.promised(), learner.chosenThrough());
      // Catch-up
      case Fetch fetch -> retainedLog.onFetch(from, fetch);
      case Decrees decrees -> retainedLog.onDecrees(from, decrees);
      case SnapshotRequest request -> retainedLog.onSnapshotRequest(from, request);
      case SnapshotPart part -> retainedLog.onSnapshotPart(from, part);
      // Membership and upgrades
      case MembershipRequest request ->
          proposer()
              .leadership()
              .ifPresent(it -> it.onMembershipRequest(from, request, clock.tick()));
      case MembershipRefused refused ->
          outbox.notice(new Notice.ChangeRefused(refused.request(), refused.reason()));
      case SupportedVersions reported -> onSupported(from, reported);
      // Links between nodes
      case Reachability _ ->
          // passed on only if the sender is not a member
          retainedLog.onUnknownPeer(from);
      case Relayed _, Introduction _ -> {
        // Ignored: the node handles these before the protocol.
      }
    }
  }

  // Phase 1

  private void onPrepare(NodeId from, Prepare prepare) {
    if (elections().mayPromise(from, prepare, acceptor.promised())) {
      acceptor.onPrepare(from, prepare, learner.chosenThrough(), retainedLog.firstRetained());
      elections().onPromised(acceptor.promised(), prepare);
    }
  }

  // Phase 2

  private void onAccept(NodeId from, Accept accept) {
    acceptor.onAccept(from, accept, learner.isKnownChosen(accept.slot()));
    elections().yieldTo(acceptor.promised());
    elections().onLeader(accept.ballot(), acceptor.promised());
    learner.onVote(accept.slot(), acceptor.votes());
    onWatermark(from, accept.ballot(), accept.chosenThrough());
  }

  private void onAccepted(NodeId from, Message.Accepted accepted) {
    Decree chosen = proposer().onAccepted(from, accepted, clock.tick());
    if (chosen != null) {
      learner.learnCounted(accepted, chosen, acceptor.votes());
    }
  }

  private void onChosen(NodeId from, Message.Chosen chosen) {
    elections().onLeader(chosen.ballot(), acceptor.promised());
    onWatermark(from, chosen.ballot(), chosen.through());
  }

  private void onWatermark(NodeId from, Ballot ballot, long through) {
    learner.onWatermark(ballot, through, acceptor.votes());
    acceptor.removeThrough(learner.chosenThrough()); // a step's votes may exceed the budget
    elections().chosenBarrier(ballot, through).ifPresent(it -> learner.onBarrier(ballot, it));
    retainedLog.onPrefix(from, through); // no effect if the leader is this node
  }

  private void onHeartbeat(NodeId from, Heartbeat heartbeat) {
    if (heartbeat.ballot().isBelow(acceptor.promised())) {
      outbox.send(from, new Message.Nack(heartbeat.ballot(), acceptor.promised()));
      return;
    }
    Elections elections = elections();
    elections.onLeader(heartbeat.ballot(), acceptor.promised());
    elections.onBarrier(heartbeat.ballot(), heartbeat.barrierSlot());
    epoch.onBarrier(heartbeat.ballot(), heartbeat.barrierSlot());
    onWatermark(from, heartbeat.ballot(), heartbeat.chosenThrough());
    roles.get().states().onAgreed(heartbeat.agreed());
    elections.acknowledge(from, heartbeat, learner.chosenThrough(), roles.get().states().newest());
    if (votingRight.withholdsVersions()) {
      roles.get().reports().postpone(from, heartbeat);
    } else {
      roles.get().reports().onHeartbeat(from, heartbeat, clock.tick());
    }
  }

  private void onSupported(NodeId from, SupportedVersions reported) {
    proposer().leadership().ifPresent(it -> it.onSupported(from, reported, clock.tick()));
    if (founding.isUnderWay() && reported.ballot().equals(elections().leader())) {
      founding.onReport(from, reported.versions(), clock.tick());
    }
  }

  private Elections elections() {
    return roles.get().elections();
  }

  private Proposer proposer() {
    return roles.get().proposer();
  }
}

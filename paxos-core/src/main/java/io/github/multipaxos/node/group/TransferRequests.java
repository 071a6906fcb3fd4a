package io.github.multipaxos.node.group;

import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.NodeEvent;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Role;
import io.github.multipaxos.node.base.Inbox;
import io.github.multipaxos.node.base.Ticks;
import io.github.multipaxos.node.base.UserCode;
import io.github.multipaxos.node.client.MembershipStatus;
import io.github.multipaxos.node.client.NodeFuture;
import io.github.multipaxos.node.client.PendingLeadershipTransfer;
import io.github.multipaxos.node.observe.StatusView;
import io.github.multipaxos.protocol.step.Effects;
import io.github.multipaxos.protocol.step.Event;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** Decides which requests for a leadership transfer reach the protocol, and answers the callers. */
final class TransferRequests {

  private final NodeId self;
  private final Ticks ticks;
  private final UserCode userCode;
  private final int timeoutTicks;
  private final Inbox inbox;
  private final PendingLeadershipTransfer pending = new PendingLeadershipTransfer();

  TransferRequests(HostResources host, Duration timeout, Inbox inbox) {
    this.self = host.identity().node();
    this.ticks = host.ticks();
    this.userCode = host.userCode();
    this.timeoutTicks = ticks.of(timeout) + 1; // a part of the current tick has passed already
    this.inbox = inbox;
  }

  /** Requests a transfer; see {@code PaxosNode}. Called by any thread. */
  CompletableFuture<Void> request(
      NodeId target, ClusterConfiguration members, StatusView.View view) {
    MembershipStatus memberStatus = MembershipStatus.of(self, members);
    if (memberStatus.isRemoved()) {
      return CompletableFuture.failedFuture(memberStatus.removed());
    }
    if (view.role() != Role.LEADER) {
      return CompletableFuture.failedFuture(notLeading(view));
    }
    if (!members.membership().mayLead(target)) {
      return CompletableFuture.failedFuture(
          new IllegalArgumentException(
              "node "
                  + target
                  + " is not among the members that may lead, "
                  + members.membership().leaders()));
    }
    if (target.equals(self)) {
      return CompletableFuture.completedFuture(null);
    }
    CompletableFuture<Void> future =
        pending.await(target, view.ballot(), ticks.now() + timeoutTicks);
    inbox.put(new Event.TransferLeadership(target));
    // Callbacks get a failure as the cause of a CompletionException, and callers may rely on that.
    return NodeFuture.of(future, userCode).copy();
  }

  private RejectedException notLeading(StatusView.View view) {
    String leader =
        view.leaderNode().map(it -> "; node " + it + " does").orElse(", and knows no leader");
    return new RejectedException(
        ErrorCodes.NOT_LEADING,
        "node " + self + " does not lead" + leader + ". Request the transfer on the leader");
  }

  /** Ends the pending request if the event reports a new leader. */
  void observe(NodeEvent event) {
    pending.observe(event);
  }

  /** Fails the pending request if the leader has refused or aborted it, or if its time is over. */
  void afterStep(Effects effects, long tick) {
    for (int i = 0; i < effects.notices().size(); i++) {
      pending.observe(effects.notices().get(i));
    }
    pending.failIfOverdue(tick);
  }

  /** Enforces the deadline while the group takes no steps. Called by any thread. */
  void failOverdue() {
    pending.failIfOverdue(ticks.now());
  }

  /** Fails the pending request, because the node has stopped. */
  void close(String why) {
    pending.fail(ErrorCodes.STOPPED, why);
  }
}

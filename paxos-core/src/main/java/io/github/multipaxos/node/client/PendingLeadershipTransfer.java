package io.github.multipaxos.node.client;

import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.NodeEvent;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.protocol.step.Notice;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Tracks a leadership transfer requested on this node until it completes or fails. */
public final class PendingLeadershipTransfer {

  private static final long NEVER = Long.MAX_VALUE;

  private @Nullable NodeId target;
  private volatile long deadlineTick = NEVER;
  private Ballot since = Ballot.NONE;
  private CompletableFuture<Void> future = CompletableFuture.completedFuture(null);

  /**
   * Returns a future that completes when {@code target} becomes the leader with a ballot above
   * {@code since}, and fails at {@code deadlineTick}. Supersedes any pending transfer, whose future
   * fails.
   */
  public synchronized CompletableFuture<Void> await(
      NodeId target, Ballot since, long deadlineTick) {
    CompletableFuture<Void> superseded = future;
    CompletableFuture<Void> next = new CompletableFuture<>();
    this.target = target;
    this.since = since;
    this.deadlineTick = deadlineTick;
    future = next;
    superseded.completeExceptionally(
        new RejectedException(ErrorCodes.SUPERSEDED, "another leadership transfer was requested"));
    return next;
  }

  /**
   * Ends the pending transfer if the event reports a new leader: successfully if that leader is the
   * target, and with a failure otherwise. Ignores a leader whose ballot is not above the ballot at
   * the start of the transfer, because that event is stale: it may report this node's own election,
   * for example.
   */
  public synchronized void observe(NodeEvent event) {
    if (event instanceof NodeEvent.LeaderChanged changed
        && changed.leader().isPresent()
        && changed.ballot().isAbove(since)
        && target != null) {
      NodeId leader = changed.leader().get();
      if (leader.equals(target)) {
        target = null;
        deadlineTick = NEVER;
        future.complete(null);
      } else {
        fail(ErrorCodes.NOT_LEADING, "node " + leader + " became leader instead of node " + target);
      }
    }
  }

  /**
   * Fails the pending transfer if the {@linkplain Notice notice} reports that the leader has
   * refused or aborted it.
   */
  public synchronized void observe(Notice notice) {
    if (notice instanceof Notice.RefusesTransfer refused && refused.target().equals(target)) {
      fail(
          ErrorCodes.TARGET_BEHIND,
          "node "
              + refused.target()
              + (refused.slots() == 0
                  ? " has not applied its log, or accepts no commands; try again when it is ready"
                  : " is "
                      + refused.slots()
                      + " slots behind and cannot lead until it has caught up; try again then"));
    } else if (notice instanceof Notice.CannotBeReplaced kept && kept.target().equals(target)) {
      fail(
          ErrorCodes.NO_QUORUM,
          "too few voters answer to elect node "
              + kept.target()
              + "; start the missing members, then try again");
    } else if (notice instanceof Notice.KeepsLeading kept && kept.target().equals(target)) {
      fail(
          ErrorCodes.DEADLINE,
          "node "
              + kept.target()
              + " does not answer, or did not become leader in time; check that it is running and ready");
    }
  }

  /** Fails the pending transfer if its time is over. Takes the lock only then. */
  public void failIfOverdue(long tick) {
    if (tick >= deadlineTick) {
      synchronized (this) {
        if (tick >= deadlineTick) {
          fail(
              ErrorCodes.DEADLINE,
              "node "
                  + target
                  + " did not become leader in time; check that it is running and ready");
        }
      }
    }
  }

  /** Fails the future of the pending leadership transfer, if there is one. */
  public synchronized void fail(String reason, String why) {
    target = null; // first, because a callback may request the next transfer
    deadlineTick = NEVER;
    future.completeExceptionally(new RejectedException(reason, why));
  }
}

package io.github.multipaxos.node.client;

import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.OutcomeUnknownException;
import io.github.multipaxos.PaxosException;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.message.MembershipRequest;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.protocol.step.Event;
import io.github.multipaxos.protocol.step.Notice;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Tracks a membership change requested on this node until it completes or fails. Resends the
 * request until the members have changed, because messages may be lost and leaders may be replaced;
 * duplicate requests are ignored (rule M8).
 *
 * <p>The change is reported as rejected only if it certainly has not taken effect and never will.
 * If the request was sent to the leaders of several ballots and one of them refuses it, the outcome
 * is reported as unknown: another one may have proposed the change, and a later leader may still
 * commit that proposal.
 */
public final class PendingMembershipChange {

  /**
   * How long a membership change may remain pending without a response from a leader, in election
   * timeouts. With the default configuration, this is a minute.
   */
  private static final int LEADERLESS_TIMEOUTS = 60;

  /**
   * How long a request waits for a quorum of the voters to connect, in election timeouts. A longer
   * wait would carry out a forgotten request when the missing voters return.
   */
  private static final int NO_QUORUM_TIMEOUTS = 3;

  /** How long a request waits for its first leader although a quorum is connected. */
  private static final int UNSENT_TIMEOUTS = 10;

  private static final long NOT_YET = -1;
  private static final String CONFLICT =
      "another change came first; look at the members and repeat the request";
  private static final String NO_LEADER =
      "this node has found no leader for a long time; start the missing members, and check the"
          + " status of the others";
  private static final String SUPERSEDED =
      "another change was requested before this one was complete, and continues or cancels it";

  private final int retransmitTicks;
  private final long electionTicks;
  private final Supplier<SortedSet<NodeId>> absent;
  private final Consumer<Event> inbox;
  private @Nullable ClusterConfiguration request;
  private CompletableFuture<ClusterConfiguration> future = new CompletableFuture<>();
  private ClusterConfiguration observed = ClusterConfiguration.UNKNOWN;
  private ClusterConfiguration upgrade = ClusterConfiguration.UNKNOWN; // the latest one
  private Ballot leader = Ballot.NONE;
  private Ballot addressed = Ballot.NONE;
  private boolean hadOtherLeader;
  private boolean hasBegun;
  private long requestTick;
  private long progressTick = NOT_YET; // the last tick with progress, or of the first check

  /**
   * Creates a tracker with no pending change.
   *
   * @param retransmitTicks after how many ticks a request is repeated
   * @param electionTicks the election timeout
   * @param absent returns the members that are not connected
   * @param inbox receives the requests
   */
  public PendingMembershipChange(
      int retransmitTicks,
      long electionTicks,
      Supplier<SortedSet<NodeId>> absent,
      Consumer<Event> inbox) {
    this.retransmitTicks = retransmitTicks;
    this.electionTicks = electionTicks;
    this.absent = absent;
    this.inbox = inbox;
  }

  /**
   * Submits a membership change, and returns a future for the resulting configuration. The request
   * is rejected if an earlier request on this node is still pending and has not yet changed the
   * configuration. If an earlier change is still waiting for new members to catch up, the new
   * request supersedes it, and the future of the earlier change fails.
   */
  public synchronized CompletableFuture<ClusterConfiguration> begin(ClusterConfiguration wanted) {
    if (request != null && request.epoch() >= wanted.epoch()) {
      return CompletableFuture.failedFuture(
          new RejectedException(
              ErrorCodes.MEMBERS_UNCHANGED,
              "an earlier change on this node still waits for the leader's decision; wait for its result, then look at the"
                  + " members and repeat the request"));
    }
    failAsUnknown(SUPERSEDED);
    ClusterConfiguration rebased = afterUpgrade(wanted);
    request = rebased;
    addressed = Ballot.NONE;
    hadOtherLeader = false;
    hasBegun = false;
    requestTick = Long.MIN_VALUE / 2;
    progressTick = NOT_YET;
    future = new CompletableFuture<>();
    send(rebased);
    return future;
  }

  /**
   * Returns the request for the epoch after an upgrade, if that upgrade has taken its epoch. The
   * members are still those that the caller has seen. Only for a request that has not been sent,
   * because a late refusal of the first form would be taken for one of the second.
   */
  private ClusterConfiguration afterUpgrade(ClusterConfiguration wanted) {
    if (upgrade.epoch() != wanted.epoch()) {
      return wanted;
    }
    return wanted
        .upgraded(
            upgrade.versions().supports(wanted.versions()) ? upgrade.versions() : wanted.versions())
        .withClusterId(upgrade.clusterId());
  }

  /** Sends the request to the leader, if one is known. */
  private void send(ClusterConfiguration wanted) {
    if (!leader.equals(Ballot.NONE)) {
      hadOtherLeader |= !addressed.equals(Ballot.NONE) && !addressed.equals(leader);
      addressed = leader;
      inbox.accept(new Event.MembershipRequested(new MembershipRequest(leader, wanted)));
    }
  }

  /**
   * Checks after each step of the protocol whether the members have changed, and completes, fails
   * or repeats the request.
   *
   * @param members the current members
   * @param isServing whether a decree has been chosen in the current configuration, which implies
   *     that a quorum of its voters has all decrees of earlier configurations
   * @param now the ballot of the leader; {@link Ballot#NONE} if none is known
   * @param tick the current tick
   */
  public synchronized void observe(
      ClusterConfiguration members, boolean isServing, Ballot now, long tick) {
    leader = now;
    if (members.epoch() == observed.epoch() + 1
        && members.lastRequest().equals(observed.lastRequest())
        && !members.versions().equals(observed.versions())) {
      upgrade = members;
      if (request != null && addressed.equals(Ballot.NONE)) {
        request = afterUpgrade(request);
      }
    }
    observed = members;
    ClusterConfiguration pending = request;
    if (pending == null) {
      return;
    }
    boolean isBegun = members.lastRequest().equals(pending.lastRequest());
    if (progressTick == NOT_YET || (isBegun && !now.equals(Ballot.NONE))) {
      progressTick = tick;
    }
    if (isBegun) {
      hasBegun = true;
      if (isServing && !members.isChanging()) {
        request = null;
        future.complete(members);
      }
    } else if (members.epoch() == pending.epoch()) {
      reject(CONFLICT);
    } else if (members.epoch() > pending.epoch()) {
      failAsUnknown(
          hasBegun ? SUPERSEDED : "the members have changed several times since the request");
    } else if (tick - requestTick >= retransmitTicks) {
      requestTick = tick;
      send(pending);
    }
    // A callback of the completed future may have requested the next change.
    if (request == pending) {
      failIfLeaderless(members, tick - progressTick);
    }
  }

  private void failIfLeaderless(ClusterConfiguration members, long waitedTicks) {
    boolean isUnsent = addressed.equals(Ballot.NONE) && leader.equals(Ballot.NONE);
    if (isUnsent && waitedTicks >= NO_QUORUM_TIMEOUTS * electionTicks) {
      rejectIfNoQuorum(members);
    }
    if (isUnsent && waitedTicks >= UNSENT_TIMEOUTS * electionTicks) {
      reject(NO_LEADER);
    } else if (waitedTicks >= LEADERLESS_TIMEOUTS * electionTicks) {
      failAsUnknown(
          leader.equals(Ballot.NONE)
              ? NO_LEADER
              : "no leader has answered for a long time; check whether node "
                  + leader.node()
                  + " runs an older release");
    }
  }

  private void rejectIfNoQuorum(ClusterConfiguration members) {
    SortedSet<NodeId> reachable = new TreeSet<>(members.membership().voters());
    SortedSet<NodeId> missing = new TreeSet<>(absent.get());
    missing.retainAll(reachable);
    reachable.removeAll(missing);
    if (!members.membership().canServe(reachable)) {
      reject(
          "a change needs a quorum of the present voters, and "
              + missing
              + " are unreachable; start them, or see 'paxos recover' if they are permanently lost");
    }
  }

  /**
   * Fails the pending change if the {@linkplain Notice notice} reports that the leader has refused
   * it.
   */
  public synchronized void observe(Notice notice) {
    if (notice instanceof Notice.ChangeRefused refused
        && request != null
        && refused.request().equals(request.lastRequest())) {
      if (hadOtherLeader) {
        failAsUnknown(
            "an earlier leader may have proposed it; this one refuses: " + refused.reason());
      } else {
        reject(refused.reason());
      }
    }
  }

  private void reject(String why) {
    fail(new RejectedException(ErrorCodes.MEMBERS_UNCHANGED, why));
  }

  private void failAsUnknown(String why) {
    fail(
        new OutcomeUnknownException(
            ErrorCodes.MEMBERS_CHANGED,
            "the members may have changed as requested; look at them before you repeat the"
                + " request: "
                + why));
  }

  /** Fails the pending membership change, if any, because the node is closing. */
  public synchronized void close(String why) {
    fail(new OutcomeUnknownException(ErrorCodes.STOPPED, why));
  }

  private void fail(PaxosException why) {
    if (request != null) {
      request = null;
      future.completeExceptionally(why);
    }
  }
}

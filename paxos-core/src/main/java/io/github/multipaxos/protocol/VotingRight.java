package io.github.multipaxos.protocol;

import io.github.multipaxos.message.Message;
import io.github.multipaxos.message.Message.Accept;
import io.github.multipaxos.message.Message.Chosen;
import io.github.multipaxos.message.Message.Heartbeat;
import io.github.multipaxos.message.Message.PreVoteRequest;
import io.github.multipaxos.message.Message.Prepare;
import io.github.multipaxos.message.Message.TimeoutNow;
import io.github.multipaxos.model.Ballot;
import java.util.Optional;

/**
 * Tracks whether this node may vote, and filters the received messages until it may (rule N4).
 *
 * <p>A new data directory may replace a lost directory, in which the node had recorded promises and
 * votes. Until its peers have confirmed that there was no earlier directory, the node processes no
 * request to promise, vote, campaign or confirm a heartbeat. It still learns from such messages
 * which node leads and what is chosen.
 *
 * <p>A member that does not vote in the current epoch is restricted in the same way, except that it
 * confirms heartbeats, so that the leader knows how far it has caught up. The leader does not count
 * these confirmations.
 */
final class VotingRight {

  private final CurrentEpoch epoch;
  private boolean isGranted;

  VotingRight(CurrentEpoch epoch, boolean isGranted) {
    this.epoch = epoch;
    this.isGranted = isGranted;
  }

  /**
   * Returns whether this node may campaign. A witness never campaigns. Neither does a node that has
   * promised a ballot of a later epoch than its prefix has reached, which happens if it has lost
   * records.
   */
  boolean mayCampaign(Ballot promised) {
    return isGranted && epoch.mayLead() && !epoch.isBefore(promised);
  }

  /** Allows the node to vote, permanently: its peers have confirmed its data directory. */
  void grant() {
    isGranted = true;
  }

  /**
   * Filters a received message. A node that may vote gets the message unchanged. For other nodes, a
   * request that needs voting rights is reduced to its watermark, or dropped if it has none. For a
   * voter that is not yet admitted, this includes heartbeats, because an acknowledgement asserts
   * that no higher ballot was promised (rule R2).
   */
  Optional<Message> filter(Message message) {
    if (isGranted && epoch.isVoter()) {
      return Optional.of(message);
    }
    if (message instanceof Accept accept) {
      return Optional.of(new Chosen(accept.ballot(), accept.chosenThrough()));
    }
    if (message instanceof Heartbeat heartbeat && epoch.isVoter()) {
      return Optional.of(new Chosen(heartbeat.ballot(), heartbeat.chosenThrough()));
    }
    boolean needsVotingRight =
        message instanceof Prepare
            || message instanceof PreVoteRequest
            || message instanceof TimeoutNow;
    return needsVotingRight ? Optional.empty() : Optional.of(message);
  }
}

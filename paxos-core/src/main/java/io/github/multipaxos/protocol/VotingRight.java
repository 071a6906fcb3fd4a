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
 * request to promise, vote, campaign or acknowledge a heartbeat. The node still takes the leader's
 * identity and commit index from such messages.
 *
 * <p>A member that does not vote in the current epoch is restricted in the same way, except that it
 * acknowledges heartbeats, so that the leader knows how far it has caught up. Acknowledgements from
 * non-voting members never count towards a quorum.
 */
final class VotingRight {

  private final CurrentEpoch epoch;
  private boolean isGranted;

  VotingRight(CurrentEpoch epoch, boolean isGranted) {
    this.epoch = epoch;
    this.isGranted = isGranted;
  }

  /**
   * Returns whether this node may campaign. A witness never campaigns. A node also must not
   * campaign if it has promised a ballot of a newer configuration than the one in its log, which
   * happens if it has lost records.
   */
  boolean mayCampaign(Ballot promised) {
    return isGranted && epoch.mayLead() && !epoch.isBefore(promised);
  }

  /** Allows the node to vote, permanently: its peers have confirmed its data directory. */
  void grant() {
    isGranted = true;
  }

  /**
   * Filters a received message. A node that may vote gets the message unchanged. On a node that may
   * not vote, an {@code Accept} is replaced by a message with only its commit index, and election
   * requests are dropped. A voter whose data directory is not confirmed yet treats heartbeats like
   * accepts, because an acknowledgement would assert that it has never promised a higher ballot
   * (rule R2).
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

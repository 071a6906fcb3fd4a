package io.github.multipaxos.protocol.epoch;

import io.github.multipaxos.message.Message;
import io.github.multipaxos.message.Message.Accept;
import io.github.multipaxos.message.Message.Chosen;
import io.github.multipaxos.message.Message.Heartbeat;
import io.github.multipaxos.message.Message.PreVoteRequest;
import io.github.multipaxos.message.Message.Prepare;
import io.github.multipaxos.message.Message.TimeoutNow;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.Versions;
import java.util.Optional;

/**
 * Tracks whether this node may vote, and filters incoming messages while it may not (rule N4).
 *
 * <p>A node with a new data directory might have lost an earlier directory, and with it the
 * promises and votes that it had recorded. Until its peers have confirmed that there was no earlier
 * directory, the node does not promise, vote, campaign or acknowledge heartbeats. It still learns
 * the leader's identity and the commit index from accepts and heartbeats.
 *
 * <p>A non-voting member does not promise, vote or campaign either. It does acknowledge heartbeats,
 * so that the leader knows how far the member has caught up. Acknowledgements from non-voting
 * members never count towards a quorum.
 */
public final class VotingRight {

  private final CurrentEpoch epoch;
  private final boolean hasStateMachine;
  private boolean isGranted;
  private boolean isRestoring;
  private boolean isInFirstReplay;

  public VotingRight(CurrentEpoch epoch, boolean isGranted, Versions supported) {
    this.hasStateMachine = supported.commands() != Versions.ANY_COMMANDS;
    this.epoch = epoch;
    this.isGranted = isGranted;
  }

  /**
   * Returns whether this node may campaign. A witness never campaigns, even if its configuration
   * has it as a voter with a state machine. A node also must not campaign if it has promised a
   * ballot of a newer configuration than the one in its log, which can happen after it has lost log
   * records.
   */
  public boolean mayCampaign(Ballot promised) {
    if (isRestoring) { // rule E15
      return false;
    }
    return isGranted && hasStateMachine && epoch.mayLead() && !epoch.isBefore(promised);
  }

  /**
   * Records that the peers have confirmed that this node never had another data directory, so the
   * node may vote whenever it is a voting member.
   */
  public void grant() {
    isGranted = true;
  }

  /**
   * Says whether this node restores a snapshot. It votes meanwhile, but cannot serve (rule E15).
   */
  public void setRestoring(boolean isRestoring) {
    this.isRestoring = isRestoring;
  }

  public boolean isRestoring() {
    return isRestoring;
  }

  public void setInFirstReplay(boolean isInFirstReplay) {
    this.isInFirstReplay = isInFirstReplay;
  }

  /**
   * Returns whether this release may yet turn out to be unfit for the stored data. An upgrade to
   * its versions would prevent the rollback (rules E15 and M11).
   */
  public boolean withholdsVersions() {
    return isRestoring || isInFirstReplay;
  }

  /**
   * Filters a received message. A node that may vote gets the message unchanged. On a node that may
   * not vote, an {@code Accept} is replaced by a message with only its commit index, and election
   * requests are dropped. Until its peers have confirmed its data directory, a voter takes only the
   * commit index from a heartbeat, and does not acknowledge it. A heartbeat acknowledgement would
   * assert that the node has never promised a higher ballot, which the node cannot know (rule R2).
   */
  public Optional<Message> filter(Message message) {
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

package io.github.multipaxos.protocol.step;

/** The outcome of a failed proposal: either definitely rejected, or unknown (rule C1). */
public sealed interface Outcome {

  /** Returns the sequence number of the proposal. */
  long sequence();

  /**
   * No leader has proposed the command, and none ever will.
   *
   * @param sequence the sequence number of the proposal
   * @param reason why it was rejected
   */
  record Rejected(long sequence, RejectedCode reason) implements Outcome {}

  /** Why a command was not proposed. */
  public enum RejectedCode {
    /** The leader's queue is full. */
    OVERLOADED,
    /** The deadline passed while the command waited for a leader or for a slot. */
    DEADLINE,
    /** The node is shutting down. */
    STOPPED,
    /** The command has a grant, and another node leads (rule C12). */
    GRANT_ENDED
  }

  /**
   * The command may have been chosen, or may be chosen later.
   *
   * @param sequence the sequence number of the proposal
   * @param reason why the outcome is not known
   */
  record Unknown(long sequence, UnknownCode reason) implements Outcome {}

  /** Why an outcome is not known. */
  public enum UnknownCode {
    /** The deadline passed after the command was proposed or forwarded. */
    DEADLINE,
    /**
     * An earlier leader may have proposed the command, and the new leader refused the retry because
     * its queue is full. A command with a grant has no retry.
     */
    LEADER_CHANGED,
    /** The node is shutting down. */
    STOPPED
  }
}

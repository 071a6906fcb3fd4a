package io.github.multipaxos.model;

/**
 * The vote of an acceptor in one slot: the decree that it accepted, and the ballot in which it
 * accepted that decree.
 *
 * @param ballot the ballot of the vote
 * @param decree the accepted decree
 */
public record Vote(Ballot ballot, Decree decree) {

  /** Returns the approximate size of this vote in bytes, for memory limits. */
  public long bytes() {
    return 32 + decree.bytes();
  }
}

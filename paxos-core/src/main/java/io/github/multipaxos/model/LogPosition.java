package io.github.multipaxos.model;

/**
 * The position up to which a node's log is durable. A node's position never decreases unless the
 * node loses data. If the log ends below a position that the node reported to a peer earlier, the
 * log has lost records (rule N8).
 *
 * @param ballot the highest ballot in any record
 * @param slot the highest slot in any record
 */
public record LogPosition(Ballot ballot, long slot) {

  /** The position of an empty log. */
  public static final LogPosition NONE = new LogPosition(Ballot.NONE, 0);

  /** Returns whether the other position has a higher ballot or a higher slot. */
  public boolean isBehind(LogPosition other) {
    return ballot.isBelow(other.ballot) || slot < other.slot;
  }
}

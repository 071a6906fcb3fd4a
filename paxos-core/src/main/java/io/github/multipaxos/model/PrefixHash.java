package io.github.multipaxos.model;

/**
 * A hash of every decree chosen up to a slot. Two nodes whose hashes differ at one slot have
 * different histories: one of them lacks commands that a quorum has voted for (rule L13).
 *
 * @param slot the last slot covered; 0 for {@link #NONE}
 * @param hash the hash
 */
public record PrefixHash(long slot, long hash) {

  /** The placeholder that a node sends if it has no hash; the receiver skips the comparison. */
  public static final PrefixHash NONE = new PrefixHash(0, 0);

  @Override
  public String toString() {
    return slot + ":" + Long.toHexString(hash);
  }
}

package io.github.multipaxos.model;

/**
 * A hash of a replica's state at one slot. It covers the applied commands, the results of recent
 * commands, and the state machine's digest if there is one. If two replicas have different hashes
 * for the same slot, computed in the same way ({@code basis}), they have applied different
 * commands, or their state machine is not deterministic.
 *
 * @param slot the slot; 0 in {@link #NONE}
 * @param basis identifies how the hash was computed: the inputs that it covers, the version of the
 *     state machine's digest, and the version of this library's result hashing. Hashes with
 *     different bases cannot be compared as a whole. From level 7 on, both numbers have parts,
 *     which replicas compare separately
 * @param hash the hash
 */
public record StateHash(long slot, long basis, long hash) {

  /** No hash yet. */
  public static final StateHash NONE = new StateHash(0, 0, 0);

  /** The interval, in slots, at which every replica hashes its state. */
  public static final int EVERY_SLOTS = 64;

  /**
   * Returns whether the two hashes prove that replicas have diverged: they have the same slot and
   * basis, but different values. From level 7 on, replicas also compare the parts of hashes with
   * different bases.
   */
  public boolean contradicts(StateHash other) {
    return slot == other.slot && basis == other.basis && hash != other.hash;
  }

  @Override
  public String toString() {
    return slot + ":" + Long.toHexString(hash);
  }
}

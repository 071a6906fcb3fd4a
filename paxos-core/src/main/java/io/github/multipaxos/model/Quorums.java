package io.github.multipaxos.model;

/**
 * The quorum sizes, as sums of voter weights. Paxos requires only that every prepare quorum shares
 * a voter with every accept quorum ("Flexible Paxos", Howard, Malkhi and Spiegelman, 2016).
 *
 * @param votes the total weight of all voters
 * @param prepare the total weight of the promises that a candidate needs to become the leader
 * @param accept the total weight of the voters that must accept a decree in one ballot to choose
 *     it, or acknowledge a heartbeat to confirm leadership
 */
public record Quorums(int votes, int prepare, int accept) {

  /**
   * Checks that each quorum size is between 1 and the total weight, and that every prepare quorum
   * intersects every accept quorum.
   */
  public Quorums {
    if (votes < 1 || prepare < 1 || accept < 1 || prepare > votes || accept > votes) {
      throw new IllegalArgumentException(
          "impossible quorum sizes: prepare="
              + prepare
              + ", accept="
              + accept
              + ", votes="
              + votes);
    }
    if (prepare + accept <= votes) {
      throw new IllegalArgumentException(
          "quorums must intersect: prepare="
              + prepare
              + " plus accept="
              + accept
              + " must exceed votes="
              + votes);
    }
  }

  /** Returns majority quorums for both phases. */
  public static Quorums majority(int votes) {
    int half = votes / 2;
    return new Quorums(votes, half + 1, half + 1);
  }

  /** Returns whether a majority of the votes is a quorum in both phases. */
  public boolean isMajority() {
    return equals(majority(votes));
  }
}

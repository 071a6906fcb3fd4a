package io.github.multipaxos.model;

import io.github.multipaxos.collection.SortedSets;
import java.util.Collection;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The voters of one epoch (a period with unchanged membership), and the number of that epoch. Every
 * data directory records the cluster's initial voters, as configured when the directory was created
 * (rule N6). Quorums of two different sets of voters need not intersect, so starting a node with
 * different voters could commit two different entries in one slot.
 *
 * @param number the number of configuration changes since the cluster was created
 * @param voters the ids of the voting members; their addresses are not part of the epoch
 */
public record Epoch(long number, SortedSet<NodeId> voters) {

  /** Copies the set of ids. */
  public Epoch {
    voters = SortedSets.copyOf(voters);
  }

  /** Returns the epoch of a cluster whose members have never changed. */
  public static Epoch first(Collection<NodeId> voters) {
    return new Epoch(0, new TreeSet<>(voters));
  }

  /**
   * Returns whether this node and a peer can belong to the same cluster, given the initial voters
   * that each has recorded (rule N5). Call this method only on the initial epoch recorded in this
   * node's data directory. A node that joined an existing cluster has recorded no initial voters.
   * If this node joined an existing cluster, its id must be higher than the id of every initial
   * voter that the peer has recorded.
   *
   * @param self the id of this node
   * @param others the initial voters recorded in the peer's data directory; empty if it joined
   *     later
   */
  public boolean agreesWith(NodeId self, SortedSet<NodeId> others) {
    return others.isEmpty()
        || (voters.isEmpty() ? others.last().value() < self.value() : voters.equals(others));
  }

  /**
   * Compares the voters recorded in a data directory with those that the node is started with.
   * Returns an error message if they differ, and empty if they match.
   */
  public Optional<String> mismatchWith(Collection<NodeId> others) {
    if (voters.equals(new TreeSet<>(others))) {
      return Optional.empty();
    }
    if (voters.isEmpty() || others.isEmpty()) {
      return Optional.of(
          voters.isEmpty()
              ? "belongs to a node that joins a cluster and has not been added yet; start it as a"
                  + " joining node until it is a member"
              : "belongs to one of the first members, "
                  + voters
                  + ", but this node was started as a joining node; start it as a member, or give a"
                  + " new node its own empty directory");
    }
    return Optional.of(
        "records the members "
            + voters
            + ", but this node was started with the members "
            + new TreeSet<>(others)
            + "; start it with the ids "
            + voters
            + " (addresses may change). If the members have changed while this node was down, it"
            + " learns that from the others after such a start; if none of them is left, list only"
            + " this node and the members that were added. If it was started with a wrong"
            + " member list and has never joined the cluster, give it an empty directory");
  }
}

package io.github.multipaxos.model;

import io.github.multipaxos.collection.SortedSets;
import java.util.Collection;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The set of voting members, with a number that counts its changes. Every data directory records
 * its epoch (rule N6). Quorums of two different sets of voters need not intersect, so a node that
 * is started with a different set of voters could choose a second decree for a slot.
 *
 * @param number the number of changes since the cluster was created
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
   * Returns whether the node whose directory records this first epoch can belong to the same
   * cluster as a peer (rule N5). A node that joined later records no voters, and has a higher id
   * than all first members.
   *
   * @param self the id of the node
   * @param others the voters that the directory of the peer records
   */
  public boolean agreesWith(NodeId self, SortedSet<NodeId> others) {
    return others.isEmpty()
        || (voters.isEmpty() ? others.last().value() < self.value() : voters.equals(others));
  }

  /**
   * Returns why a node whose directory records this epoch must not start with the given voters;
   * empty if it may start.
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
            + " learns that from the others after such a start. If it was started with a wrong"
            + " member list and has never joined the cluster, give it an empty directory");
  }
}

package io.github.multipaxos.node.identity;

import io.github.multipaxos.collection.SortedMaps;
import io.github.multipaxos.model.NodeId;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.ToLongFunction;

/**
 * The random ids (incarnations) of the voters' data directories, as recorded by one node. Nodes
 * compare these ids to distinguish two clusters that have the same name and the same node ids (rule
 * N9).
 *
 * @param incarnations the incarnation of each voter's data directory
 */
public record VoterDirectories(SortedMap<NodeId, Long> incarnations) {

  /** The empty set of directory ids, for which {@link #conflictWith} never finds a conflict. */
  public static final VoterDirectories NONE = new VoterDirectories(SortedMaps.empty());

  /** Takes an unmodifiable copy of the map. */
  public VoterDirectories {
    incarnations = SortedMaps.copyOf(incarnations);
  }

  /**
   * Checks whether another node belongs to a different cluster, and if so, returns a voter for
   * which the two nodes have recorded different data directories. There is no conflict if the nodes
   * agree on at least one voter's directory. The directory ids need not all match: two nodes of the
   * same cluster can record different ids for a voter that has lost its disk and reconnected with a
   * new directory.
   *
   * @param known returns the directory id that the other node has recorded for a voter; 0 if it has
   *     none
   */
  public Optional<NodeId> conflictWith(ToLongFunction<NodeId> known) {
    Optional<NodeId> conflict = Optional.empty();
    for (var voter : incarnations.entrySet()) {
      long other = known.applyAsLong(voter.getKey());
      if (other != 0 && other == voter.getValue()) {
        return Optional.empty();
      }
      if (other != 0 && conflict.isEmpty()) {
        conflict = Optional.of(voter.getKey());
      }
    }
    return conflict;
  }
}

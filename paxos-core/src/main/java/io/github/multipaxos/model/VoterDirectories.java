package io.github.multipaxos.model;

import io.github.multipaxos.collection.SortedMaps;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.ToLongFunction;

/**
 * The data directories of the voters of a cluster, as far as one node knows them. They distinguish
 * two clusters that have the same name and the same node ids (rule N9).
 *
 * @param incarnations the incarnation of each voter's data directory
 */
public record VoterDirectories(SortedMap<NodeId, Long> incarnations) {

  /** No directories. They conflict with none. */
  public static final VoterDirectories NONE = new VoterDirectories(SortedMaps.empty());

  /** Takes an unmodifiable copy. */
  public VoterDirectories {
    incarnations = SortedMaps.copyOf(incarnations);
  }

  /**
   * Returns a voter whose directory shows that another node belongs to another cluster: that node
   * knows a different directory under the voter's id, and none of these directories. One difference
   * alone proves nothing, because a node may have met a member that had lost its disk.
   *
   * @param known returns the incarnation that the other node knows under an id; 0 if none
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

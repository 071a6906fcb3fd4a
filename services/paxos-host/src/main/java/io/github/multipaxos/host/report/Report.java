package io.github.multipaxos.host.report;

import io.github.multipaxos.host.options.ReplicaIds;
import io.github.multipaxos.log.tool.StoredReplica;
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.NodeId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;

/**
 * What a host says about itself, both as the question and as the answer of an inquiry (rule F2).
 * The answer has an entry for each group of the question, unless that group is just opening.
 *
 * @param isRestored whether it has a group that was restored or recovered (rule G2)
 * @param mustRestart whether it is about to restart (rule F6)
 * @param withData the groups of which it has data, or has noted that others have
 */
public record Report(
    boolean isRestored,
    boolean mustRestart,
    SortedSet<String> withData,
    SortedMap<String, Entry> entries) {

  /** What a host has of a group. */
  public enum State {
    /** Neither a directory nor a note. */
    BLANK,
    /** A directory with an empty log, and no note of a history. */
    EMPTY,
    /** No data, but a note that the group has had some. */
    NOTED,
    /** A log that is not empty, or cannot be read. */
    DATA;

    public boolean isHistory() {
      return this == NOTED || this == DATA;
    }
  }

  /**
   * What a host says about one group.
   *
   * @param isStarted whether its application has started the group
   * @param founders the hosts with which it would found the group now; empty if it cannot tell
   * @param ticket a random number for the directory that it is ready to create; 0 if none
   * @param replica its directory. The peers in it are those of the disk only if somebody has an
   *     empty log
   * @param led the members, if it leads them and their epoch has a chosen decree (rule M2)
   * @param grants the ids that it has had chosen, by ticket (rule F4)
   * @param isStuck whether it is about to discard its empty log (rule F3)
   * @param rival another history whose leader has answered it (rule F10)
   */
  public record Entry(
      State state,
      boolean isStarted,
      List<Integer> founders,
      long ticket,
      Optional<StoredReplica> replica,
      Optional<ClusterConfiguration> led,
      Map<Long, NodeId> grants,
      boolean isStuck,
      Optional<Rival> rival) {

    /** Returns whether a restore or a recovery has begun a history with this replica. */
    public boolean isRestored() {
      return replica
          .filter(it -> ReplicaIds.isRestored(it.identity().node(), it.firstMembers()))
          .isPresent();
    }
  }

  /**
   * Tells the other members of a cluster that another history has a leader.
   *
   * @param cluster the id of the cluster for which this is meant
   * @param host where that leader is
   */
  public record Rival(long cluster, int host) {}
}

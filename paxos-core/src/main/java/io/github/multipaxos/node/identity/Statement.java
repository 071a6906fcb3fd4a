package io.github.multipaxos.node.identity;

import io.github.multipaxos.model.Boots;
import io.github.multipaxos.model.LogPosition;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Versions;
import java.util.SortedSet;

/** The content of a greeting. It is not exported, so it may grow; see {@link Greetings}. */
public sealed interface Statement {

  /**
   * Who the sender says it is. The name and the ids are unchecked: {@link HandshakeRules} quotes
   * them in its refusals.
   *
   * @param to the node for which the greeting is meant
   * @param incarnation the random id of the sender's data directory
   * @param opened the highest ballot and slot in the sender's log at its start
   * @param knownIncarnation the directory that the sender knows of node {@code to}; 0 if none
   * @param firstMembers the initial members of the cluster; empty if the sender joined later
   * @param directories the directories that the sender knows of the voters
   * @param clusterId the id of the sender's cluster; 0 if it knows none
   * @param address where the sender listens; empty if it is not known
   * @param kind the words of the sender's kind of state machine; empty if it states none
   */
  record Claims(
      String cluster,
      int from,
      int to,
      long incarnation,
      Boots boots,
      LogPosition opened,
      long knownIncarnation,
      SortedSet<NodeId> firstMembers,
      VoterDirectories directories,
      long clusterId,
      Versions supported,
      String address,
      String kind)
      implements Statement {}

  /**
   * The sender refuses the receiver, and closes the connection.
   *
   * @param detail what is wrong and what to check, for an operator
   */
  record Refused(RefusalReason reason, String detail) implements Statement {}

  /**
   * What may have changed since the sender's claims.
   *
   * @param position the highest ballot and slot that are durable in the sender's log (rule N8)
   * @param clusterId the id of the sender's cluster (rule N11); 0 if it names none
   */
  record Reached(LogPosition position, long clusterId) implements Statement {}
}

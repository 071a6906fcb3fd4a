package io.github.multipaxos.testkit.exhaustive;

import io.github.multipaxos.message.Message;
import io.github.multipaxos.model.NodeId;

/** A step of one node. */
sealed interface Action {

  /** A message arrives. */
  record Deliver(NodeId from, Message message) implements Action {}

  /** The node's oldest write becomes durable. */
  record Sync() implements Action {}

  /** The node loses power and restarts. The given number of unsynced records survives. */
  record PowerCut(int survivors) implements Action {}

  /** The node's election timeout passes, and all other nodes grant its pre-vote. */
  record StartElection() implements Action {}

  /** A client proposes the command with this number. */
  record Propose(int number) implements Action {}

  /** An operator asks the leader to remove the last node, and all other nodes are ready. */
  record Reconfigure() implements Action {}
}

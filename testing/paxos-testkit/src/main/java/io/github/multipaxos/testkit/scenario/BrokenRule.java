package io.github.multipaxos.testkit.scenario;

import io.github.multipaxos.message.Message;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.protocol.step.Event;
import io.github.multipaxos.record.LogRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;

/**
 * A rule that no node of a cluster obeys, to show what the rule is needed for. The protocol itself
 * is unchanged: its disk forgets, or it receives other messages than were sent.
 */
enum BrokenRule {
  /** All rules hold. */
  NONE("none"),

  /** Promises are not written to disk, so a restarted node has forgotten them (rule D1). */
  DURABLE_PROMISES("durable-promises"),

  /**
   * A new leader ignores the votes that acceptors report, instead of proposing the one with the
   * highest ballot again (rule P3).
   */
  HIGHEST_BALLOT("highest-ballot"),

  /** Half of the nodes count as a quorum, so two quorums may have no node in common. */
  MAJORITY("majority");

  private final String word;

  BrokenRule(String word) {
    this.word = word;
  }

  static BrokenRule of(String word) {
    for (BrokenRule rule : values()) {
      if (rule.word.equals(word)) {
        return rule;
      }
    }
    throw new UsageException(
        "no rule is called `"
            + word
            + "`; write durable-promises, highest-ballot or majority after broken=");
  }

  /** Returns whether a disk forgets this record. */
  boolean forgets(LogRecord record) {
    return this == DURABLE_PROMISES && record instanceof LogRecord.Promised;
  }

  /** Returns the events that the node receives instead of these. */
  List<Event> distort(NodeId self, Set<NodeId> nodes, List<Event> events) {
    if (this != HIGHEST_BALLOT && this != MAJORITY) {
      return events;
    }
    List<Event> distorted = new ArrayList<>();
    for (Event event : events) {
      if (event instanceof Event.Received received) {
        distort(self, nodes, received, distorted);
      } else {
        distorted.add(event);
      }
    }
    return distorted;
  }

  private void distort(
      NodeId self, Set<NodeId> nodes, Event.Received received, List<Event> distorted) {
    Message message = received.message();
    boolean isPromise = message instanceof Message.Promise;
    if (this == HIGHEST_BALLOT && isPromise) {
      distorted.add(new Event.Received(received.from(), withoutVotes((Message.Promise) message)));
      return;
    }
    distorted.add(received);
    if (this == MAJORITY && (isPromise || message instanceof Message.Accepted)) {
      distorted.add(new Event.Received(another(self, nodes, received.from()), message));
    }
  }

  private static Message withoutVotes(Message.Promise promise) {
    return new Message.Promise(
        promise.ballot(),
        promise.firstSlot(),
        promise.throughSlot(),
        promise.chosenThrough(),
        promise.firstRetained(),
        promise.faultyThrough(),
        new TreeMap<>(),
        promise.clockMillis());
  }

  /** Returns a node that appears to have answered too, so that a majority needs one node less. */
  private static NodeId another(NodeId self, Set<NodeId> nodes, NodeId from) {
    for (NodeId node : nodes) {
      if (!node.equals(self) && !node.equals(from)) {
        return node;
      }
    }
    return from;
  }
}

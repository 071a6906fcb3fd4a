package io.github.multipaxos.testkit.simulation;

import static io.github.multipaxos.testkit.simulation.SimulationFailure.require;

import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.message.Decrees;
import io.github.multipaxos.message.Fetch;
import io.github.multipaxos.message.SnapshotRequest;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.protocol.step.Effects;
import io.github.multipaxos.protocol.step.Event;
import java.util.List;

/**
 * Checks a part of invariant I26 for one process: it does not repeat a fetch while the peer is
 * still delivering the answers to earlier ones (rule L15). On a slow line, each such repetition
 * delays the answer and so causes the next.
 */
final class RepeatCheck {

  private final NodeId node;
  private final long retransmitTicks;
  private NodeId asked = NodeId.NOBODY;
  private long askedSlot;
  private long quietUntil;
  private long tick;

  RepeatCheck(NodeId node, PaxosConfig config) {
    this.node = node;
    this.retransmitTicks = config.retransmit().dividedBy(config.tick());
  }

  void onStep(List<Event> events, Effects effects) {
    for (Event event : events) {
      if (event instanceof Event.Tick now) {
        tick = now.tick();
      } else if (event instanceof Event.Received it && it.message() instanceof Decrees answer) {
        onAnswer(it.from(), answer);
      } else if (event instanceof Event.PeerGone gone && gone.peer().equals(asked)) {
        asked = NodeId.NOBODY; // the node cannot know that the hint is false (rule E9)
      }
    }
    for (var sent : effects.messages()) {
      if (sent.message() instanceof Fetch fetch) {
        onFetch(sent.to(), fetch);
      } else if (sent.message() instanceof SnapshotRequest) {
        asked = NodeId.NOBODY;
      }
    }
  }

  private void onAnswer(NodeId from, Decrees answer) {
    boolean isEarlier =
        !answer.decrees().isEmpty()
            && answer.firstRetained() <= answer.firstSlot()
            && answer.firstSlot() + answer.decrees().size() <= askedSlot;
    if (!isEarlier) { // the node may have a reason to ask again
      asked = NodeId.NOBODY;
    } else if (from.equals(asked)) {
      quietUntil = tick + retransmitTicks;
    }
  }

  private void onFetch(NodeId to, Fetch fetch) {
    boolean isPoll = fetch.firstSlot() == fetch.throughSlot();
    require(
        isPoll
            || asked.equals(NodeId.NOBODY)
            || fetch.firstSlot() != askedSlot
            || tick >= quietUntil,
        "I26",
        "node %s fetches slot %s again while node %s is still answering (rule L15)",
        node,
        askedSlot,
        asked);
    asked = isPoll ? NodeId.NOBODY : to;
    askedSlot = fetch.firstSlot();
    quietUntil = 0;
  }
}

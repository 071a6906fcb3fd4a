package io.github.multipaxos.testkit.spec;

import io.github.multipaxos.message.Decrees;
import io.github.multipaxos.message.Message;
import io.github.multipaxos.message.Message.Accept;
import io.github.multipaxos.message.Message.Accepted;
import io.github.multipaxos.message.Message.Prepare;
import io.github.multipaxos.message.Message.Promise;
import io.github.multipaxos.message.Message.Vow;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Vote;
import io.github.multipaxos.protocol.step.Effects;
import io.github.multipaxos.protocol.step.Envelope;
import io.github.multipaxos.protocol.step.Notice;
import io.github.multipaxos.record.LogRecord;
import io.github.multipaxos.record.LogRecord.Learnt;
import io.github.multipaxos.record.LogRecord.Promised;
import io.github.multipaxos.record.LogRecord.Voted;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;

/**
 * Records the events of a run, one per line, so that {@link TraceModule} can have TLC check the run
 * against the specification. See {@code docs/spec/README.md}.
 *
 * <p>The code that drives the nodes calls four methods in the order in which things happen, in one
 * thread. A replica's effects are used only for events that are not visible from outside. Durable
 * records and sent messages are reported separately.
 *
 * <p>The first line is the event {@code cluster}, with the field {@code nodes}. The others have the
 * field {@code node}, and these:
 *
 * <pre>
 * promised   ballot              wrote a promise, for its own campaign or another's
 * entered    epoch               wrote the promise of the beginning of an epoch
 * voted      slot ballot decree  wrote a vote for another node's proposal
 * learnt     slot decree         wrote a decree learnt from a peer
 * durable    record, its fields  the oldest unsynced record became durable
 * promises   slot through ballot prefix faulty votes
 *                                made a page of a promise; a vote is "slot ballot decree"
 * leads      slot ballot decrees proposes these from that slot on, the last as its barrier
 * proposed   slot ballot decree  proposes one more, and votes for it
 * handed     slot decree         passes a decree to the state machine
 * knows      slot                behaves as if it knew the slot to be chosen
 * answers    slot ballot         answered an accept without a vote
 * said       slot ballot         sent a vow; slot 0 for a prepare or a promise
 * gave       slot decree         sent a decree to a peer
 * restarted  slot lost kept      its log is chosen up to the slot; it has lost its votes in
 *                                the slots "lost", but has the learnt decrees of "kept"
 * </pre>
 */
public final class Trace {

  private final Appendable out;
  private final long maxEvents;
  private final DecreeNames names = new DecreeNames();
  private final Map<NodeId, TracedNode> nodes = new TreeMap<>();
  private final Set<String> recorded = new HashSet<>();
  private long events;

  /**
   * Begins a trace.
   *
   * @param voters all nodes of the cluster, at least two: a single node sends no {@code Accept},
   *     from which proposals are recorded
   * @param out receives the lines
   * @param maxEvents the number of events after which the rest of the run is omitted, because the
   *     work of TLC grows faster than the trace
   */
  public Trace(SortedSet<NodeId> voters, Appendable out, long maxEvents) {
    if (voters.size() < 2) {
      throw new IllegalArgumentException(
          "a trace needs a cluster of at least two nodes, was given " + voters);
    }
    this.out = out;
    this.maxEvents = maxEvents;
    voters.forEach(node -> nodes.put(node, new TracedNode()));
    write(new TraceLine("cluster").with("nodes", voters.stream().map(NodeId::toString).toList()));
  }

  /** Returns whether the trace is full, so that the rest of the run is omitted. */
  public boolean isFull() {
    return events >= maxEvents;
  }

  /** Reports a step of a replica, before any of its effects have left the node. */
  public void stepped(NodeId node, Effects effects) {
    if (isFull()) {
      return;
    }
    TracedNode traced = start(node);
    for (LogRecord record : effects.records()) {
      if (!isOwnVote(node, record) && !(record instanceof LogRecord.ChosenThrough)) {
        event(record(TraceLine.of(kind(record), node), record));
      }
    }
    effects.records().forEach(traced::onAppended);
    for (Effects.ChosenDecree chosen : effects.chosen()) {
      event(
          TraceLine.of("handed", node)
              .with("slot", chosen.slot())
              .with("decree", names.of(chosen.decree())));
    }
    List<Accepted> answers = answersWithoutVote(traced, effects);
    for (Accepted answer : answers) {
      event(TraceLine.of("knows", node).with("slot", answer.slot()));
    }
    leads(node, effects);
    proposed(node, effects);
    promises(node, effects);
    for (Accepted answer : answers) {
      event(slotAndBallot(TraceLine.of("answers", node), answer.slot(), answer.ballot()));
    }
  }

  /**
   * Returns whether a record is a leader's vote for its own proposal. The event of the proposal
   * includes that vote.
   */
  private static boolean isOwnVote(NodeId node, LogRecord record) {
    return record instanceof Voted voted && voted.vote().ballot().node().equals(node);
  }

  /** Returns the votes that a node confirms without having cast them (rule A7). */
  private static List<Accepted> answersWithoutVote(TracedNode traced, Effects effects) {
    List<Accepted> answers = new ArrayList<>();
    for (Envelope<Vow> vow : effects.vows()) {
      if (vow.message() instanceof Accepted accepted
          && !traced.hasVoted(accepted.slot(), accepted.ballot())) {
        answers.add(accepted);
      }
    }
    return answers;
  }

  private void leads(NodeId node, Effects effects) {
    for (Notice notice : effects.notices()) {
      if (notice instanceof Notice.Leads leads) {
        long firstSlot = leads.barrierSlot() - leads.adopted() - leads.filled();
        TreeMap<Long, String> decrees = new TreeMap<>();
        for (Accept accept : accepts(effects)) {
          if (accept.ballot().equals(leads.ballot()) && accept.slot() <= leads.barrierSlot()) {
            decrees.put(accept.slot(), names.of(accept.decree()));
            recorded.add(proposal(accept));
          }
        }
        event(
            slotAndBallot(TraceLine.of("leads", node), firstSlot, leads.ballot())
                .with("decrees", List.copyOf(decrees.values())));
      }
    }
  }

  private void proposed(NodeId node, Effects effects) {
    for (Accept accept : accepts(effects)) {
      if (recorded.add(proposal(accept))) {
        event(
            slotAndBallot(TraceLine.of("proposed", node), accept.slot(), accept.ballot())
                .with("decree", names.of(accept.decree())));
      }
    }
  }

  private static List<Accept> accepts(Effects effects) {
    List<Accept> accepts = new ArrayList<>();
    for (Envelope<Message> envelope : effects.messages()) {
      if (envelope.message() instanceof Accept accept) {
        accepts.add(accept);
      }
    }
    return accepts;
  }

  private String proposal(Accept accept) {
    return "proposed " + accept.ballot() + " " + accept.slot() + " " + names.of(accept.decree());
  }

  private void promises(NodeId node, Effects effects) {
    for (Envelope<Vow> vow : effects.vows()) {
      if (vow.message() instanceof Promise promise) {
        List<String> votes = new ArrayList<>();
        promise
            .votes()
            .forEach((slot, vote) -> votes.add(slot + " " + vote.ballot() + " " + name(vote)));
        event(
            slotAndBallot(TraceLine.of("promises", node), promise.firstSlot(), promise.ballot())
                .with("through", Math.min(promise.throughSlot(), Integer.MAX_VALUE))
                .with("prefix", promise.chosenThrough())
                .with("faulty", promise.faultyThrough())
                .with("votes", votes));
      }
    }
  }

  private String name(Vote vote) {
    return names.of(vote.decree());
  }

  /** Reports that the oldest record of a node that was not durable has become durable. */
  public void durable(NodeId node, LogRecord record) {
    if (isFull()) {
      return;
    }
    traced(node).onDurable(record);
    if (!(record instanceof LogRecord.ChosenThrough)) {
      event(record(TraceLine.of("durable", node).with("record", kind(record)), record));
    }
  }

  /**
   * Reports that a message leaves a node. Only vows, and decrees read from the log, are recorded.
   */
  public void sent(NodeId node, Message message) {
    start(node);
    if (message instanceof Decrees decrees) {
      long slot = decrees.firstSlot();
      for (Decree decree : decrees.decrees()) {
        once(TraceLine.of("gave", node).with("slot", slot++).with("decree", names.of(decree)));
      }
    } else if (message instanceof Accepted accepted) {
      once(slotAndBallot(TraceLine.of("said", node), accepted.slot(), accepted.ballot()));
    } else if (message instanceof Prepare prepare) {
      once(slotAndBallot(TraceLine.of("said", node), 0, prepare.ballot()));
    } else if (message instanceof Promise promise) {
      once(slotAndBallot(TraceLine.of("said", node), 0, promise.ballot()));
    }
  }

  /**
   * Reports that a node's process has ended and a new one has started. If the new process finds
   * records that were not known to be durable, they are reported by {@link #durable}, before or
   * after this call but before the node does anything.
   */
  public void restarted(NodeId node) {
    traced(node).restart(LostSlots.NONE);
  }

  /**
   * As {@link #restarted(NodeId)}, for a node whose log may have lost records.
   *
   * @param found all records that the log returned when it was opened, including its reports of
   *     losses
   */
  public void restarted(NodeId node, List<LogRecord> found) {
    traced(node).restart(LostSlots.in(found));
  }

  private TracedNode start(NodeId node) {
    TracedNode traced = traced(node);
    if (traced.isRestarting()) {
      traced.onRestarted();
      event(
          TraceLine.of("restarted", node)
              .with("slot", traced.markedThrough())
              .with("lost", traced.lost().slots())
              .with("kept", traced.lost().learnt()));
    }
    return traced;
  }

  private TracedNode traced(NodeId node) {
    TracedNode traced = nodes.get(node);
    if (traced == null) {
      throw new IllegalArgumentException(
          "node " + node + " does something but is not among the traced " + nodes.keySet());
    }
    return traced;
  }

  private static String kind(LogRecord record) {
    if (record instanceof Promised promised) {
      return isEntry(promised) ? "entered" : "promised";
    }
    return record instanceof Voted ? "voted" : "learnt";
  }

  private static boolean isEntry(Promised promised) {
    return promised.ballot().equals(Ballot.lowestOf(promised.ballot().epoch()));
  }

  private TraceLine record(TraceLine line, LogRecord record) {
    if (record instanceof Promised promised) {
      return isEntry(promised)
          ? line.with("epoch", promised.ballot().epoch())
          : line.with("ballot", promised.ballot().toString());
    } else if (record instanceof Voted voted) {
      return slotAndBallot(line, voted.slot(), voted.vote().ballot())
          .with("decree", name(voted.vote()));
    } else if (record instanceof Learnt learnt) {
      return line.with("slot", learnt.slot()).with("decree", names.of(learnt.decree()));
    }
    throw new IllegalArgumentException("the specification has no event for the record " + record);
  }

  private static TraceLine slotAndBallot(TraceLine line, long slot, Ballot ballot) {
    return line.with("slot", slot).with("ballot", ballot.toString());
  }

  private void once(TraceLine line) {
    if (recorded.add(line.toString())) {
      event(line);
    }
  }

  private void event(TraceLine line) {
    if (!isFull()) {
      events++;
      write(line);
    }
  }

  private void write(TraceLine line) {
    try {
      out.append(line.toString()).append('\n');
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write the trace", e);
    }
  }
}

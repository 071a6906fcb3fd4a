package io.github.multipaxos.testkit.scenario;

import io.github.multipaxos.message.MembershipRequest;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.Command;
import io.github.multipaxos.model.CommandId;
import io.github.multipaxos.model.WantedMembers;
import io.github.multipaxos.protocol.step.Effects;
import io.github.multipaxos.protocol.step.Event;
import io.github.multipaxos.protocol.step.Outcome;
import java.util.Map;
import java.util.TreeMap;

/** The clients of one node: their proposals, their reads, and the outcomes. */
final class ScriptedClients {

  private final ScriptedNode node;
  private final ScriptedCluster cluster;
  private final Map<Long, Long> floorByRead = new TreeMap<>();
  private long sequence;
  private long changes;

  ScriptedClients(ScriptedNode node, ScriptedCluster cluster) {
    this.node = node;
    this.cluster = cluster;
  }

  /** Forgets all reads, because their callers are gone when a node has crashed. */
  void restart() {
    floorByRead.clear();
    sequence = 0;
    changes = 0;
  }

  Event propose(String text, long bytes, long withinTicks) {
    sequence++;
    Command command = cluster.names().make(id(sequence), text, bytes);
    return new Event.Proposed(command, node.tick() + withinTicks);
  }

  /** Asks the leader that the node knows for other members, once. */
  Event change(WantedMembers wanted) {
    Ballot leader = node.core().leader();
    if (leader.equals(Ballot.NONE)) {
      throw new UsageException("node " + node.id() + " knows no leader to ask; elect one first");
    }
    ClusterConfiguration next = node.core().configuration().towards(wanted, id(changes + 1));
    changes++;
    return new Event.MembershipRequested(new MembershipRequest(leader, next));
  }

  Event read(long withinTicks) {
    long read = cluster.nextRead();
    floorByRead.put(read, cluster.agreement().handedThrough());
    return new Event.ReadRequested(read, node.tick() + withinTicks);
  }

  Event readLeased(long withinTicks) {
    Event.ClientRead request = (Event.ClientRead) read(withinTicks);
    return new Event.LeasedReadRequested(request.read(), request.deadlineTick());
  }

  /**
   * Starts a read that may be stale. Its result is not checked, because the times at which decrees
   * were applied are not recorded here.
   */
  Event readStale(long staleTicks, long withinTicks) {
    long read = cluster.nextRead();
    floorByRead.put(read, 0L);
    return new Event.StaleReadRequested(read, node.tick() + withinTicks, staleTicks);
  }

  private CommandId id(long ofSequence) {
    return new CommandId(node.id(), node.boot(), ofSequence);
  }

  /** Runs the reads that are due. */
  void read(Effects effects) {
    effects.reads().forEach(read -> onRead(read, ""));
    effects.leasedReads().forEach(read -> onRead(read.read(), " lease_until=" + read.endTick()));
  }

  /** Tells clients which of their operations have failed. */
  void reportFailures(Effects effects) {
    for (Long read : effects.failedReads()) {
      floorByRead.remove(read);
      cluster.transcript().event(node.id(), "gives up", "r" + read);
    }
    effects.outcomes().forEach(this::onOutcome);
  }

  /**
   * Checks that a read sees everything that any client had seen when it was requested (rule R3).
   */
  private void onRead(long read, String how) {
    long floor = floorByRead.remove(read);
    cluster
        .transcript()
        .event(node.id(), "reads", "r" + read + " through=" + node.handedThrough() + how);
    AgreementChecker.require(
        node.handedThrough() >= floor,
        "read r%s sees slots through %s, but slot %s had been applied before it was requested",
        read,
        node.handedThrough(),
        floor);
  }

  private void onOutcome(Outcome outcome) {
    CommandId id = id(outcome.sequence());
    String name = cluster.names().of(id);
    if (outcome instanceof Outcome.Rejected rejected) {
      String words = "[" + name + "] reason=" + rejected.reason();
      cluster.transcript().event(node.id(), "rejected", words);
      cluster.agreement().onRejected(id, name);
    } else if (outcome instanceof Outcome.Unknown unknown) {
      String words = "[" + name + "] reason=" + unknown.reason();
      cluster.transcript().event(node.id(), "unknown", words);
    }
  }
}

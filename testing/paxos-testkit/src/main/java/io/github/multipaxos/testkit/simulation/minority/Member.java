package io.github.multipaxos.testkit.simulation.minority;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Moment;
import io.github.multipaxos.NodeDetails;
import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.Snapshot;
import io.github.multipaxos.StateMachine;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.testkit.simulation.engine.DrivenCluster;
import io.github.multipaxos.testkit.simulation.engine.DrivenNode;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Optional;

/** One machine of the cluster. Its state machine counts the commands, and takes time for each. */
final class Member {

  private final int id;
  private final boolean isWitness;
  private final DrivenCluster<Long, Long> nodes;
  private final Ledger ledger;
  private long commandNanos;
  private int applied;
  private int starts;
  private boolean isUp;
  private boolean isPaused;
  private boolean isCutOff;

  Member(int id, boolean isWitness, DrivenCluster<Long, Long> nodes, Ledger ledger) {
    this.id = id;
    this.isWitness = isWitness;
    this.nodes = nodes;
    this.ledger = ledger;
  }

  private final class Counter implements StateMachine<Long, Long> {
    @Override
    public Long apply(Long command, Moment at) {
      process().spend(commandNanos);
      ledger.onApplied(id, applied, command);
      return (long) applied++;
    }

    @Override
    public Snapshot snapshot() {
      byte[] bytes = ByteBuffer.allocate(Integer.BYTES).putInt(applied).array();
      return out -> out.write(bytes);
    }

    @Override
    public void restore(InputStream in) throws IOException {
      applied = ByteBuffer.wrap(in.readNBytes(Integer.BYTES)).getInt();
    }
  }

  /** Returns the builder of the next process, which begins with an empty state. */
  PaxosNode.Builder<Long, Long> builder(PaxosConfig config) {
    applied = 0;
    PaxosNode.Builder<Long, Long> builder =
        isWitness ? PaxosNode.witness() : PaxosNode.builder(new Counter(), Codec.longs());
    return builder.config(config);
  }

  void start() {
    nodes.start(id);
    onStarted();
  }

  /** Starts a first member, whose restore waits for a call of its stepped node. */
  void startRestoring() {
    nodes.startRestoring(id);
    onStarted();
  }

  private void onStarted() {
    starts++;
    isUp = true;
  }

  void kill(boolean losesPower) {
    isUp = false;
    if (losesPower) {
      nodes.cutPower(id);
    } else {
      nodes.kill(id);
    }
  }

  void setPaused(boolean pauses) {
    isPaused = pauses;
    if (pauses) {
      process().pause();
    } else {
      process().resume();
    }
  }

  void setCutOff(boolean isCut) {
    isCutOff = isCut;
  }

  /** Returns whether its links with the healthy members are cut, in one direction or both. */
  boolean isCutOff() {
    return isCutOff;
  }

  void setSpeed(double commandsPerSecond) {
    commandNanos = (long) (1e9 / commandsPerSecond);
  }

  /** Returns what an operator sees of this member; nothing if it is down or paused. */
  Optional<NodeDetails> details() {
    return isRunning() && !isPaused ? Optional.of(node().details()) : Optional.empty();
  }

  boolean isRunning() {
    return isUp && process().isRunning();
  }

  /** Returns how many commands this member lacks that another has applied. */
  int backlog() {
    return isWitness ? 0 : ledger.size() - applied;
  }

  int starts() {
    return starts;
  }

  int id() {
    return id;
  }

  NodeId nodeId() {
    return NodeId.of(id);
  }

  boolean isWitness() {
    return isWitness;
  }

  PaxosNode<Long, Long> node() {
    return nodes.node(id);
  }

  DrivenNode process() {
    return nodes.process(id);
  }

  @Override
  public String toString() {
    return "node " + id;
  }
}

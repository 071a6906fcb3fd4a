package io.github.multipaxos.operations;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Moment;
import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.Snapshot;
import io.github.multipaxos.StateMachine;
import io.github.multipaxos.testkit.cluster.ClusterFixture;
import io.github.multipaxos.testkit.simulation.engine.HeldClock;
import io.github.multipaxos.text.Settings;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Map;
import java.util.function.Consumer;

/** A replicated sum. */
public final class Total implements StateMachine<Long, Long> {

  private final int commandVersion;
  private long sum;

  public Total() {
    this(1);
  }

  private Total(int commandVersion) {
    this.commandVersion = commandVersion;
  }

  /** The cluster "memory", whose nodes add up numbers. */
  public static final class Cluster extends ClusterFixture<PaxosNode<Long, Long>> {
    private final PaxosConfig config;
    private final int commandVersion;

    private Cluster(int nodes, PaxosConfig config, int commandVersion) {
      super("memory", new HeldClock());
      this.config = config;
      this.commandVersion = commandVersion;
      found(nodes);
    }

    @Override
    protected PaxosNode<Long, Long> launch(int id, Consumer<PaxosNode.Builder<?, ?>> place)
        throws IOException {
      var builder = PaxosNode.builder(new Total(commandVersion), Codec.longs());
      place.accept(builder);
      return builder.cluster("memory").config(config).start();
    }

    @Override
    protected PaxosNode<?, ?> nodeOf(PaxosNode<Long, Long> member) {
      return member;
    }

    @Override
    public PaxosNode<Long, Long> node(int id) {
      return member(id);
    }
  }

  /** Starts a cluster. */
  public static Cluster cluster(int nodes) {
    return new Cluster(nodes, ClusterFixture.CONFIG, 1);
  }

  /** Starts a cluster that keeps command version 1 until it is asked to upgrade to 2. */
  public static Cluster unfinalizedCluster(int nodes) {
    return new Cluster(
        nodes, ClusterFixture.CONFIG.with(Settings.of(Map.of("upgrade-delay", "0"))), 2);
  }

  @Override
  public int newestCommandVersion() {
    return commandVersion;
  }

  @Override
  public Long apply(Long amount, Moment at) {
    sum += amount;
    return sum;
  }

  @Override
  public Snapshot snapshot() {
    long captured = sum;
    return out -> new DataOutputStream(out).writeLong(captured);
  }

  @Override
  public void restore(InputStream in) throws IOException {
    sum = new DataInputStream(in).readLong();
  }

  /** Returns the present sum. */
  public long sum() {
    return sum;
  }
}

package io.github.multipaxos.testkit.simulation.dispute;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Consistency;
import io.github.multipaxos.Moment;
import io.github.multipaxos.NodeWarning;
import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.Snapshot;
import io.github.multipaxos.StateMachine;
import io.github.multipaxos.Timers;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.node.guard.ClusterNote;
import io.github.multipaxos.node.guard.ClusterNote.Kind;
import io.github.multipaxos.protocol.step.Effects;
import io.github.multipaxos.record.LogRecord;
import io.github.multipaxos.testkit.simulation.engine.DrivenCluster;
import io.github.multipaxos.testkit.simulation.engine.Driver;
import io.github.multipaxos.watch.Feed;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;

/** The replicas 1 and 2 and the witness 3. Replica 1 leads at first. */
final class CanaryCluster {

  static final int WITNESS = 3;
  static final int SNAPSHOT_BYTES = 512 << 10;

  /** The command for which the canary adds {@link #ERROR} too much. */
  static final String FAULTY = "faulty";

  static final long ERROR = 1_000_000;

  final DrivenCluster<String, Long> nodes = new DrivenCluster<>(2);
  final Driver driver = nodes.driver();
  final Set<Integer> running = new TreeSet<>();
  final Set<Kind> proposed = EnumSet.noneOf(Kind.class);

  /** The first slot of each kind of note. */
  final Map<Kind, Long> chosen = new EnumMap<>(Kind.class);

  int canary;
  int commandVersion = 1;
  long deadlineMillis = Timers.NONE;

  private final Map<Integer, Counter> counters = new TreeMap<>();
  private final boolean hasDigest;

  /** Counts commands. */
  private final class Counter implements StateMachine<String, Long> {
    final Feed<Long> feed = Feed.retaining(1 << 20, it -> Long.BYTES);
    final boolean isCanary;
    long count;

    Counter(boolean isCanary) {
      this.isCanary = isCanary;
    }

    @Override
    public Long apply(String command, Moment at) {
      count += isCanary && command.equals(FAULTY) ? 1 + ERROR : 1;
      feed.publish("count", count);
      return count;
    }

    @Override
    public int newestCommandVersion() {
      return commandVersion;
    }

    @Override
    public long digest() {
      return hasDigest ? count : NO_DIGEST;
    }

    @Override
    public Snapshot snapshot() {
      long captured = count;
      return out -> new DataOutputStream(out).writeLong(captured);
    }

    @Override
    public void restore(InputStream in) throws IOException {
      count = new DataInputStream(in).readLong();
    }
  }

  CanaryCluster(int canary, boolean hasDigest) {
    this.canary = canary;
    this.hasDigest = hasDigest;
    start(1);
    start(2);
    driver.elect(1);
    start(WITNESS);
    node(1).whenReady().join();
    node(1).changeMembers(to -> to.addWitness(WITNESS, "memory:3")).join();
    node(1).propose("first").join();
  }

  PaxosNode<String, Long> node(int id) {
    return nodes.node(id);
  }

  void start(int id) {
    Counter counter = new Counter(id == canary);
    counters.put(id, counter);
    PaxosNode.Builder<String, Long> builder =
        id == WITNESS
            ? PaxosNode.witness()
            : PaxosNode.builder(counter, Codec.strings())
                .feed(counter.feed)
                .wakeUp(() -> deadlineMillis, "tick");
    nodes.start(
        id,
        builder.config(
            PaxosConfig.builder()
                .snapshotBytes(SNAPSHOT_BYTES)
                .upgradeDelay(Duration.ofSeconds(3))
                .build()));
    nodes.process(id).observe((core, events, effects) -> observe(effects));
    running.add(id);
  }

  private void observe(Effects effects) {
    for (LogRecord record : effects.records()) {
      if (record instanceof LogRecord.Voted voted) {
        proposed.addAll(notesIn(voted.vote().decree()));
      }
    }
    effects
        .chosen()
        .forEach(it -> notesIn(it.decree()).forEach(kind -> chosen.putIfAbsent(kind, it.slot())));
  }

  private static List<Kind> notesIn(Decree decree) {
    return decree instanceof Decree.CommandBatch batch
        ? batch.commands().stream()
            .filter(it -> ClusterNote.hasId(it.id()))
            .map(it -> ClusterNote.decode(it.payload().buffer()).kind())
            .toList()
        : List.of();
  }

  void crash(int id) {
    running.remove(id);
    nodes.cutPower(id);
  }

  void restart(int id) {
    crash(id);
    start(id);
  }

  void rollBack() {
    int id = canary;
    canary = 0;
    restart(id);
  }

  long count(int id) {
    return counters.get(id).count;
  }

  Feed<Long> feed(int id) {
    return counters.get(id).feed;
  }

  CompletableFuture<Long> read(int id, Consistency consistency) {
    return node(id).read(consistency, () -> count(id));
  }

  boolean isDisputed(int id) {
    return node(id).details().warnings().stream()
        .anyMatch(it -> it.code().equals(NodeWarning.STATE_DISPUTED));
  }

  boolean isDisputedEverywhere() {
    return running.stream().allMatch(this::isDisputed);
  }

  boolean isReady(int id) {
    return node(id).details().health().isReady();
  }
}

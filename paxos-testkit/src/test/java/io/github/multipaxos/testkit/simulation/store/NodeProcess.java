package io.github.multipaxos.testkit.simulation.store;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Consistency;
import io.github.multipaxos.log.file.DiskDirectory;
import io.github.multipaxos.log.memory.SimulatedLog;
import io.github.multipaxos.message.Message;
import io.github.multipaxos.message.SnapshotPart;
import io.github.multipaxos.model.ClusterId;
import io.github.multipaxos.model.Identity;
import io.github.multipaxos.model.Members;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Versions;
import io.github.multipaxos.node.base.Attachments;
import io.github.multipaxos.node.base.NodeSettings;
import io.github.multipaxos.node.host.SteppedNode;
import io.github.multipaxos.record.LogRecord;
import io.github.multipaxos.spi.DurableLog;
import io.github.multipaxos.spi.ForwardingTransport;
import io.github.multipaxos.spi.Transport;
import io.github.multipaxos.testkit.proxy.Decorator;
import io.github.multipaxos.testkit.simulation.engine.TimelineThreads;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** One process of a node, from its start to its end. Runs the real node as its threads would. */
final class NodeProcess {
  private static final long WORK_NANOS = 20_000;
  private static final long SYNC_NANOS = 200_000;
  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  private final Site site;
  private final Machine machine;
  private final StoreWatch watch;
  private final TableStore store;
  private final TimelineThreads threads;
  private @Nullable SteppedNode<Long, Long> node;
  private boolean isPlanned;
  private boolean isOver;
  private long busyUntilNanos;

  NodeProcess(Site site, Machine machine) {
    this.site = site;
    this.machine = machine;
    this.watch = new StoreWatch(site, machine);
    this.store = new TableStore(machine.storePath(), machine.cluster().kind(), watch);
    this.threads = new TimelineThreads(site.timeline, this::syncNanos);
  }

  private long syncNanos() {
    long nanos = site.random.tailed(SYNC_NANOS, SYNC_NANOS);
    after(nanos + 1, this::wake);
    return nanos;
  }

  void start(Members members, boolean isJoining) throws IOException {
    Cluster cluster = machine.cluster();
    DurableLog log =
        SimulatedLog.in(
            new DiskDirectory(machine.dataPath()),
            cluster.logOptions(),
            threads,
            site.random::nextLong);
    NodeSettings<Long, Long> settings =
        new NodeSettings<>(
            cluster.name(),
            machine.self().id(),
            members,
            isJoining,
            store,
            Codec.longs(),
            new ReplayedLog(log).proxy(),
            new WakingTransport(site.network.transport(machine.self())),
            cluster.config(),
            event -> {},
            site,
            Versions.NEWEST_LEVEL,
            false,
            new Attachments<>(List.of(), List.of(), store, site.badCommands.settingOf(machine)));
    node =
        SteppedNode.start(
            settings, this::runInBackground, (core, events, effects) -> {}, () -> false);
    watch.onStarted();
    tick();
  }

  TableStore store() {
    return store;
  }

  /** Returns the node, which will look at what it is asked. */
  SteppedNode<Long, Long> node() {
    wake();
    return Objects.requireNonNull(node);
  }

  /** Proposes a new command. */
  CompletableFuture<Void> write() {
    History history = machine.cluster().history();
    return node()
        .propose(site.badCommands.spoil(history.newCommand()), TIMEOUT)
        .thenAccept(history::onAcknowledged);
  }

  /** Reads the whole store, and compares it with the history. */
  CompletableFuture<Void> read() {
    History history = machine.cluster().history();
    int least = history.acknowledged();
    return node()
        .read(Consistency.LINEARIZABLE, at -> commands(), TIMEOUT)
        .thenAccept(stored -> history.requirePrefix(machine, stored, least));
  }

  private List<Long> commands() {
    try {
      return store.commands();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Ends the process abruptly. */
  void end() {
    isOver = true;
    threads.stop();
    if (node != null) {
      site.badCommands.onEnded(machine, node.status().snapshotSlot());
      node.crash("the process is gone");
    }
  }

  private void after(long nanos, Runnable task) {
    site.timeline.after(
        nanos,
        () -> {
          if (!isOver && !machine.disks().isHalted()) {
            task.run();
          }
          if (!isOver && machine.disks().isHalted()) {
            machine.crash();
          }
        });
  }

  /** Keeps the order of the tasks, and leaves time for commands and faults before each. */
  private void runInBackground(Runnable task) {
    busyUntilNanos =
        Math.max(busyUntilNanos, site.nanos()) + site.random.tailed(WORK_NANOS, 3 * Site.MILLIS);
    after(
        busyUntilNanos - site.nanos(),
        () -> {
          task.run();
          wake();
        });
  }

  private void tick() {
    SteppedNode<Long, Long> running = Objects.requireNonNull(node);
    after(
        running.nanosUntilNextTick(),
        () -> {
          running.failOverdue();
          iterate(running);
          tick();
        });
  }

  private void wake() {
    if (!isPlanned) {
      isPlanned = true;
      after(
          WORK_NANOS,
          () -> {
            isPlanned = false;
            SteppedNode<Long, Long> running = Objects.requireNonNull(node);
            if (running.hasEvents() || running.failure().isPresent() || !running.isUpToDate()) {
              iterate(running);
            }
          });
    }
  }

  private void iterate(SteppedNode<Long, Long> running) {
    if (running.failure().isEmpty()) {
      running.runOnce();
    }
    boolean hasWork = true;
    while (hasWork && running.failure().isEmpty()) {
      hasWork = running.apply();
    }
    if (running.failure().isPresent()) {
      machine.onStopped("stops: " + running.failure().get());
    } else if (running.hasEvents()) {
      wake();
    }
  }

  private final class ReplayedLog extends Decorator<DurableLog> {
    ReplayedLog(DurableLog log) {
      super(log);
    }

    @SuppressWarnings({"UnusedMethod", "EffectivelyPrivate"}) // called by the proxy
    public Identity open(
        ClusterId cluster,
        NodeId id,
        Set<NodeId> voters,
        Consumer<LogRecord> replay,
        DurableLog.FailureListener listener)
        throws IOException {
      return target.open(cluster, id, voters, replay.andThen(watch::onReplayed), listener);
    }
  }

  private final class WakingTransport extends ForwardingTransport {
    WakingTransport(Transport transport) {
      super(transport);
    }

    @Override
    public boolean receive(NodeId from, Message message) {
      if (message instanceof SnapshotPart) {
        watch.onSnapshotPart();
      }
      wake();
      return super.receive(from, message);
    }
  }
}

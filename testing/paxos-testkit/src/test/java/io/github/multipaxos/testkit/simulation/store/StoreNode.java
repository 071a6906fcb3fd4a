package io.github.multipaxos.testkit.simulation.store;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Consistency;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.StateMachine;
import io.github.multipaxos.log.file.DiskDirectory;
import io.github.multipaxos.log.memory.SimulatedLog;
import io.github.multipaxos.message.Message;
import io.github.multipaxos.message.SnapshotPart;
import io.github.multipaxos.model.ClusterId;
import io.github.multipaxos.model.Identity;
import io.github.multipaxos.model.Members;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.node.handle.NodeHandle;
import io.github.multipaxos.record.LogRecord;
import io.github.multipaxos.spi.DurableLog;
import io.github.multipaxos.spi.ForwardingTransport;
import io.github.multipaxos.spi.Transport;
import io.github.multipaxos.testkit.proxy.Decorator;
import io.github.multipaxos.testkit.simulation.engine.DrivenNode;
import io.github.multipaxos.testkit.simulation.engine.TimelineThreads;
import io.github.multipaxos.testkit.simulation.site.Site;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** One start of a node with a {@link TableStore}, and what it is asked. */
final class StoreNode {
  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  /** Leaves time for commands and faults before each background task. */
  private static final long BACKGROUND_NANOS = 3 * Site.MILLIS;

  private final StoreSite site;
  private final Machine machine;
  private final StoreWatch watch;
  private final TableStore store;
  private final TimelineThreads threads;
  private final PaxosNode.Builder<Long, Long> builder;
  private final DrivenNode process;
  private @Nullable PaxosNode<Long, Long> node;

  StoreNode(StoreSite site, Machine machine) {
    this.site = site;
    this.machine = machine;
    this.watch = new StoreWatch(site, machine);
    this.store = new TableStore(machine.storePath(), machine.cluster().kind(), watch);
    this.threads = site.newLogThreads();
    StateMachine<Long, Long> outermost =
        machine.cluster().kind().isWrapped() ? new CountingWrapper(store) : store;
    this.builder = PaxosNode.builder(outermost, Codec.longs()).diskState(store);
    this.process = site.place(builder, BACKGROUND_NANOS);
  }

  void start(Members members, boolean isJoining) throws IOException {
    Cluster cluster = machine.cluster();
    site.badCommands.onStart(machine);
    DurableLog log =
        SimulatedLog.in(
            new DiskDirectory(machine.dataPath()),
            cluster.logOptions(),
            threads,
            site.random()::nextLong);
    builder
        .cluster(cluster.name().toString())
        .self(machine.self().id().value())
        .members(members)
        .log(new ReplayedLog(log).proxy())
        .transport(new WatchedTransport(site.network().transport(machine.self())))
        .config(cluster.config())
        .skipCommands(
            site.badCommands.settingOf(machine).stream()
                .map(Object::toString)
                .collect(Collectors.joining(",")));
    process.haltIf(machine.disks()::isHalted, machine::crash);
    process.onFailure(why -> machine.onStopped("stops: " + why));
    node = (isJoining ? builder.joins() : builder).start();
    watch.onStarted();
  }

  TableStore store() {
    return store;
  }

  PaxosNode<Long, Long> node() {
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
    threads.stop();
    if (node != null) {
      site.badCommands.onEnded(machine, NodeHandle.of(node).status().snapshotSlot());
      process.crash();
    }
  }

  private final class ReplayedLog extends Decorator<DurableLog> {
    ReplayedLog(DurableLog log) {
      super(log);
    }

    /** No operator founds these clusters, whose members never lose all their disks. */
    @SuppressWarnings({"UnusedMethod", "EffectivelyPrivate"}) // called by the proxy
    public Optional<Path> foundingFile() {
      return Optional.empty();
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

  private final class WatchedTransport extends ForwardingTransport {
    WatchedTransport(Transport transport) {
      super(transport);
    }

    @Override
    public boolean receive(NodeId from, Message message) {
      if (message instanceof SnapshotPart) {
        watch.onSnapshotPart();
      }
      return super.receive(from, message);
    }
  }
}

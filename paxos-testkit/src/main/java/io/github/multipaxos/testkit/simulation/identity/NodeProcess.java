package io.github.multipaxos.testkit.simulation.identity;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Consistency;
import io.github.multipaxos.message.Message;
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.ClusterId;
import io.github.multipaxos.model.ConfiguredMember;
import io.github.multipaxos.model.Member;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Versions;
import io.github.multipaxos.model.WantedMembers;
import io.github.multipaxos.node.base.Attachments;
import io.github.multipaxos.node.base.NodeSettings;
import io.github.multipaxos.node.base.TimeSource;
import io.github.multipaxos.node.host.SteppedNode;
import io.github.multipaxos.protocol.ProtocolCore;
import io.github.multipaxos.protocol.step.Effects;
import io.github.multipaxos.protocol.step.Event;
import io.github.multipaxos.spi.ForwardingTransport;
import io.github.multipaxos.spi.Transport;
import io.github.multipaxos.testkit.simulation.engine.TimelineThreads;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** One process of a node, from its start to its end. Runs the real node as its threads would. */
final class NodeProcess {

  private static final ClusterId NAME = new ClusterId("simulated");
  private static final long WORK_NANOS = 20_000;
  private static final long SYNC_NANOS = 200_000;
  private static final long BEGIN_MILLIS = 1_700_000_000_000L;
  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  private final Site site;
  private final Machine machine;
  private final Ledger ledger;
  private final TimelineThreads threads;
  private @Nullable SteppedNode<Long, Ledger.State> node;
  private ClusterConfiguration configuration = ClusterConfiguration.UNKNOWN;
  private boolean isPlanned;
  private boolean isOver;

  NodeProcess(Site site, Machine machine) {
    this.site = site;
    this.machine = machine;
    this.ledger = new Ledger(state -> site.origins().onState(machine, state));
    this.threads = new TimelineThreads(site.timeline(), this::syncNanos);
  }

  /** Draws how long a sync takes, and plans an iteration for what the log reports after it. */
  private long syncNanos() {
    long nanos = site.random().tailed(SYNC_NANOS, SYNC_NANOS);
    site.timeline().after(nanos, this::wake);
    return nanos;
  }

  /**
   * Starts the node.
   *
   * @throws IOException if it does not start; the message states the reason
   */
  void start() throws IOException {
    NodeSettings<Long, Ledger.State> settings =
        new NodeSettings<>(
            NAME,
            machine.id(),
            machine.options().members(),
            machine.options().isJoining(),
            ledger,
            Codec.longs(),
            machine.directory().log(threads),
            new ObservedTransport(site.network().transport(machine.self())),
            machine.config(),
            event -> {},
            new TrueTime(),
            Versions.NEWEST_LEVEL,
            machine.options().isExisting(),
            Attachments.none());
    node = SteppedNode.start(settings, this::runSoon, this::observe, () -> false);
    machine.directory().onOpened(node().identity().incarnation());
    tick();
  }

  private SteppedNode<Long, Ledger.State> node() {
    return Objects.requireNonNull(node);
  }

  /** Ends the process abruptly. */
  void end() {
    isOver = true;
    threads.stop();
    if (node != null) {
      node.crash("the process is gone");
    }
  }

  boolean isOver() {
    return isOver;
  }

  /** Returns whether the node still waits for others to confirm its directory. */
  boolean isAwaitingPeers() {
    return !node().status().awaited().isEmpty();
  }

  /** Returns the address at which this node calls a member that it knows as a voter. */
  Optional<String> addressOfVoter(NodeId peer) {
    ConfiguredMember member = configuration.members().get(peer);
    if (member == null || !member.kind().votes()) {
      return Optional.empty();
    }
    return Optional.of(
        machine.options().members().get(peer).map(Member::address).orElse(member.address()));
  }

  /** Returns whether this node and most voters that it knows are not among these ids. */
  boolean knowsMajorityWithout(Set<NodeId> ids) {
    Set<NodeId> voters = configuration.membership().voters();
    return !ids.contains(machine.id())
        && 2 * voters.stream().filter(ids::contains).count() < voters.size();
  }

  /** Returns whether the node knows a voter that is not in its member list. */
  boolean knowsLaterVoter() {
    return !machine.usualOptions().members().ids().containsAll(configuration.membership().voters());
  }

  CompletableFuture<Ledger.State> write(long command) {
    wake();
    return node().propose(command, TIMEOUT);
  }

  CompletableFuture<Ledger.State> read() {
    wake();
    return node().read(Consistency.LINEARIZABLE, at -> ledger.state(), TIMEOUT);
  }

  CompletableFuture<ClusterConfiguration> changeMembers(
      Function<ClusterConfiguration, WantedMembers> change) {
    wake();
    return node().changeMembers(change);
  }

  private void after(long nanos, Runnable task) {
    site.timeline()
        .after(
            nanos,
            () -> {
              if (!isOver) {
                task.run();
              }
            });
  }

  private void runSoon(Runnable task) {
    after(
        WORK_NANOS,
        () -> {
          task.run();
          wake();
        });
  }

  private void tick() {
    after(
        node().nanosUntilNextTick(),
        () -> {
          node().failOverdue();
          iterate();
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
            if (node().hasEvents() || node().failure().isPresent() || !node().isUpToDate()) {
              iterate();
            }
          });
    }
  }

  private void iterate() {
    SteppedNode<Long, Ledger.State> running = node();
    Optional<String> failure;
    try {
      if (running.failure().isEmpty()) {
        running.runOnce();
      }
      boolean hasWork = true;
      while (hasWork && running.failure().isEmpty()) {
        hasWork = running.apply();
      }
      failure = running.failure();
    } catch (RuntimeException e) { // stops a node with threads
      failure = Optional.of(e.toString());
    }
    if (failure.isPresent()) {
      threads.runPendingNow(); // a node that stops closes its log
      machine.onStopped("stops: " + failure.get());
    } else if (running.hasEvents()) {
      wake();
    }
  }

  private void observe(ProtocolCore core, List<Event> unused, Effects effects) {
    for (Effects.ChosenDecree chosen : effects.chosen()) {
      site.origins().onChosen(machine, chosen.slot(), chosen.decree());
    }
    configuration = core.configuration();
    if (configuration.members().containsKey(machine.id())) {
      machine.directory().onMemberOf(configuration);
    }
  }

  @Override
  public String toString() {
    return machine.toString();
  }

  /** Reports the votes of the node, and wakes it when something has arrived. */
  private final class ObservedTransport extends ForwardingTransport {

    ObservedTransport(Transport transport) {
      super(transport);
    }

    @Override
    public void send(NodeId to, Message message) {
      if (message instanceof Message.Vow) {
        machine.onActed("votes");
      }
      super.send(to, message);
    }

    @Override
    public boolean receive(NodeId from, Message message) {
      wake();
      return super.receive(from, message);
    }
  }

  private final class TrueTime implements TimeSource {

    @Override
    public long nanos() {
      return site.timeline().nanos();
    }

    @Override
    public long wallMillis() {
      return BEGIN_MILLIS + nanos() / Site.MILLIS;
    }
  }
}

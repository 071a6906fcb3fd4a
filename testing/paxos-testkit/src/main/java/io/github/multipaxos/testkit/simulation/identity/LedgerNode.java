package io.github.multipaxos.testkit.simulation.identity;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Consistency;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.message.Message;
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.ConfiguredMember;
import io.github.multipaxos.model.Member;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.WantedMembers;
import io.github.multipaxos.node.base.Levels;
import io.github.multipaxos.node.handle.NodeHandle;
import io.github.multipaxos.protocol.ProtocolCore;
import io.github.multipaxos.protocol.step.Effects;
import io.github.multipaxos.protocol.step.Event;
import io.github.multipaxos.spi.ForwardingTransport;
import io.github.multipaxos.spi.Transport;
import io.github.multipaxos.testkit.simulation.engine.DrivenNode;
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

/** One start of a node with a {@link Ledger}: what it reports, knows and is asked. */
final class LedgerNode {

  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  private final Machines site;
  private final Machine machine;
  private final Ledger ledger;
  private final TimelineThreads threads;
  private final PaxosNode.Builder<Long, Ledger.State> builder;
  private final DrivenNode process;
  private @Nullable PaxosNode<Long, Ledger.State> node;
  private ClusterConfiguration configuration = ClusterConfiguration.UNKNOWN;
  private boolean isOver;

  LedgerNode(Machines site, Machine machine) {
    this.site = site;
    this.machine = machine;
    this.ledger = new Ledger(state -> site.origins().onState(machine, state));
    this.threads = site.newLogThreads();
    this.builder = PaxosNode.builder(ledger, Codec.longs());
    this.process = site.place(builder, /* meanBackgroundNanos= */ 0);
  }

  /**
   * Starts the node.
   *
   * @throws IOException if it does not start; the message states the reason
   */
  void start() throws IOException {
    builder
        .cluster("simulated")
        .self(machine.id().value())
        .members(machine.options().members())
        .log(machine.directory().log(threads))
        .transport(new ObservedTransport(site.network().transport(machine.self())))
        .config(machine.config());
    if (machine.options().isJoining()) {
      builder.joins();
    }
    if (machine.options().isExisting()) {
      builder.existing();
    }
    if (machine.config().upgradeDelay().isZero()) {
      process.serveAt(Levels.ALL); // so that the cluster has no id until it is asked to upgrade
    }
    process.observe(this::observe);
    process.stopOn(RuntimeException.class); // a node that has met the wrong cluster may throw
    process.onFailure(
        why -> {
          threads.runPendingNow(); // a node that stops closes its log
          machine.onStopped(process.stepped().stop().orElseThrow().kind(), "stops: " + why);
        });
    node = builder.start();
    machine.directory().onOpened(NodeHandle.of(node()).status().identity().incarnation());
  }

  private PaxosNode<Long, Ledger.State> node() {
    return Objects.requireNonNull(node);
  }

  /** Ends the process abruptly. */
  void end() {
    isOver = true;
    threads.stop();
    process.crash();
  }

  boolean isOver() {
    return isOver;
  }

  /** Returns whether the node still waits for others to confirm its directory. */
  boolean isAwaitingPeers() {
    return !NodeHandle.of(node()).status().awaited().isEmpty();
  }

  /** Returns what the node says of its health. */
  List<String> reasons() {
    return node().details().health().reasons();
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
    return node().propose(command, TIMEOUT);
  }

  CompletableFuture<Ledger.State> read() {
    return node().read(Consistency.LINEARIZABLE, at -> ledger.state(), TIMEOUT);
  }

  CompletableFuture<ClusterConfiguration> changeMembers(
      Function<ClusterConfiguration, WantedMembers> change) {
    return process.stepped().changeMembers(change);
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

  /** Reports the votes of the node. */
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
  }
}

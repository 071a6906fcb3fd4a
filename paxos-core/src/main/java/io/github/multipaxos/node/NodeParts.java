package io.github.multipaxos.node;

import io.github.multipaxos.NodeStatus;
import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.message.Message;
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.Identity;
import io.github.multipaxos.model.LogPosition;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.protocol.EffectDispatcher;
import io.github.multipaxos.protocol.EffectHandler;
import io.github.multipaxos.protocol.Effects;
import io.github.multipaxos.protocol.Effects.ReadBack;
import io.github.multipaxos.protocol.Effects.VoteRead;
import io.github.multipaxos.protocol.Event;
import io.github.multipaxos.protocol.LogWrite;
import io.github.multipaxos.protocol.ProtocolConfig;
import io.github.multipaxos.protocol.ProtocolCore;
import io.github.multipaxos.protocol.RecoveredState;
import io.github.multipaxos.protocol.StorageTask;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import org.slf4j.Logger;

/**
 * Creates the components of a node and connects them. A {@link ThreadedNode} runs them on its
 * threads; a {@link SteppedNode} lets a simulator run them.
 *
 * @param <C> the command type
 * @param <R> the result type
 */
final class NodeParts<C, R> {

  private static final Logger LOG = AsyncLogger.of("io.github.multipaxos.node");

  /**
   * The memory budget for accepted but uncommitted entries, as a multiple of the leader's in-flight
   * limit {@code windowBytes} (rule A9). An up-to-date follower needs two windows: one for the
   * entries in flight, and one for earlier entries that it does not yet know to be committed.
   */
  private static final long VOTE_WINDOWS = 2;

  private final NodeSettings<C, R> settings;
  private final FailStop failStop;
  private final Identity identity;
  private final Environment environment;
  private final Ticks ticks;
  private final NamedDirectories directories;
  private final KnownCluster cluster;
  private final RelayTransport relays;
  private final Inbox inbox;
  private final ClientOperations<C, R> clientOperations;
  private final StatusView statusView;
  private final EpochTracker epochs;
  private final Snapshots snapshots;
  private final FoundRecords found;
  private final VotingAdmission votingAdmission;
  private final FoundingGuard founding;
  private final Applier<C, R> applier;
  private final InlineApply inlineApply;
  private final Compaction compaction;
  private final PeerReceiver receiver;
  private final ReadBacks readBacks;
  private final ProtocolThread protocol;
  private SortedSet<NodeId> isolated = Collections.emptySortedSet();

  /**
   * Opens the log, creates the components and starts listening. If it throws an exception, nothing
   * is left open.
   *
   * @throws IOException if the log cannot be opened or the node cannot listen on its address
   * @throws IllegalStateException if the state machine was already used to start a node
   */
  static <C, R> NodeParts<C, R> open(NodeSettings<C, R> settings, Environment environment)
      throws IOException {
    StartedMachines.add(settings.machine());
    try {
      return openLog(settings, environment);
    } catch (IOException | RuntimeException e) {
      StartedMachines.removeUntouched(settings.machine());
      throw e;
    }
  }

  private static <C, R> NodeParts<C, R> openLog(
      NodeSettings<C, R> settings, Environment environment) throws IOException {
    FoundingOptions.checkBeforeOpening(settings);
    LogAlarm alarm = new LogAlarm(environment.failStop());
    FoundRecords found = new FoundRecords(VOTE_WINDOWS * settings.config().windowBytes());
    Identity opened =
        settings
            .log()
            .open(settings.cluster(), settings.self(), settings.firstVoters(), found, alarm);
    Identity identity = opened.openedAt(found.position().get());
    try {
      VotingAdmission.requireNotRejected(settings.self(), settings.log().peers());
      FoundingOptions.checkOpened(settings, identity);
      VotingAdmission votingAdmission =
          new VotingAdmission(
              identity, settings.log().firstEpoch().voters(), settings.log().peers());
      if (!votingAdmission.isAdmitted()) {
        found.state().awaitAdmission();
      }
      NodeParts<C, R> parts =
          new NodeParts<>(settings, identity, found, votingAdmission, environment);
      settings.log().reportSyncs(parts.clientOperations.stopwatch());
      alarm.setShortageListener(parts::onShortage);
      parts.relays.start(identity, settings.members(), parts.directories, parts.receiver);
      return parts;
    } catch (IOException | RuntimeException e) {
      settings.log().close(); // not the transport: it may belong to another node
      throw e;
    }
  }

  private NodeParts(
      NodeSettings<C, R> settings,
      Identity identity,
      FoundRecords found,
      VotingAdmission votingAdmission,
      Environment environment)
      throws IOException {
    this.settings = settings;
    this.failStop = environment.failStop();
    this.identity = identity;
    this.found = found;
    this.votingAdmission = votingAdmission;
    this.environment = environment;
    ticks = new Ticks(settings.config().tick(), settings.time());
    ProtocolConfig config = settings.protocolConfig(identity, ticks);
    directories = new NamedDirectories(settings.log().peers());
    cluster =
        new KnownCluster(
            settings.self(),
            settings.log().peers(),
            settings.firstConfiguration(),
            settings.log().firstEpoch().voters().isEmpty()
                && identity.opened().equals(LogPosition.NONE)
                && settings.log().snapshots().list().isEmpty(),
            settings.transport().exchangesClusterIds());
    relays =
        new RelayTransport(
            settings.transport(),
            identity,
            settings.members(),
            directories,
            config.timing().heartbeatTicks(),
            config.timing().electionTicks());
    inbox = new Inbox(settings.config().inboxBytes(), relays::resume);
    founding = new FoundingGuard(settings, identity, found.position()::get, failStop, inbox::put);
    clientOperations =
        new ClientOperations<>(settings, identity, ticks, inbox, votingAdmission::awaited);
    statusView = new StatusView(settings.members(), settings.self(), environment.events());
    epochs =
        new EpochTracker(
            settings,
            identity,
            directories,
            cluster,
            relays,
            statusView,
            votingAdmission,
            failStop,
            config.timing(),
            clientOperations::onMembers,
            founding::put);
    snapshots =
        new Snapshots(
            settings.log().snapshots(),
            relays,
            clientOperations.stopwatch().recording(),
            settings.config().batchBytes(),
            ticks,
            environment.reader(),
            environment.writer(),
            inbox::put);
    ReplicatedState<C, R> state = restore(settings, found.state());
    founding.begin(found.state(), ticks);
    ReadablePrefix readable = new ReadablePrefix(found.state().chosenThrough());
    HistoryCheck history = new HistoryCheck(settings.self(), state::prefixes, failStop);
    receiver =
        new PeerReceiver(
            inbox,
            cluster,
            new StateSources(cluster, history),
            found.position(),
            statusView,
            votingAdmission,
            founding,
            directories,
            epochs,
            failStop);
    applier =
        new Applier<>(
            settings, identity, clientOperations, state, history, readable, snapshots, inbox::put);
    inlineApply = new InlineApply(applier, failStop, settings, clientOperations.stopwatch());
    compaction = new Compaction(settings.log(), failStop, environment.writer());
    readBacks =
        new ReadBacks(
            settings.log(),
            found.damage(),
            relays,
            environment.reader(),
            readable,
            state::prefixes,
            inbox::put);
    ProtocolCore core = new ProtocolCore(config, found.state());
    protocol = protocolThread(core, new NodeEffects(core, readable));
    inbox.setWakeup(protocol::wake);
  }

  private ProtocolThread protocolThread(ProtocolCore core, NodeEffects effects) {
    EffectDispatcher dispatcher =
        new EffectDispatcher(settings.self(), core, found.state(), effects);
    NodeLoop loop = new NodeLoop(core, dispatcher, settings.log(), this::observe);
    return new ProtocolThread(
        settings.self(), loop, inbox, ticks, failStop, clientOperations.userCode().iterations());
  }

  private ReplicatedState<C, R> restore(NodeSettings<C, R> settings, RecoveredState recovered)
      throws IOException {
    boolean isFirstEpoch = recovered.promised().epoch() == 0; // later, members come from the log
    if (isFirstEpoch) {
      settings.requireStateMachine();
    }
    ReplicatedState<C, R> state =
        new ReplicatedState<>(
            settings,
            clientOperations.userCode(),
            isFirstEpoch ? settings.firstConfiguration() : ClusterConfiguration.UNKNOWN);
    try {
      snapshots.restoreNewest(state);
    } catch (StateMachineFailure e) {
      throw new IOException(e.getMessage(), e);
    }
    recovered.restored(state.slot(), state.configuration());
    settings.requireSupport(recovered.configuration());
    Optional<String> misplaced =
        recovered.configuration().flatMap(votingAdmission::otherDirectoryIn);
    if (misplaced.isPresent()) {
      throw new IOException(misplaced.get());
    }
    recovered.configuration().ifPresent(directories::onConfiguration); // before any handshake
    recovered.configuration().ifPresent(cluster::onConfiguration);
    if (recovered.configuration().filter(votingAdmission::onConfiguration).isPresent()) {
      recovered.admit();
    }
    recovered.fetched(snapshots.resumeTransfers());
    if (state.slot() + 1 < recovered.firstRetained()) {
      LOG.warn(
          "no snapshot covers the slots that the log no longer contains, fetches one from a peer"
              + " through_slot={}",
          recovered.firstRetained() - 1);
    }
    return state;
  }

  /** Carries out the effects of each step of the protocol core. */
  private final class NodeEffects implements EffectHandler {
    private final ProtocolCore core;
    private final ReadablePrefix readable;
    private final PromotionGate promotion = new PromotionGate(settings.self());

    NodeEffects(ProtocolCore core, ReadablePrefix readable) {
      this.core = core;
      this.readable = readable;
    }

    @Override
    public void send(NodeId to, Message message) {
      if (!(message instanceof Message.HeartbeatAck ack)
          || promotion.passes(ack, core.configuration(), applier.appliedThrough())) {
        relays.send(to, message);
      }
    }

    @Override
    public void flush() {
      relays.flush();
    }

    @Override
    public void receive(Event.Received vow) {
      inbox.put(vow);
    }

    @Override
    public void append(LogWrite write) {
      clientOperations.stopwatch().append(write, settings.log());
    }

    @Override
    public void onDurable(LogWrite write) {
      readable.onDurable(write.chosenThrough());
      found.position().onDurable(write.records());
    }

    @Override
    public void perform(StorageTask task) {
      if (task instanceof StorageTask.Install install) {
        applier.install(install.snapshot());
      } else if (task instanceof StorageTask.Resume resume) {
        applier.resume(resume.throughSlot());
      } else if (task instanceof StorageTask.Adopt adopt) {
        applier.adopt(adopt.snapshot());
      } else if (task instanceof StorageTask.Compact compact) {
        compaction.compact(compact.throughSlot());
      } else {
        snapshots.perform(task);
      }
    }

    @Override
    public void apply(Effects effects) {
      if (!effects.chosen().isEmpty()
          || !effects.reads().isEmpty()
          || !effects.leasedReads().isEmpty()) {
        clientOperations.stopwatch().onChosen(effects.chosen());
        applier.submit(effects.chosen(), effects.reads(), effects.leasedReads());
        if (environment.appliesInline().getAsBoolean()) {
          inlineApply.applyOrWake();
        }
      }
    }

    @Override
    public void reportFailures(Effects effects) {
      clientOperations.reportFailures(effects);
    }

    @Override
    public void readBack(ReadBack request) {
      readBacks.serve(request);
    }

    @Override
    public void readVotes(VoteRead request) {
      readBacks.read(request);
    }
  }

  /** Updates the observer, status, epoch tracker and routing table after each step of the core. */
  private void observe(ProtocolCore core, List<Event> events, Effects effects, long tick) {
    environment.observer().onStep(core, events, effects);
    statusView.update(core);
    statusView.updateProgress(
        core,
        tick,
        ticks.of(settings.config().electionTimeout()),
        ticks.of(settings.config().operationTimeout()),
        applier.appliedThrough());
    epochs.afterStep(core, effects, tick);
    founding.afterStep(core.configuration(), tick);
    relays.onTick(tick);
    if (!relays.isolated().equals(isolated)) {
      isolated = relays.isolated();
      inbox.put(new Event.LinksChanged(isolated));
    }
  }

  FoundingGuard founding() {
    return founding;
  }

  EpochTracker epochs() {
    return epochs;
  }

  NodeSettings<C, R> settings() {
    return settings;
  }

  FailStop failStop() {
    return failStop;
  }

  Identity identity() {
    return identity;
  }

  Ticks ticks() {
    return ticks;
  }

  Inbox inbox() {
    return inbox;
  }

  ClientOperations<C, R> clientOperations() {
    return clientOperations;
  }

  StatusView statusView() {
    return statusView;
  }

  Applier<C, R> applier() {
    return applier;
  }

  InlineApply inlineApply() {
    return inlineApply;
  }

  ProtocolThread protocol() {
    return protocol;
  }

  /**
   * Rejects new commands and transfers leadership while the log is short of disk space or file
   * descriptors (rule E6).
   */
  private void onShortage(Optional<String> reason) {
    clientOperations.limiter().onShortage(reason);
    if (reason.isPresent()) {
      inbox.put(new Event.TransferLeadership(NodeId.NOBODY, statusView.absent()));
    }
  }

  /** Returns the current status of the node. Called by any thread. */
  NodeStatus status() {
    StatusView.View view = statusView.view();
    long known = Math.max(statusView.progress().knownThrough(), view.chosenThrough());
    long applied = Math.min(applier.appliedThrough(), view.chosenThrough());
    return new NodeStatus(
        identity,
        view.role(),
        view.leaderNode(),
        view.ballot(),
        view.chosenThrough(),
        known,
        applied,
        snapshots.newest().slot(),
        view.transfer(),
        clientOperations.limiter().operations(),
        clientOperations.limiter().bytes(),
        epochs.configuration(),
        statusView.peers(epochs::address, relays),
        statusView.supported(),
        votingAdmission.awaited(),
        settings.config().tick().multipliedBy(protocol.ticksSinceIteration()),
        settings.config().tick().multipliedBy(statusView.stalledTicks(applied < known)),
        clientOperations
            .limiter()
            .shortage()
            .or(() -> snapshots.download().failure(view.chosenThrough())),
        found.damage().found(),
        relays.certificateValidity(),
        failStop.reason());
  }
}

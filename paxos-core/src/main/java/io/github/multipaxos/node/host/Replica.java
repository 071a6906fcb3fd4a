package io.github.multipaxos.node.host;

import io.github.multipaxos.NodeEvent;
import io.github.multipaxos.NodeWarning;
import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.model.Identity;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.node.base.Development;
import io.github.multipaxos.node.base.FailStop;
import io.github.multipaxos.node.base.NodeSettings;
import io.github.multipaxos.node.base.Scheduler;
import io.github.multipaxos.node.base.StepObserver;
import io.github.multipaxos.node.base.Ticks;
import io.github.multipaxos.node.base.UserCode;
import io.github.multipaxos.node.group.Group;
import io.github.multipaxos.node.group.GroupLevel;
import io.github.multipaxos.node.group.HostResources;
import io.github.multipaxos.node.group.Stepper;
import io.github.multipaxos.node.identity.FoundingGuard;
import io.github.multipaxos.node.identity.FoundingOptions;
import io.github.multipaxos.node.identity.FoundingPermit;
import io.github.multipaxos.node.identity.VotingAdmission;
import io.github.multipaxos.node.observe.FlightRecording;
import io.github.multipaxos.node.observe.Stopwatch;
import io.github.multipaxos.node.peers.PeerLinks;
import io.github.multipaxos.node.peers.RelayTransport;
import io.github.multipaxos.node.state.StartedMachines;
import io.github.multipaxos.node.storage.FoundRecords;
import io.github.multipaxos.node.storage.LogAlarm;
import io.github.multipaxos.node.storage.TableUpkeep;
import io.github.multipaxos.protocol.step.Event;
import io.github.multipaxos.protocol.step.ProtocolConfig;
import io.github.multipaxos.spi.DurableLog;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.OptionalInt;
import java.util.SortedSet;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;

/**
 * The part of one {@link Group} in a process. It owns the log, the transport, the routes, the
 * admission of voters and the clock, and hands them to the group. Production ({@link ThreadedNode})
 * and simulators ({@link SteppedNode}) run this same class, and differ in who calls it.
 *
 * @param <C> the command type
 * @param <R> the result type
 */
final class Replica<C, R> implements StepLoop.Steps {

  private static final Logger LOG = AsyncLogger.of("io.github.multipaxos.node");

  /**
   * The memory budget for accepted but uncommitted entries, as a multiple of the leader's in-flight
   * limit {@code windowBytes} (rule A9). An up-to-date follower needs two windows: one for the
   * entries in flight, and one for earlier entries that it does not yet know to be committed.
   */
  private static final long VOTE_WINDOWS = 2;

  private final NodeSettings<C, R> settings;
  private final DurableLog log;
  private final PeerLinks links;
  private final HostResources resources;
  private final Group<C, R> group;
  private final Stepper stepper;
  private final GroupLevel level;
  private volatile Supplier<List<NodeWarning>> warningsToLog = List::of;
  private SortedSet<NodeId> isolated = Collections.emptySortedSet();
  private SortedSet<NodeId> unreachable = Collections.emptySortedSet();

  /**
   * Opens the log, recovers the group and starts listening. If it throws an exception, nothing is
   * left open.
   *
   * @param events receives the events of the node, on several threads
   * @param observer is called after each step of the protocol core
   * @param guest what the host, if there is one, says about the founding
   * @throws IOException if the log cannot be opened or the node cannot listen on its address
   * @throws IllegalStateException if the state machine was already used to start a node
   */
  static <C, R> Replica<C, R> open(
      NodeSettings<C, R> settings,
      FailStop failStop,
      UserCode userCode,
      Scheduler scheduler,
      Consumer<NodeEvent> events,
      StepObserver observer,
      Guest<?> guest)
      throws IOException {
    boolean mayBeNew = guest.mayBeNew();
    if (settings.isDevelopment()) {
      failStop.setRemedy(Development.REMEDY);
    }
    StartedMachines.add(settings.machine());
    try {
      if (!mayBeNew) {
        FoundingOptions.checkBeforeOpening(settings);
      }
      DurableLog log = settings.log();
      LogAlarm alarm = new LogAlarm(failStop);
      FoundRecords found = new FoundRecords(VOTE_WINDOWS * settings.config().windowBytes());
      SortedSet<NodeId> voters = FoundingOptions.firstVoters(settings);
      Identity opened = log.open(settings.cluster(), settings.self(), voters, found, alarm);
      Identity identity = opened.openedAt(found.position().get());
      List<Runnable> undo = new ArrayList<>();
      try {
        VotingAdmission.requireNotRejected(settings.self(), log.peers());
        if (!mayBeNew) {
          FoundingOptions.checkOpened(settings, identity);
        }
        TableUpkeep.open(settings);
        Replica<C, R> host =
            new Replica<>(
                settings, identity, found, failStop, userCode, scheduler, events, observer, guest,
                undo::add);
        if (host.group.awaitsRestore() && !scheduler.defersRestore()) {
          host.group.restore();
        }
        host.start(alarm);
        return host;
      } catch (IOException | RuntimeException e) {
        TableUpkeep.close(settings);
        undo.forEach(Runnable::run);
        log.close(); // not the transport: it may belong to another node
        throw e;
      }
    } catch (IOException | RuntimeException e) {
      StartedMachines.removeUntouched(settings.machine());
      throw e;
    }
  }

  private Replica(
      NodeSettings<C, R> settings,
      Identity identity,
      FoundRecords found,
      FailStop failStop,
      UserCode userCode,
      Scheduler scheduler,
      Consumer<NodeEvent> events,
      StepObserver observer,
      Guest<?> guest,
      Consumer<Runnable> undo)
      throws IOException {
    this.settings = settings;
    this.log = settings.log();
    Ticks ticks = new Ticks(settings.config().tick(), settings.time());
    ProtocolConfig protocol = settings.protocolConfig(identity, ticks);
    FoundingGuard founding =
        new FoundingGuard(
            settings,
            guest.holdsVote(),
            guest.isInFleet(),
            guest
                .permit()
                .or(
                    () ->
                        log.foundingFile()
                            .map(it -> new FoundingPermit(it, "cluster", () -> false))),
            this::isConnectedToAll,
            identity,
            found.position()::get,
            failStop,
            this::deliver);
    links = PeerLinks.of(settings, identity, protocol.timing(), founding, found.noops().areAll());
    if (!links.admission().isAdmitted()) {
      found.state().awaitAdmission();
    }
    resources =
        new HostResources(
            identity,
            log,
            found,
            links,
            scheduler,
            ticks,
            failStop,
            new Stopwatch(settings.time(), new FlightRecording(settings)),
            userCode,
            events,
            observer);
    group = new Group<>(settings, protocol, resources, undo);
    stepper = group.stepper();
    stepper.everyTick(this::updateLinks);
    level = new GroupLevel(stepper, group::put, guest::foundingLevel);
  }

  private boolean isConnectedToAll() {
    return group.statusView().absent().isEmpty();
  }

  private void deliver(Event event) {
    group.put(event);
  }

  private void start(LogAlarm alarm) throws IOException {
    log.reportSyncs(resources.stopwatch());
    alarm.setShortageListener(group::onShortage);
    PeerReceiver receiver = new PeerReceiver(resources, group);
    links.relays().start(resources.identity(), settings.members(), links.directories(), receiver);
    if (resources.scheduler().isShared()) {
      resources.ticks().startAligned();
    } else {
      resources.ticks().start();
    }
  }

  OptionalInt level() {
    return level.own();
  }

  NodeSettings<C, R> settings() {
    return settings;
  }

  HostResources resources() {
    return resources;
  }

  Group<C, R> group() {
    return group;
  }

  @Override
  public boolean hasEvents() {
    return stepper.hasEvents() && !log.isStalled();
  }

  @Override
  public boolean isTickDue() {
    return stepper.ticksSinceStep() > 0;
  }

  /**
   * Steps the group, unless log writes are stalled, for instance by a full disk. The group could
   * not persist votes or promises then, and unwritten records would accumulate in memory.
   */
  @Override
  public void step() {
    if (log.isStalled()) {
      stepper.skip(); // the next tick tries again
      if (group.limiter().shortage().isPresent()) {
        links.relays().onFullLog(resources.ticks().now());
      }
    } else {
      stepper.step();
      links.founding().afterStep(stepper.configuration(), stepper.tick());
    }
  }

  @Override
  public boolean isAnnouncementHeld() {
    return stepper.isAnnouncementHeld();
  }

  @Override
  public void announce() {
    stepper.announce();
  }

  @Override
  public void lastStep() {
    stepper.lastStep();
    links.founding().afterStep(stepper.configuration(), stepper.tick());
  }

  private void updateLinks() {
    RelayTransport relays = links.relays();
    relays.onTick(stepper.tick());
    SortedSet<NodeId> now = relays.isolated();
    boolean isSame = now.isEmpty() ? isolated.isEmpty() : now.equals(isolated);
    if (!isSame) {
      isolated = now;
      group.put(new Event.LinksChanged(isolated));
    }
    SortedSet<NodeId> before = unreachable;
    unreachable = relays.unreachable();
    if (!unreachable.equals(before)) {
      group.put(new Event.PeersUnreachable(unreachable));
    }
  }

  /** Returns what an operator should change in the options of the node. */
  List<String> warnings() {
    return links.founding().foundsUnasked()
        ? FoundingOptions.warnings(settings, group.epochs().configuration())
        : List.of();
  }

  void setWarningsToLog(Supplier<List<NodeWarning>> warnings) {
    warningsToLog = warnings;
  }

  List<NodeWarning> warningsToLog() {
    return warningsToLog.get();
  }

  /** Closes the transport. Only logs a failure, because pending futures must still be completed. */
  void closeTransport() {
    try {
      settings.transport().close();
    } catch (RuntimeException e) {
      LOG.error("cannot close the transport reason={}", e.getMessage(), e);
    }
  }

  /** Closes the log. Only logs a failure, because pending futures must still be completed. */
  void closeLog() {
    TableUpkeep.close(settings);
    try {
      log.close();
    } catch (IOException | RuntimeException e) {
      LOG.error("cannot close the log reason={}", e.getMessage(), e);
    }
  }
}

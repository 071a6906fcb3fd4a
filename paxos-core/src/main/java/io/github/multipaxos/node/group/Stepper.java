package io.github.multipaxos.node.group;

import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.node.base.Inbox;
import io.github.multipaxos.node.base.LoopWatch;
import io.github.multipaxos.node.base.Scheduler;
import io.github.multipaxos.node.base.StepObserver;
import io.github.multipaxos.node.base.Ticks;
import io.github.multipaxos.node.client.Admissions;
import io.github.multipaxos.node.observe.StatusView;
import io.github.multipaxos.node.tables.ValueComparison;
import io.github.multipaxos.protocol.EffectDispatcher;
import io.github.multipaxos.protocol.EffectHandler;
import io.github.multipaxos.protocol.ProtocolCore;
import io.github.multipaxos.protocol.step.Effects;
import io.github.multipaxos.protocol.step.Event;
import io.github.multipaxos.protocol.step.SafetyViolation;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.slf4j.Logger;

/**
 * Takes the steps of a group: passes the events of its inbox to the protocol core, has the effects
 * carried out, and publishes the new state. Called by the protocol thread, unless a method says
 * otherwise.
 */
public final class Stepper {

  private static final Logger LOG = AsyncLogger.of("io.github.multipaxos.node");

  /**
   * Reserves the first position in a batch of events for the tick event, which carries the current
   * time. The real tick replaces it once the batch is complete.
   */
  private static final Event.Tick NO_TIME = new Event.Tick(0, 0, 0);

  private final NodeId self;
  private final Ticks ticks;
  private final Scheduler scheduler;
  private final StepObserver observer;
  private final int electionTicks;
  private final long pauseNanos;
  private final Inbox inbox;
  private final ProtocolCore core;
  private final EffectDispatcher dispatcher;
  private final TransferRequests transfers;
  private final StatusView statusView;
  private final EpochTracker epochs;
  private final LeaderTerms terms;
  private final NameAgreement names;
  private final Admissions admissions;
  private final RestoreRule restores;
  private final ValueComparison values;
  private final boolean hasData;

  /** The tick of the latest step, whether it was taken or skipped. */
  private final AtomicLong lastTurn = new AtomicLong(-1);

  /**
   * Runs in the first step of each tick, and when the leader changes. The JIT compiler would inline
   * direct calls into the step, which would delay the step's compilation by seconds.
   */
  private final List<Runnable> tickWork = new ArrayList<>();

  private final List<Runnable> stepWork = new ArrayList<>();
  private long workedTick = -1;
  private long tick;
  private long loopPauses = LoopWatch.UNKNOWN;
  private boolean isRestarting;
  private volatile long steppedTick;
  private volatile boolean isFounding;

  Stepper(
      HostResources host,
      PaxosConfig config,
      Inbox inbox,
      ProtocolCore core,
      EffectHandler effects,
      TransferRequests transfers,
      StatusView statusView,
      EpochTracker epochs,
      LeaderTerms terms,
      WakeUps<?> wakeUps,
      NameAgreement names,
      Admissions admissions,
      RestoreRule restores,
      ValueComparison values,
      LongSupplier appliedThrough) {
    this.self = host.identity().node();
    this.ticks = host.ticks();
    this.scheduler = host.scheduler();
    this.observer = host.observer();
    this.electionTicks = ticks.of(config.electionTimeout());
    this.pauseNanos = config.tick().toNanos() * (electionTicks - 1); // can span electionTicks ticks
    this.inbox = inbox;
    this.core = core;
    this.dispatcher = new EffectDispatcher(self, core, host.found().state(), effects);
    this.transfers = transfers;
    this.statusView = statusView;
    this.epochs = epochs;
    this.terms = terms;
    this.names = names;
    this.admissions = admissions;
    this.restores = restores;
    this.values = values;
    this.isFounding = core.isFounding();
    this.hasData = !core.isNew();
    this.isRestarting = host.identity().boot() > 1 && !core.promised().equals(Ballot.NONE);
    int operationTicks = ticks.of(config.operationTimeout());
    everyTick(
        () -> statusView.updateProgress(core, tick, electionTicks, operationTicks, appliedThrough));
    everyTick(() -> wakeUps.afterStep(core, tick));
  }

  /**
   * Takes a step with the current tick, followed by the events of the inbox. The clock is read
   * after the inbox is drained. If the clock were read first, a pause of this thread could make the
   * protocol process new events with an outdated time, which is unsafe for leases (rule R6).
   */
  public void step() {
    admissions.admit();
    List<Event> events = new ArrayList<>();
    events.add(NO_TIME);
    if (isRestarting) {
      isRestarting = false;
      events.add(new Event.Restarted());
    }
    inbox.drainTo(self, events);
    Event.Tick now = ticks.event();
    tick = now.tick();
    lastTurn.lazySet(tick);
    events.set(0, scheduler.isShared() ? onSharedLoop(now) : now);
    restores.beforeStep(events, tick);
    run(events);
    if (steppedTick != tick) {
      steppedTick = tick;
    }
  }

  /** Returns the event for a tick that may be late only because other groups came first. */
  private Event onSharedLoop(Event.Tick now) {
    long before = loopPauses;
    loopPauses = LoopWatch.current().onStep(ticks.nanos(), pauseNanos);
    if (loopPauses != before || tick - steppedTick <= 1) {
      return now;
    }
    admissions.onCrowded();
    return new Event.BusyTick(now);
  }

  /** Takes the final step, which fails the proposals and reads that have not finished. */
  public void lastStep() {
    run(List.of(new Event.Closing(), new Event.LogClosing()));
  }

  /** Leaves the events in the inbox, but records that the protocol thread is not blocked. */
  public void skip() {
    lastTurn.lazySet(ticks.now());
    loopPauses = LoopWatch.UNKNOWN; // a stalled log is a pause of this group
    admissions.admitLocalReads();
    scheduler.applyReady(); // the last step may have left decrees for this one
  }

  private Effects stepCore(List<Event> events) {
    try {
      return core.step(events);
    } catch (SafetyViolation e) {
      throw values
          .hintOnDifferenceFrom(core.agreed())
          .map(it -> new SafetyViolation(it + ", and " + e.getMessage()))
          .orElse(e);
    }
  }

  private void run(List<Event> events) {
    Effects effects = stepCore(events);
    dispatcher.dispatch(effects, tick);
    observer.onStep(core, events, effects);
    transfers.afterStep(effects, tick);
    if (isFounding && !core.isFounding()) {
      isFounding = false;
      epochs.follow(core); // first, so that whoever sees a leader also sees the upgrade
      if (hasData) {
        LOG.info("the cluster has been upgraded versions={}", core.configuration().versions());
      }
    }
    boolean hasNewLeader = statusView.update(core);
    epochs.afterStep(core, effects, tick);
    terms.afterStep(core, effects);
    names.afterStep(core, tick);
    if (tick != workedTick || hasNewLeader) {
      workedTick = tick;
      tickWork.forEach(Runnable::run);
    }
    for (int i = 0; i < stepWork.size(); i++) {
      stepWork.get(i).run();
    }
  }

  /** Adds work that follows each step. Called before the first one. */
  void everyStep(Runnable work) {
    stepWork.add(work);
  }

  /** Adds work for the end of the first step of each tick. Called before the first step. */
  public void everyTick(Runnable work) {
    tickWork.add(work);
  }

  /** Returns whether followers have not been told the commit index, to save a message. */
  public boolean isAnnouncementHeld() {
    return dispatcher.isAnnouncementHeld();
  }

  /** Tells the followers the commit index, because no proposal has come to carry it. */
  public void announce() {
    dispatcher.announce();
  }

  public boolean hasEvents() {
    return !inbox.isEmpty() || admissions.isDue();
  }

  /** Returns the tick of the latest step. */
  public long tick() {
    return tick;
  }

  /**
   * Returns false if the protocol has been paused for so long that another node may have been
   * elected, which cannot happen to an accept quorum of one. Called by any thread.
   */
  public boolean isRunning() {
    return ticks.now() - steppedTick < electionTicks
        || epochs.configuration().membership().isAcceptQuorum(Set.of(self));
  }

  /**
   * Returns whether the cluster has yet to reach a level that is served (rule M12). Called by any
   * thread.
   */
  boolean isFounding() {
    return isFounding;
  }

  ProtocolCore core() {
    return core;
  }

  /** Returns the configuration of the protocol core. */
  public ClusterConfiguration configuration() {
    return core.configuration();
  }

  /**
   * Returns the number of ticks since a step was last taken or skipped; at most 1 unless the
   * protocol thread is blocked. Called by any thread.
   */
  public long ticksSinceStep() {
    return Math.max(0, ticks.now() - lastTurn.get());
  }
}

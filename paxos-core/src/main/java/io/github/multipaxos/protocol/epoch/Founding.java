package io.github.multipaxos.protocol.epoch;

import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Versions;
import io.github.multipaxos.protocol.slots.RecoveredState;
import io.github.multipaxos.protocol.step.AwaitsUpgrade;
import io.github.multipaxos.protocol.step.Effects;
import io.github.multipaxos.protocol.step.Outbox;
import io.github.multipaxos.protocol.step.ProtocolConfig;
import io.github.multipaxos.protocol.step.UpgradeTerms;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The phase in which a node votes but serves no caller, because its cluster has yet to reach the
 * lowest level that is served (rule M12). A new cluster begins in it, and so does one with the data
 * of an earlier release. Decides when the leader proposes the stop sign that ends it, and with
 * which versions: a new cluster takes all that its founders support.
 *
 * <p>A member in development has this phase at every start with newer versions (rule RL12).
 */
public final class Founding {
  /** How long a leader waits at least for a founder that it does not know, in election timeouts. */
  private static final int WAIT_TIMEOUTS = 2;

  private final NodeId self;
  private final UpgradeTerms terms;
  private final int electionTicks;
  private final long answerTicks; // until a founder that has just started answers a heartbeat
  private final Outbox outbox;
  private final CurrentEpoch epoch;
  private final Map<NodeId, Versions> greetings = new TreeMap<>(); // of open connections
  private final Map<NodeId, Report> reports = new TreeMap<>();
  private OptionalInt limit = OptionalInt.of(Integer.MAX_VALUE);
  private boolean isNew;
  private long unusedThrough; // the last slot of the chosen prefix, which has no command
  private long waitedTicks;
  private long countedTick;
  private Ballot followed = Ballot.NONE;
  private long followedTick;

  private record Report(Versions supported, long tick) {}

  public Founding(
      ProtocolConfig config, Outbox outbox, CurrentEpoch epoch, RecoveredState recovered) {
    this.self = config.self();
    this.terms = config.upgrades();
    this.electionTicks = config.timing().electionTicks();
    this.answerTicks = terms.redialTicks() + 2L * config.timing().heartbeatTicks();
    this.outbox = outbox;
    this.epoch = epoch;
    this.isNew = !recovered.isUsed();
    this.unusedThrough = recovered.chosenThrough();
  }

  /** Returns whether the cluster must be upgraded before this node serves. */
  public boolean isUnderWay() {
    Versions used = epoch.configuration().versions();
    return !used.supports(terms.isAlwaysImmediate() ? terms.supported() : terms.lowestServed(used));
  }

  /** Returns whether the cluster is in its first epoch, and has no command. */
  public boolean isNew() {
    return isNew && epoch.configuration().epoch() == 0;
  }

  /** Records the leader after a step of this phase. */
  public void onLeader(Ballot leader, long tick) {
    if (!leader.equals(followed)) {
      followed = leader;
      followedTick = tick;
    }
  }

  /**
   * Returns whether another node has led for so long that it evidently serves below the lowest
   * level, as an earlier release does.
   */
  public boolean isHeldBack(long tick) {
    return isUnderWay()
        && !followed.equals(Ballot.NONE)
        && !followed.node().equals(self)
        && tick - followedTick > patienceTicks() + electionTicks;
  }

  /** Records what a peer has said that it supports when its connection was opened. */
  public void onGreeted(NodeId peer, Versions supported) {
    greetings.put(peer, supported);
  }

  /** Records the highest level that the host allows; empty while the host does not know it. */
  public void onLimit(OptionalInt level) {
    limit = level;
  }

  /** Forgets what a peer supports: it may come back with an older release. */
  public void onDisconnected(NodeId peer) {
    greetings.remove(peer);
    reports.remove(peer);
  }

  /**
   * Records a member's answer to a heartbeat (rule M11). It stands in for the greeting of a member
   * whose messages are relayed, or whose transport does not pass greetings on.
   */
  public void onReport(NodeId peer, Versions supported, long tick) {
    reports.put(peer, new Report(supported, tick));
  }

  /** Notes whether a command may be among the slots that a step has added to the prefix. */
  public void onChosen(List<Effects.ChosenDecree> chosen, long chosenThrough) {
    // Slots that are not delivered, such as those of a snapshot, may have commands too.
    isNew &=
        unusedThrough + chosen.size() == chosenThrough
            && chosen.stream().noneMatch(it -> it.decree() instanceof Decree.CommandBatch);
    unusedThrough = chosenThrough;
  }

  /**
   * Called after a step in which this node leads, and has no open slot. Only such ticks count as
   * waiting, so a slow election, a slow disk or a pause does not cost a new cluster its versions.
   *
   * @return the configuration that this node must propose now
   */
  public Optional<ClusterConfiguration> onIdle(long tick) {
    ClusterConfiguration now = epoch.configuration();
    Versions lowest = terms.lowestServed(now.versions());
    if (terms.isAlwaysImmediate()) {
      return Optional.of(now.upgraded(terms.supported()));
    } else if (!isNew() || !terms.isImmediateWhenNew()) {
      return Optional.of(now.upgraded(lowest));
    }
    if (tick != countedTick) {
      countedTick = tick;
      waitedTicks++;
    }
    Versions common = Versions.supported(terms.supported().level(), foundingCommands());
    SortedSet<NodeId> unknown = new TreeSet<>();
    for (NodeId founder : now.members().keySet()) {
      Optional<Versions> supported = supportedBy(founder, tick);
      if (supported.isPresent()) {
        common = common.common(supported.get());
      } else {
        unknown.add(founder);
      }
    }
    common = terms.lowestServed(common);
    if (unknown.isEmpty() || common.equals(lowest)) {
      return Optional.of(now.upgraded(common));
    } else if (waitedTicks > patienceTicks()) {
      outbox.notice(new AwaitsUpgrade(unknown));
      return Optional.of(now.upgraded(lowest));
    }
    return Optional.empty();
  }

  /** A newer command version waits for the delay, so that the application can be rolled back. */
  private int foundingCommands() {
    return Math.max(1, terms.foundingCommands());
  }

  private Optional<Versions> supportedBy(NodeId founder, long tick) {
    if (founder.equals(self)) {
      return limit.isEmpty()
          ? Optional.empty()
          : Optional.of(
              terms
                  .supported()
                  .common(Versions.supported(limit.getAsInt(), Versions.ANY_COMMANDS)));
    }
    return Optional.ofNullable(greetings.get(founder))
        .or(
            () ->
                Optional.ofNullable(reports.get(founder))
                    .filter(report -> tick - report.tick() < electionTicks)
                    .map(Report::supported));
  }

  private long patienceTicks() {
    return Math.max((long) WAIT_TIMEOUTS * electionTicks, answerTicks);
  }
}

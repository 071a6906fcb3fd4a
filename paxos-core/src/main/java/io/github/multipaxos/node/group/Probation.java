package io.github.multipaxos.node.group;

import io.github.multipaxos.NodeWarning;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Versions;
import io.github.multipaxos.node.apply.Applier;
import io.github.multipaxos.node.apply.HeldAnswers;
import io.github.multipaxos.node.base.NodeSettings;
import io.github.multipaxos.node.base.ReleaseId;
import io.github.multipaxos.node.guard.Dispute;
import io.github.multipaxos.node.observe.StatusView;
import io.github.multipaxos.node.peers.DelayMeter;
import io.github.multipaxos.node.peers.Lag;
import io.github.multipaxos.node.peers.Progress;
import io.github.multipaxos.protocol.ProtocolCore;
import io.github.multipaxos.spi.LocalFacts;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Lets a member with a new release show only states that it has compared with those of other
 * replicas, until a majority of them runs that release (rule L21). Called by the protocol thread,
 * unless a method says otherwise.
 */
final class Probation {
  private static final String FACT = "release";

  /** Members that are built separately may never have the same classes. */
  private static final Duration LONGEST = Duration.ofHours(1);

  /** For so long, the first answer waits for replicas that have started and are catching up. */
  private static final Duration WAIT_FOR_STARTS = Duration.ofSeconds(30);

  /** A member that says none of these would reach the slot to compare too late. */
  private static final Set<Lag> IN_STEP = EnumSet.of(Lag.NONE, Lag.SILENT, Lag.NO_LEADER);

  private final HostResources host;
  private final ProtocolCore core;
  private final StatusView statusView;
  private final NameAgreement names;
  private final Applier<?, ?> applier;
  private final HeldAnswers answers;
  private final Dispute dispute;
  private final HashRequests requests;
  private final @Nullable LocalFacts facts;
  private final int release;
  private final int electionTicks;

  private volatile boolean isOver;
  private long comparedSlot = HeldAnswers.NONE;
  private long caughtUpSlot = Long.MAX_VALUE;
  private long countedSlot = Long.MAX_VALUE;
  private long lastTick = Long.MAX_VALUE;
  private long steppedTick;
  private long patienceTicks;
  private Ballot leader = Ballot.NONE;
  private long ableTick = -1;
  private long agreedSlot;
  private long agreedTick;
  private boolean isDoubted;
  private volatile boolean isUnchecked;

  Probation(
      NodeSettings<?, ?> settings,
      HostResources host,
      Duties.Consensus consensus,
      Duties.Storage<?, ?> storage,
      HashRequests requests) {
    this.host = host;
    this.core = consensus.core();
    this.statusView = consensus.statusView();
    this.names = consensus.names();
    this.applier = storage.applier();
    this.answers = applier.heldAnswers();
    this.dispute = storage.state().guards().dispute();
    this.requests = requests;
    boolean isStandIn = settings.levels().newest() < Versions.NEWEST_LEVEL;
    this.facts = settings.isWitness() || isStandIn ? null : host.log().facts().orElse(null);
    this.release = ReleaseId.of(settings);
    this.electionTicks = host.ticks().of(settings.config().electionTimeout());
    this.patienceTicks = host.ticks().of(WAIT_FOR_STARTS);

    if (facts == null || facts.get(FACT).filter(it -> Arrays.equals(it, fact())).isPresent()) {
      isOver = true;
    } else if (core.isNew() && core.membership().voters().contains(settings.self())) {
      end(); // A founder has no past that its release could change.
    } else {
      facts.put(FACT, new byte[0]); // A rollback may find a snapshot of this release.
      isUnchecked = true;
      answers.allow(HeldAnswers.NONE, HeldAnswers.NONE);
    }
  }

  private byte[] fact() {
    return ByteBuffer.allocate(Integer.BYTES).putInt(release).array();
  }

  /** Returns the {@link ReleaseId} of this node. */
  int release() {
    return release;
  }

  void afterStep(long tick) {
    if (isOver) {
      return;
    }

    // Releases hash their states alike only once the log has the names of both (rule RL4).
    if (caughtUpSlot == Long.MAX_VALUE && statusView.hasCaughtUp() && names.isSettled()) {
      caughtUpSlot = Math.max(1, applier.appliedThrough());
    }
    if (core.comparedSlot() >= countedSlot) {
      comparedSlot = Math.max(comparedSlot, core.comparedSlot());
    }
    boolean isCompared = comparedSlot != HeldAnswers.NONE;
    if (isCompared && lastTick == Long.MAX_VALUE) {
      lastTick = tick + host.ticks().of(LONGEST);
    }

    boolean hasCaughtUp = caughtUpSlot < Long.MAX_VALUE;
    if ((hasCaughtUp && isMajority(this::isSelf))
        || (isCompared && (tick >= lastTick || isMajority(this::hasThisRelease)))) {
      end();
      return;
    }

    boolean isAlone = isAlone(tick);
    watchForTie(tick);
    // A dispute rejects the answers.
    boolean passes =
        dispute.isOpen() || (isAlone && hasCaughtUp && isServed() && !awaitsStarts(tick));
    steppedTick = tick;
    if (dispute.isOpen()) {
      answers.forgetPassed();
    }
    boolean isReplayed = !applier.isRestoring() && applier.appliedThrough() >= core.chosenThrough();
    answers.allow(
        passes ? HeldAnswers.ALL : comparedSlot,
        passes || (isAlone && isReplayed && !isDoubted) ? HeldAnswers.ALL : comparedSlot);
    isUnchecked = !isCompared && !passes;

    if (!hasCaughtUp || passes || isAlone) {
      return;
    } else if (countedSlot == Long.MAX_VALUE && requests.hasSampleAfter(core, caughtUpSlot, tick)) {
      countedSlot = applier.appliedThrough();
    }
    if (countedSlot < Long.MAX_VALUE) {
      requests.proceed(core, Math.max(answers.awaitedSlot(), countedSlot), comparedSlot, tick);
    }
  }

  /**
   * Notes if replicas that can compare do not agree. Only their leader sees a tie, and it stops
   * after two election timeouts, which this member could not tell from a partition.
   */
  private void watchForTie(long tick) {
    if (core.comparedSlot() > agreedSlot) {
      agreedSlot = core.comparedSlot();
      agreedTick = tick;
      isDoubted = false;
    } else if (core.hashedSlot() <= agreedSlot || ableTick < tick || leader.equals(Ballot.NONE)) {
      agreedTick = tick;
    }
    isDoubted |= 2 * (tick - agreedTick) >= 3L * electionTicks;
  }

  /**
   * Returns whether too few replicas could compare their states now. A follower that has just met
   * its leader has yet to hear of the others.
   */
  private boolean isAlone(long tick) {
    boolean isAble = isMajority(this::canCompare);
    if (isAble || ableTick < 0 || !core.servingLeader().equals(leader)) {
      leader = core.servingLeader();
      ableTick = tick;
    }
    return !isAble && (isSelf(leader.node()) || tick - ableTick >= electionTicks);
  }

  /**
   * Returns whether the first answer should wait a little longer for a comparison. The others may
   * have refused this release and stopped, or now vote with the previous one while they replay
   * their logs. A member that has served must not stop for a later start.
   */
  private boolean awaitsStarts(long tick) {
    if (comparedSlot != HeldAnswers.NONE
        || answers.hasPassed()
        || !isMajority(it -> canCompare(it) || isStarting(it))) {
      return false;
    }
    patienceTicks -= tick - steppedTick; // The time without a leader or a quorum does not count.
    return patienceTicks > 0;
  }

  /**
   * Returns whether this member knows a leader and reaches a quorum. A leader that was cut off must
   * keep what it holds, because the others may have stopped or gone on with another state.
   */
  private boolean isServed() {
    Set<NodeId> voters = new TreeSet<>(core.membership().voters());
    voters.removeIf(it -> !isSelf(it) && !host.links().relays().reaches(it));
    return !leader.equals(Ballot.NONE) && core.membership().isAcceptQuorum(voters);
  }

  private boolean canCompare(NodeId member) {
    return isSelf(member)
        || (host.links().relays().reaches(member) && IN_STEP.contains(heard().lagOf(member)));
  }

  private boolean isStarting(NodeId member) {
    Progress.Report report = heard().progress().get(member);
    return report != null
        && !report.progress().hasCaughtUp()
        && host.links().relays().reaches(member);
  }

  private boolean isMajority(Predicate<NodeId> which) {
    Set<NodeId> replicas = new TreeSet<>(core.membership().leaders());
    replicas.removeIf(which.negate());
    return core.membership().isMajorityOfStates(replicas);
  }

  private boolean isSelf(NodeId member) {
    return member.equals(host.identity().node());
  }

  private boolean hasThisRelease(NodeId member) {
    Progress.Report report = heard().progress().get(member);
    return isSelf(member)
        || (report != null
            && report.progress().release() == release
            && host.links().relays().reaches(member));
  }

  private DelayMeter.Reading heard() {
    return host.links().relays().delays().reading();
  }

  private void end() {
    isOver = true;
    isUnchecked = false;
    answers.allow(HeldAnswers.ALL, HeldAnswers.ALL);
    if (facts != null) {
      facts.put(FACT, fact());
    }
  }

  /**
   * Returns whether the state of this node may be that of a wrong release. Called by any thread.
   */
  boolean isRunning() {
    return !isOver;
  }

  /** Returns whether this node has yet to show any state. */
  boolean isUnchecked() {
    return isUnchecked;
  }

  /** Returns why this node is not ready before its first comparison. Called by any thread. */
  Optional<NodeWarning> warning() {
    return isUnchecked
        ? Optional.of(
            NodeWarning.of(
                NodeWarning.NOT_JOINED,
                "this node has a new release or a new data directory, and answers once its state"
                    + " has been compared with those of the other replicas; if that lasts, see"
                    + " the log of the leader"))
        : Optional.empty();
  }
}

package io.github.multipaxos.node.identity;

import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.message.Message;
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.Identity;
import io.github.multipaxos.model.KnownPeer;
import io.github.multipaxos.model.LogPosition;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.node.base.FailStop;
import io.github.multipaxos.node.base.NodeSettings;
import io.github.multipaxos.node.base.StartRefusedException;
import io.github.multipaxos.node.base.Stop;
import io.github.multipaxos.node.base.Ticks;
import io.github.multipaxos.protocol.slots.RecoveredState;
import io.github.multipaxos.protocol.step.Event;
import io.github.multipaxos.spi.PeerMemory;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;

/**
 * Keeps first members that have lost their directories from founding a second cluster, although
 * they confirm each other (N4). A first member with an empty log does not vote until it has a
 * {@link FoundingPermit}, or a peer shows that the founding has begun (rule N16).
 *
 * <p>Not every cluster needs a permit, and one can be given by mistake. Such a member therefore
 * also listens before it votes, and stops if a caller knows another directory of it (rule N13). It
 * knows no address of the members that joined later, so it has to wait for their calls.
 *
 * <p>The directory remembers such a call as a note under the node's own id in its {@link
 * PeerMemory}, so that a restart does not found the cluster after all. {@link PeerMemory#reject}
 * would be too strong: the caller may be a stranger (N7), and an operator must be able to go on.
 *
 * <p>In a fleet no call stops a node, because the hosts find a second cluster by asking (rule F10).
 * A node that has not begun to vote only goes on listening while such calls continue.
 */
public final class FoundingGuard {

  private static final Logger LOG = AsyncLogger.of("io.github.multipaxos.node");
  private static final String LACKS_OTHERS =
      "all its members must be connected. If one has lost its directory and the cluster has never"
          + " run, move the directories of all first members aside, and start them again";

  private final Identity self;
  private final boolean mayFound;
  private final boolean isInFleet;
  private final Duration redialTime;
  private final Optional<FoundingPermit> permit;
  private final boolean needsPermit;
  private final BooleanSupplier areAllHere;
  private final SortedSet<NodeId> firstMembers;
  private final PeerMemory notes;
  private final Supplier<LogPosition> position;
  private final FailStop failStop;
  private final Consumer<Event> inbox;
  private volatile ClusterConfiguration configuration = ClusterConfiguration.UNKNOWN;
  private volatile long ticksToListen;
  private volatile long redialTicks;
  private volatile NodeId objector = NodeId.NOBODY;
  private volatile boolean awaitsPermit;
  private volatile Optional<String> obstacle = Optional.empty();
  private boolean isAdmissionDue; // this and the next are guarded by this
  private boolean isHeld;
  private long lastTick;

  /**
   * Creates the guard of a node whose log is open.
   *
   * @param awaitsHost whether a first member with an empty log votes only after {@link #release}
   * @param permit empty if the log offers no way to give one
   * @param areAllConnected whether the node is connected to all other members
   */
  public FoundingGuard(
      NodeSettings<?, ?> settings,
      boolean awaitsHost,
      boolean isInFleet,
      Optional<FoundingPermit> permit,
      BooleanSupplier areAllConnected,
      Identity self,
      Supplier<LogPosition> position,
      FailStop failStop,
      Consumer<Event> inbox) {
    this.self = self;
    this.mayFound = !settings.isExisting();
    this.redialTime = settings.transport().redialTime();
    this.firstMembers = settings.log().firstEpoch().voters();
    this.notes = settings.log().peers();
    this.position = position;
    this.failStop = failStop;
    this.inbox = inbox;
    this.isInFleet = isInFleet;
    this.permit = permit;
    this.areAllHere = awaitsHost ? () -> true : areAllConnected; // a host has asked them all (F3)
    this.needsPermit =
        permit.isPresent()
            && !settings.isDevelopment()
            && !settings.members().all().stream().allMatch(FoundingPermit::isLoopback);
    this.isHeld = awaitsHost && firstMembers.size() > 1;
  }

  /**
   * Withholds the right to vote if the node must wait first. Called once, before the protocol core
   * is created from {@code recovered}.
   *
   * @throws IOException if a caller has stopped this directory before
   */
  public synchronized void begin(RecoveredState recovered, Ticks ticks) throws IOException {
    configuration = recovered.configuration().orElse(ClusterConfiguration.UNKNOWN);
    boolean wasStopped = !isInFleet && isAsFounded() && notes.of(self.node()).isPresent();
    if (wasStopped && mayFound) {
      throw new StartRefusedException(failStop.stopHost(whyStoppedBefore()));
    }
    // The tool that restored a directory has had its first boot.
    boolean isFirstStart = isUnused() || (isAsRestored() && self.boot() <= 2);
    if ((wasStopped || isFirstStart) && redialTime.compareTo(Duration.ZERO) > 0) {
      redialTicks = ticks.of(redialTime);
      ticksToListen = redialTicks;
      LOG.debug(
          "listens for members of an existing cluster before it votes millis={}",
          redialTime.toMillis());
    }
    isHeld &= isUnused();
    awaitsPermit = needsPermit && isUnused();
    if (awaitsPermit) {
      noteObstacle();
      obstacle.ifPresent(it -> LOG.warn("{}", it));
    } else {
      permit.ifPresent(FoundingPermit::take); // A needless file must not outlast the data.
    }
    if (waits()) {
      isAdmissionDue = recovered.isAdmitted();
      recovered.awaitAdmission();
    }
  }

  /** Ends the wait for the host, which has seen that all first members can vote (rule F3). */
  public synchronized void release() {
    if (isHeld) {
      isHeld = false;
      admitIfDue();
    }
  }

  /**
   * Waits for {@link #release} again, if the node has never voted for lack of a permit (rule F3).
   * Returns false if it may have voted.
   */
  public synchronized boolean holdAgain() {
    isHeld |= awaitsPermit;
    return awaitsPermit;
  }

  private boolean waits() {
    return isHeld || awaitsPermit || isListening();
  }

  private void admitIfDue() {
    if (isAdmissionDue) {
      put(new Event.Admitted());
    }
  }

  /**
   * Ends the wait for a permit if the message is one of a candidate or a leader, which has either
   * data or a permit. Called by any thread, before the protocol gets the message.
   */
  public void onMessage(Message message) {
    if (awaitsPermit
        && (message instanceof Message.PreVoteRequest
            || message instanceof Message.Prepare
            || message instanceof Message.Heartbeat)) {
      stopAwaitingPermit();
    }
  }

  /** Deletes a file that was created by mistake, which a later start would obey. Any thread. */
  public void onRejected() {
    permit.ifPresent(FoundingPermit::take);
  }

  /**
   * The file stays until the node needs nothing else, so that it survives an earlier restart. A
   * member that has confirmed this directory and is now missing may be back on its real volume.
   */
  private synchronized void checkPermit() {
    boolean isDue = isAdmissionDue && !isHeld && !isListening() && areAllHere.getAsBoolean();
    if (!isUnused() || (isDue && permit.orElseThrow().take())) {
      stopAwaitingPermit();
    } else if (awaitsPermit) {
      noteObstacle();
    }
  }

  private synchronized void stopAwaitingPermit() {
    if (awaitsPermit) {
      awaitsPermit = false;
      obstacle = Optional.empty();
      permit.ifPresent(FoundingPermit::take);
      admitIfDue();
    }
  }

  private void noteObstacle() {
    boolean lacksOthers = isAdmissionDue && !areAllHere.getAsBoolean();
    obstacle =
        permit
            .flatMap(FoundingPermit::whyMissing)
            .or(() -> lacksOthers ? Optional.of(LACKS_OTHERS) : Optional.empty())
            .map(it -> "waits to found the cluster: " + it);
  }

  /** Returns what the operator must do before a cluster is founded. Called by any thread. */
  public Optional<String> obstacle() {
    return failStop.hasFailed() ? Optional.empty() : obstacle;
  }

  /** Returns whether the settings alone would let the node found a cluster on an empty log. */
  public boolean foundsUnasked() {
    return mayFound && !needsPermit;
  }

  private Stop whyStoppedBefore() {
    return new Stop(
        Stop.Kind.SECOND_CLUSTER,
        "the cluster knows another data directory of node "
            + self.node()
            + ", as a peer said after an earlier start"
            + explanation(notes.of(self.node()).orElseThrow().incarnation()));
  }

  /** Returns whether this is a first member whose log contains no promise and no decree. */
  private boolean isUnused() {
    return !firstMembers.isEmpty() && position.get().equals(LogPosition.NONE);
  }

  /**
   * Returns whether the members are those that a restore or a recovery has written: that
   * configuration names its member's directory without a request. Repeating the command under the
   * same name founds a second cluster, whatever the options of the node are.
   */
  private boolean isAsRestored() {
    ClusterConfiguration now = configuration;
    return !firstMembers.isEmpty()
        && now.lastRequest().equals(ClusterConfiguration.NO_REQUEST)
        && NamedDirectories.namedIn(now, self.node()) != 0;
  }

  /** Returns whether the cluster has gained no member since it was founded or restored. */
  private boolean isAsFounded() {
    ClusterConfiguration now = configuration;
    if (now.epoch() == 0) { // also while a lost snapshot hides a later configuration
      return !firstMembers.isEmpty() && position.get().ballot().epoch() == 0;
    }
    return !firstMembers.isEmpty()
        && firstMembers.containsAll(now.membership().voters())
        && (now.lastId() == Collections.max(firstMembers).value() || now.isChanging());
  }

  /** Passes an event to the protocol, but delays the right to vote while the node waits. */
  public synchronized void put(Event event) {
    if (event instanceof Event.Admitted && waits()) {
      isAdmissionDue = true;
    } else {
      inbox.accept(event);
    }
  }

  /**
   * Counts the ticks in which the node ran: a process that was paused has not listened. Called by
   * the protocol thread.
   */
  public void afterStep(ClusterConfiguration now, long tick) {
    configuration = now;
    if ((isListening() || awaitsPermit) && tick > lastTick && !failStop.hasFailed()) {
      lastTick = tick;
      if (isListening()) {
        countTick();
      }
      if (awaitsPermit) {
        checkPermit();
      }
    }
  }

  private synchronized void countTick() {
    long left = ticksToListen - 1;
    if (left == 0 && isAdmissionDue && !isHeld && !awaitsPermit) {
      inbox.accept(new Event.Admitted());
    }
    ticksToListen = left;
  }

  /**
   * Returns whether the start of the node should go on waiting, so that the time in which it
   * listens does not count against the timeouts of the first operations. It hardly waits if other
   * first members are missing: the caller may be about to start them. The wait is limited, because
   * a node whose log is stalled counts no ticks.
   */
  public boolean delaysStart(long waitedNanos) {
    long redial = redialTime.toNanos();
    return (listensAlone() || onlyListens() || (isListening() && waitedNanos < redial / 5))
        && !failStop.hasFailed()
        && obstacle.isEmpty()
        && waitedNanos < 4 * redial;
  }

  /** Returns whether the node listens, and has been confirmed by all other first members. */
  private synchronized boolean onlyListens() {
    return isListening() && isAdmissionDue;
  }

  /** Returns whether the node does not vote yet, because it listens. Called by any thread. */
  public boolean isListening() {
    return ticksToListen > 0;
  }

  /**
   * Returns whether the node is the only first member, and listens or has yet to write the first
   * promise that follows.
   */
  public boolean listensAlone() {
    return firstMembers.size() == 1 && (isListening() || (isUnused() && !redialTime.isZero()));
  }

  /**
   * Stops the node if the caller may belong to the cluster whose member it was. The arguments are
   * those of {@link LocalNode#mistaken}. Called by any thread.
   */
  public void onMistaken(
      NodeId caller, long expected, SortedSet<NodeId> itsFirstMembers, VoterDirectories named) {
    if (failStop.hasFailed() || firstMembers.contains(caller)) {
      return; // another first member never confirms this directory, or is a stranger (N4, N7)
    }
    if (!isUnused() && !(cameLater(itsFirstMembers) && mayBeSecondCluster(named))) {
      return;
    } else if (isInFleet) {
      listenAgain(caller);
    } else {
      notes.put(new KnownPeer(self.node(), expected, 1, 0, LogPosition.NONE), () -> {});
      failStop.fail(
          new Stop(
              Stop.Kind.SECOND_CLUSTER,
              "node "
                  + caller
                  + " permanently rejects this node: it knows another data directory of node "
                  + self.node()
                  + explanation(expected)));
      failStop.stop().ifPresent(failStop::stopHost);
    }
  }

  /** Listens for long enough that the caller's next attempt arrives, even if that is late. */
  private synchronized void listenAgain(NodeId caller) {
    if (waits() && (isUnused() || isAsRestored())) {
      ticksToListen = 3 * redialTicks;
      objector = caller;
    }
  }

  /** Returns the caller that keeps a node of a fleet from voting. Called by any thread. */
  public Optional<NodeId> objector() {
    return Optional.of(objector).filter(it -> isListening() && !it.equals(NodeId.NOBODY));
  }

  /** A host that joined later is a first member of the groups that were added since (rule G3). */
  private boolean cameLater(SortedSet<NodeId> itsFirstMembers) {
    return itsFirstMembers.isEmpty()
        || (failStop.isBesideMain() && itsFirstMembers.containsAll(firstMembers));
  }

  /**
   * Returns whether this cluster, which has voted already, looks like one that emptied first
   * members have founded beside the caller's. Every other caller is a stranger (rule N7).
   */
  private boolean mayBeSecondCluster(VoterDirectories named) {
    Set<NodeId> voters = named.incarnations().keySet();
    long first = voters.stream().filter(it -> firstMembers.contains(it)).count();
    return isAsFounded()
        && (mayFound || isAsRestored() || notes.of(self.node()).isPresent())
        && 2 * first <= voters.size()
        && named.conflictWith(this::directoryOf).isPresent();
  }

  private long directoryOf(NodeId node) {
    return node.equals(self.node())
        ? self.incarnation()
        : notes.of(node).map(KnownPeer::incarnation).orElse(0L);
  }

  private String explanation(long expected) {
    return " (incarnation "
        + Long.toHexString(expected)
        + ", this one is "
        + Long.toHexString(self.incarnation())
        + "). This node began with an empty or a restored directory, and must not found a second cluster. Mount"
        + " its own directory and start it again; if that directory is lost,"
        + " leave the node stopped and replace it by a new member. "
        + (isUnused()
            ? "If you mean to found a cluster, stop that peer or correct its addresses, and empty"
                + " the directories of all first members"
            : "What this node has acknowledged is only in this directory. If the peer belongs to"
                + " another cluster with the same name, correct its addresses, and start this node"
                + " on this directory with the setting existing");
  }
}

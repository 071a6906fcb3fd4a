package io.github.multipaxos.host.inquiry;

import io.github.multipaxos.Consistency;
import io.github.multipaxos.host.disk.GroupNote;
import io.github.multipaxos.host.disk.GroupNote.Origin;
import io.github.multipaxos.host.disk.HostDirectory;
import io.github.multipaxos.host.disk.HostDirectory.Exchange;
import io.github.multipaxos.host.disk.Volumes;
import io.github.multipaxos.host.group.Founders;
import io.github.multipaxos.host.group.HostedGroup;
import io.github.multipaxos.host.group.Starts;
import io.github.multipaxos.host.inquiry.StartCheck.Findings;
import io.github.multipaxos.host.options.Fleet;
import io.github.multipaxos.host.options.HostOptions;
import io.github.multipaxos.host.report.Report.Entry;
import io.github.multipaxos.host.rules.Action;
import io.github.multipaxos.host.rules.Answers;
import io.github.multipaxos.host.rules.Grants;
import io.github.multipaxos.host.rules.GroupRules;
import io.github.multipaxos.host.rules.GroupState;
import io.github.multipaxos.host.rules.GroupState.Blank;
import io.github.multipaxos.host.rules.GroupState.Divided;
import io.github.multipaxos.host.rules.GroupState.Joining;
import io.github.multipaxos.host.rules.GroupState.Member;
import io.github.multipaxos.host.rules.GroupState.Outside;
import io.github.multipaxos.host.rules.GroupState.Retiring;
import io.github.multipaxos.host.rules.Situation;
import io.github.multipaxos.log.tool.StoredReplica;
import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.model.Identity;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.node.base.NodeStatus;
import io.github.multipaxos.node.handle.NodeHandle;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.slf4j.Logger;

/**
 * Keeps the {@link GroupState} of one started group. It gathers the facts for the {@link
 * GroupRules}, and carries out their actions. Used by the thread of the {@link Inquiries}.
 */
final class GroupKeeper {

  private static final Logger LOG = AsyncLogger.of("io.github.multipaxos.host");

  private static final int MAX_RETIREMENTS = 3;
  private static final SecureRandom TICKETS = new SecureRandom();

  private final HostedGroup hosted;
  private final String group;
  private final HostOptions options;
  private final HostDirectory directory;
  private final Starts starts;
  private final Founders founders;
  private final Executor thread;
  private final Runnable onNews;
  private final GroupLeader leader;

  /** The questions since the last round that a leader has sent, or that need an answer in turn. */
  private SortedMap<Integer, Entry> callers = new TreeMap<>();

  private CompletableFuture<?> read = CompletableFuture.completedFuture(null);
  private volatile GroupState state;
  private volatile boolean isQuiet;
  private boolean isLed; // whether the latest round has found a leader
  private volatile boolean isLeaderNews;

  /**
   * Creates the keeper of a node that has just started.
   *
   * @param onNews makes the next round begin soon
   */
  GroupKeeper(
      HostedGroup hosted,
      HostOptions options,
      HostDirectory directory,
      Starts starts,
      Founders founders,
      Executor thread,
      Runnable onNews) {
    this.hosted = hosted;
    this.group = hosted.group();
    this.options = options;
    this.directory = directory;
    this.starts = starts;
    this.founders = founders;
    this.thread = thread;
    this.onNews = onNews;
    this.leader = new GroupLeader(hosted, options);
    this.state = hosted.isDeferred() ? waiting() : opened();
  }

  private GroupState waiting() {
    String why = "it asks the other hosts";
    return directory.isElsewhere(group) || directory.noteOf(group).isPresent()
        ? new Outside(0, false, why)
        : new Blank(why);
  }

  private GroupState opened() {
    return GroupState.opened(
        starts.isAsked(group),
        HostedGroup.isEmpty(NodeHandle.of(hosted.node()).status()),
        directory.isElsewhere(group));
  }

  HostedGroup hosted() {
    return hosted;
  }

  GroupLeader leader() {
    return leader;
  }

  /** Called by any thread. */
  GroupState state() {
    return state;
  }

  /** Returns whether the members are such that a fleet leaves them alone. Called by any thread. */
  boolean isPaused() {
    return state instanceof Outside outside
        ? outside.isPaused()
        : options.fleet().isPresent() && !Grants.isPlain(hosted.slot().members());
  }

  /** Returns whether the group takes a share of the host's joining, which fetches snapshots. */
  boolean isFetching() {
    return (state.ticket() != 0
            || (state instanceof Joining
                && NodeHandle.of(hosted.node()).status().leader().isPresent()))
        && !isPaused();
  }

  /** Returns whether nothing can be due before {@link #wake}. Called by any thread. */
  boolean isQuiet() {
    return isQuiet;
  }

  /** Called by any thread. */
  void wake() {
    isQuiet = false;
    onNews.run();
  }

  /** Takes what another host has said about the group in a question. */
  void onQuestion(int host, Entry theirs) {
    if (theirs.led().isPresent() || theirs.ticket() != 0 || theirs.rival().isPresent()) {
      callers.put(host, theirs);
      isQuiet = false;
      if (!isLed && theirs.led().isPresent()) {
        isLeaderNews = true;
      }
    }
  }

  /**
   * Returns whether a leader has called that the latest round has missed, so that the reason in the
   * state is out of date. Called by any thread.
   */
  boolean isLeaderNews() {
    return isLeaderNews;
  }

  /**
   * The beginning of a round.
   *
   * @param hosts those to ask
   * @param callers the questions that the round takes into account
   */
  record Survey(Set<Integer> hosts, SortedMap<Integer, Entry> callers) {}

  /** Returns what the next round must do for this group; empty if it can leave it out. */
  Optional<Survey> survey(List<Integer> firstHosts, long now) {
    boolean isFleet = options.fleet().isPresent();
    isQuiet = !isFleet; // before the status is read, so that no call of wake() is lost
    SortedMap<Integer, Entry> heard = callers;
    callers = new TreeMap<>();
    NodeStatus status = NodeHandle.of(hosted.node()).status();
    if (status.failure().isPresent() && (state.isWaiting() || !isFleet)) {
      return Optional.empty(); // only a fleet restarts to be rid of a replica that has failed
    }
    leader.observe(status, now);
    Set<Integer> absent = leader.absentHosts(status, heard);
    Situation facts = situation(status, Optional.empty(), Findings.NONE, false);
    if (!(state instanceof Member)
        || !absent.isEmpty()
        || status.members().isChanging()
        || !GroupRules.unjoined(facts).isEmpty()) {
      isQuiet = false;
    }
    SortedSet<Integer> hosts =
        GroupRules.hostsToAsk(
            state,
            facts,
            firstHosts.isEmpty() && state instanceof Outside ? options.hosts() : firstHosts,
            heard);
    if (hosted.slot().ledMembers().isPresent()) {
      hosts.addAll(absent);
    }
    hosts.remove(options.id());
    return Optional.of(new Survey(hosts, heard));
  }

  private Situation situation(
      NodeStatus status, Optional<String> veto, Findings findings, boolean mayJoin) {
    boolean isEmpty = HostedGroup.isEmpty(status);
    Optional<String> refusal =
        directory.retirementsOf(group) < MAX_RETIREMENTS
            ? Optional.empty()
            : Optional.of(
                ("its last %d replicas were withdrawn before they could vote. Remove the cause,"
                        + " which the log of this host shows, and then delete %s")
                    .formatted(MAX_RETIREMENTS, directory.elsewhereFileOf(group)));
    return new Situation(
        new Situation.Limits(
            options.fleet().map(Fleet::size).orElse(0),
            isEmpty && starts.isAsked(group),
            mayJoin,
            veto,
            listed().keySet()),
        new Situation.Notes(
            state.isWaiting() && directory.noteOf(group).isPresent(),
            directory.isElsewhere(group),
            refusal,
            findings.damage(),
            directory.notesOf(group)),
        new Situation.Replica(
            isEmpty,
            status.awaited().isEmpty(),
            status.leader(),
            status.members(),
            status.chosenSlot() > 1
                ? OptionalLong.of(status.members().clusterId())
                : findings.cluster(),
            hosted.slot().objector(),
            hosted.slot().awaitsPermit()));
  }

  /**
   * Acts on a round of inquiries.
   *
   * @param veto why the group must not be founded now
   * @param findings what the start of the host has read in the log
   * @param mayJoin whether few enough other groups are joining
   * @return the opening of a replica, if one is due, which the caller must run before the next
   *     round
   */
  Optional<Runnable> conclude(
      Answers answers, Optional<String> veto, Findings findings, boolean mayJoin, long now)
      throws IOException {
    NodeStatus status = NodeHandle.of(hosted.node()).status();
    if (!HostedGroup.isEmpty(status)) {
      hosted.slot().settle();
    }
    // The directories that a replica has met decide whether it may be retired (rule F6). They are
    // read only now, because a leader rarely answers one that has none.
    boolean mayBeRemoved = options.fleet().isEmpty() || status.leader().isEmpty();
    Answers all =
        mayBeRemoved && !HostedGroup.isEmpty(status) && answers.led().isPresent()
            ? answers.withOwn(StoredReplica.in(options.directoryOf(group), true))
            : answers;
    isLed = answers.led().isPresent();
    isLeaderNews = !isLed && callers.values().stream().anyMatch(it -> it.led().isPresent());
    GroupRules.Decision decision =
        GroupRules.decide(state, situation(status, veto, findings, mayJoin), all, now);
    enter(act(decision.action(), decision.next(), status.identity()));
    if ((state instanceof Member || state instanceof Joining) && !isPaused()) {
      leader.lead(answers, host -> addressOf(host).orElseThrow(), now);
    }
    if (decision.action() instanceof Action.Found found) {
      return Optional.of(() -> found(found.founders()));
    } else if (decision.action() instanceof Action.Join join) {
      return Optional.of(
          () ->
              open(
                  starts.join(join.id(), HostOptions.isMain(group) ? Origin.FIRST : Origin.ADDED)));
    }
    return Optional.empty();
  }

  /** Changes the state, and tells the node what follows from it. */
  void enter(GroupState next) {
    GroupState last = state;
    state = next;
    founders.holdFor(group, next instanceof Divided && hosted.isRestored());
    if (next.allowsVoting()) {
      hosted.slot().allowVoting();
    }
    if (next instanceof Divided || last instanceof Divided) {
      Optional<String> why = GroupWarnings.divisionOf(this);
      hosted.slot().refuseClients(why);
      if (why.isEmpty()) {
        LOG.info("serves again, because no other history has a leader group={}", group);
      } else if (!(last instanceof Divided)) {
        LOG.error("{}", why.get());
      }
    }
    if (next.getClass() != last.getClass() || next.ticket() != last.ticket()) {
      wake();
    }
  }

  /** Carries out an action that opens no replica. Returns the state that follows. */
  private GroupState act(Action action, GroupState next, Identity replica) throws IOException {
    if (action instanceof Action.DrawTicket && next instanceof Outside outside) {
      return drawTicket(outside);
    } else if (action instanceof Action.StartOver over) {
      return startOver(over, replica)
          ? next
          : new Retiring(false, "it starts over, because " + over.why());
    } else if (action instanceof Action.HoldVote) {
      return hosted.slot().holdVote() ? next : state;
    } else if (action instanceof Action.EndJoining end) {
      endJoining(end.needsRead());
    } else if (action instanceof Action.Retire retire) {
      // The next start may find no leader to repeat the proof.
      directory.noteExchange(group, new Exchange(replica, true, retire.hasState(), retire.next()));
    } else if (action instanceof Action.Keep) {
      directory.clearExchange(group);
    }
    return next;
  }

  private GroupState drawTicket(Outside outside) {
    try {
      directory.syncElsewhere();
      Volumes.prepare(
          options.directoryOf(group),
          hosted.slot().storeDirectory(),
          options.logOf(group).segmentBytes());
      return new Outside(TICKETS.nextLong() | 1, outside.isPaused(), outside.why());
    } catch (IOException e) {
      return new Outside(
          0, outside.isPaused(), "it cannot hold a replica; check the disk and the volume: " + e);
    }
  }

  /** A read shows that a decree was chosen in the epoch in which the replica votes (rule M2). */
  private void endJoining(boolean needsRead) {
    if (!needsRead) {
      onJoined();
    } else if (read.isDone()) {
      read =
          hosted
              .node()
              .urgent()
              .read(Consistency.LINEARIZABLE, () -> true)
              .thenRunAsync(this::onJoined, thread);
    }
  }

  private void onJoined() {
    try {
      directory.clearElsewhere(group);
      LOG.info(
          "has joined group={} id={}",
          group,
          NodeHandle.of(hosted.node()).status().identity().node());
      wake();
    } catch (IOException e) {
      LOG.warn("cannot delete a note of group={} cause={}", group, e.toString());
    }
  }

  private void found(List<Integer> hosts) {
    try {
      open(starts.foundWith(group, hosts));
    } catch (IOException e) {
      enter(new Blank(String.valueOf(e.getMessage())));
    }
  }

  private void open(Starts.Start start) {
    try {
      LOG.info(
          "{} group={} id={}", start.joins() ? "joins" : "founds", group, start.note().replica());
      hosted.open(start);
      if (!HostedGroup.isWaiting(
          NodeHandle.of(hosted.node()).status())) { // else the node was closed meanwhile
        enter(opened());
      }
    } catch (IOException | RuntimeException e) {
      LOG.error("cannot start a replica group={}", group, e);
      hosted.slot().fail("its replica cannot start: " + e.getMessage() + "; restart the host");
    }
  }

  /** Returns false if the replica cannot close, so that the next start must discard its log. */
  private boolean startOver(Action.StartOver over, Identity replica) throws IOException {
    Origin origin = directory.noteOf(group).map(GroupNote::origin).orElse(Origin.ADDED);
    if (hosted.vacate(() -> thread.execute(() -> onVacated(over.next(), origin)))) {
      LOG.info("discards the empty log of group={} cause={}", group, over.why());
      return true;
    }
    directory.noteExchange(group, new Exchange(replica, false, false, over.next()));
    return false;
  }

  private void onVacated(Optional<NodeId> next, Origin origin) {
    try {
      boolean isDiscarded = starts.discardIfEmpty(group);
      enter(waiting());
      if (!isDiscarded) {
        open(hosted.start()); // it has promised or learnt something meanwhile
      } else if (next.isPresent()) {
        open(starts.join(next.get(), origin));
      }
    } catch (IOException e) {
      hosted.slot().fail("its empty log cannot be discarded: " + e + "; restart the host");
    }
  }

  Optional<String> addressOf(int host) {
    return founders
        .addressOf(host, group, hosted.slot().members())
        .or(() -> Optional.ofNullable(listed().get(host)));
  }

  private Map<Integer, String> listed() {
    return hosted.isRestored() ? starts.listedBeside(group) : Map.of();
  }
}

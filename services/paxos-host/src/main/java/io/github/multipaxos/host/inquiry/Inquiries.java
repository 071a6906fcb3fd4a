package io.github.multipaxos.host.inquiry;

import io.github.multipaxos.NodeEvent;
import io.github.multipaxos.host.disk.HostDirectory;
import io.github.multipaxos.host.group.Founders;
import io.github.multipaxos.host.group.HostedGroup;
import io.github.multipaxos.host.group.Replicas;
import io.github.multipaxos.host.group.Starts;
import io.github.multipaxos.host.group.StoredGroups;
import io.github.multipaxos.host.options.Fleet;
import io.github.multipaxos.host.options.GroupNames;
import io.github.multipaxos.host.options.HostOptions;
import io.github.multipaxos.host.options.ReplicaIds;
import io.github.multipaxos.host.platform.HostClock;
import io.github.multipaxos.host.platform.Platform;
import io.github.multipaxos.host.report.Report;
import io.github.multipaxos.host.report.Report.Entry;
import io.github.multipaxos.host.report.ReportFormat;
import io.github.multipaxos.host.rules.GroupState;
import io.github.multipaxos.host.rules.Hosts;
import io.github.multipaxos.host.warning.HostWarning;
import io.github.multipaxos.log.tool.StoredReplica;
import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.Member;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.node.base.NodeStatus;
import io.github.multipaxos.node.base.Stop;
import io.github.multipaxos.node.handle.NodeHandle;
import io.github.multipaxos.node.identity.FoundingPermit;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Asks the other hosts about the groups that need it, in rounds, and answers their questions (rule
 * F2). A cluster whose members are all there asks nothing. All work is done on one thread.
 */
public final class Inquiries {

  static final Duration TICK = Duration.ofMillis(100);

  private static final Logger LOG = AsyncLogger.of("io.github.multipaxos.host");

  private static final long ROUND_NANOS = Duration.ofSeconds(1).toNanos();
  private static final long SIZE_NANOS = Duration.ofSeconds(10).toNanos();

  /** Without a fleet, a silent host may be a lone node, which logs each inquiry. */
  private static final long SILENCE_NANOS = Duration.ofSeconds(5).toNanos();

  private static final long LINKING_NANOS = Duration.ofMinutes(1).toNanos();
  private static final long TELLING_NANOS = Duration.ofMinutes(10).toNanos();

  private static final int JOINING_AT_ONCE = 4;

  /** Why a host has not answered, and since when it is not asked. */
  private record Silence(String why, long sinceNanos) {}

  /** A host that is joining, and must learn which groups have data (rule G2). */
  private record Newcomer(String address, long sinceNanos) {}

  private final HostOptions options;
  private final @Nullable Fleet fleet;
  private final HostDirectory directory;
  private final StoredGroups stored;
  private final Founders founders;
  private final Starts starts;
  private final Platform platform;
  private final HostClock clock;
  private final Executor thread;
  private final Reports reports;
  private final StartCheck startCheck;
  private final SortedMap<String, GroupKeeper> keepers = new ConcurrentSkipListMap<>();
  private final SortedMap<Integer, Newcomer> newcomers = new ConcurrentSkipListMap<>();
  private final Map<Integer, Silence> silences = new HashMap<>();
  private final Map<Integer, List<?>> lastHeard = new HashMap<>();

  private final AtomicBoolean isAsking = new AtomicBoolean();
  private final long startedNanos;
  private boolean isRestarting;
  private long sizeNanos;
  private volatile long roundNanos;
  private volatile boolean isDue;
  private volatile boolean isClosed;
  private volatile Optional<HostWarning> unjoined = Optional.empty();
  private volatile Optional<String> restart = Optional.empty();

  public Inquiries(
      HostOptions options,
      HostDirectory directory,
      Replicas replicas,
      StoredGroups stored,
      Founders founders,
      Starts starts,
      Platform platform,
      HostClock clock) {
    this.options = options;
    this.fleet = options.fleet().orElse(null);
    this.directory = directory;
    this.stored = stored;
    this.founders = founders;
    this.starts = starts;
    this.platform = platform;
    this.clock = clock;
    this.thread = platform.changes();
    this.reports = new Reports(options, directory, replicas, stored);
    this.startCheck = new StartCheck(options, directory, stored, starts, reports);
    this.startedNanos = clock.nanos();
    this.sizeNanos = clock.nanos();
    this.roundNanos = clock.nanos();
  }

  /** Begins to answer. First asks about its directories, before any opens (rules F6 and F10). */
  public void start() throws IOException {
    platform.answerWith(
        (host, question) -> CompletableFuture.supplyAsync(() -> answer(host, question), thread));
    if (fleet != null
        || stored.except(Set.of()).stream().anyMatch(it -> stored.restored(it).isPresent())) {
      CompletableFuture<?> asked =
          CompletableFuture.supplyAsync(startCheck::questions, thread)
              .thenCompose(this::ask)
              .thenAcceptAsync(this::onStartAnswers, thread);
      while (!asked.isDone()) {
        clock.pause(1_000_000);
      }
      try {
        asked.join();
      } catch (CompletionException e) {
        throw e.getCause() instanceof UncheckedIOException it ? it.getCause() : new IOException(e);
      }
    }
    platform.repeat(TICK, this::tick);
  }

  private void onStartAnswers(Round round) {
    try {
      startCheck.conclude(round, clock.nanos());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    if (fleet != null) {
      round.answers.values().forEach(this::noteHistories);
      checkJoined();
    }
  }

  // What the host calls, on any thread

  public void add(HostedGroup hosted) {
    GroupKeeper keeper =
        new GroupKeeper(hosted, options, directory, starts, founders, thread, () -> isDue = true);
    startCheck
        .takeDivision(hosted.group())
        .filter(it -> !hosted.isDeferred())
        .ifPresent(keeper::enter);
    reports.forget(hosted.group());
    keepers.put(hosted.group(), keeper);
    hosted.node().addListener(event -> onEvent(keeper, event));
    isDue = true;
  }

  private void onEvent(GroupKeeper keeper, NodeEvent event) {
    if (event instanceof NodeEvent.MembersChanged changed) {
      // A restart repeats earlier changes.
      if (fleet == null && changed.members().epoch() >= keeper.hosted().slot().members().epoch()) {
        Hosts.announced(changed.members())
            .forEach((host, address) -> newcomers.put(host, new Newcomer(address, clock.nanos())));
        newcomers.remove(options.id());
      }
      keeper.wake();
    } else if (event instanceof NodeEvent.LeaderChanged) {
      keeper.wake();
    }
  }

  public void remove(HostedGroup hosted) {
    keepers.computeIfPresent(hosted.group(), (group, it) -> it.hosted().equals(hosted) ? null : it);
    reports.forget(hosted.group());
  }

  /** Ends the rounds, and stops the nodes that wait for a replica. */
  public void close(Optional<String> failure) {
    isClosed = true;
    keepers.values().forEach(it -> it.hosted().slot().end(failure));
  }

  public Optional<HostWarning> obstacleOf(String group) {
    return Optional.ofNullable(keepers.get(group)).flatMap(it -> obstacleOf(it.hosted()));
  }

  /** Returns why a node is not ready although its replica may be (rules F1 and F8). */
  public Optional<HostWarning> obstacleOf(HostedGroup hosted) {
    return Optional.ofNullable(keepers.get(hosted.group()))
        .flatMap(GroupWarnings::obstacleOf)
        .or(() -> unjoined)
        .or(() -> whyUnlinked(hosted).map(HostWarning::other));
  }

  /** Returns whether the replica of a node has yet to vote in a group that exists (rule F8). */
  public boolean isJoining(HostedGroup hosted) {
    GroupKeeper keeper = keepers.get(hosted.group());
    return keeper != null
        && (keeper.state() instanceof GroupState.Joining
            || keeper.state() instanceof GroupState.Outside); // until its new replica is noted
  }

  /**
   * Hosts that have moved may not find each other while their names are cached. If both were ready
   * through a third, Kubernetes would go on and stop that one.
   */
  private Optional<String> whyUnlinked(HostedGroup hosted) {
    if (fleet == null || clock.nanos() - startedNanos > LINKING_NANOS) {
      return Optional.empty();
    }
    return hosted.relayed().stream()
        .findFirst()
        .map(
            it ->
                "this host has just started, and reaches host %d only through another; a name may be cached"
                    .formatted(ReplicaIds.hostOf(it)));
  }

  public long granted() {
    return keepers.values().stream().mapToLong(it -> it.leader().granted()).sum();
  }

  public List<HostWarning> warnings() {
    return Stream.of(
            options.fleet().flatMap(Fleet::problem).map(HostWarning::other).stream(),
            keepers.values().stream().flatMap(this::warningsOf),
            unjoined.stream(),
            restart.stream()
                .map(it -> "this host restarts when no group needs its vote: " + it)
                .map(HostWarning::other))
        .flatMap(it -> it)
        .distinct()
        .toList();
  }

  /** Returns the groups that have started. Called by any thread. */
  public List<HostedGroup> hosted() {
    return keepers.values().stream().map(GroupKeeper::hosted).toList();
  }

  private Stream<HostWarning> warningsOf(GroupKeeper keeper) {
    return Stream.concat(
        Stream.concat(GroupWarnings.obstacleOf(keeper).stream(), GroupWarnings.holdUpsOf(keeper)),
        GroupWarnings.adviceOn(keeper, options, directory).map(HostWarning::other).stream());
  }

  // Asking

  private void tick() {
    boolean isNeeded = fleet != null || !newcomers.isEmpty();
    for (GroupKeeper keeper : keepers.values()) {
      if (!keeper.isQuiet()) {
        isNeeded = true;
        keeper.hosted().slot().failOverdue();
      }
    }
    if (isNeeded
        && !isClosed
        && (isDue || clock.nanos() - roundNanos >= ROUND_NANOS)
        && isAsking.compareAndSet(false, true)) {
      isDue = false;
      var _ =
          CompletableFuture.supplyAsync(this::survey, thread)
              .thenCompose(this::ask)
              .thenAcceptAsync(this::conclude, thread)
              .whenComplete(
                  (done, failure) -> {
                    roundNanos = clock.nanos(); // a pause, also for hosts too slow to answer
                    isAsking.set(false);
                    if (failure != null && !isClosed) {
                      LOG.warn("could not look after the members", failure);
                    }
                  });
    }
  }

  private Round survey() {
    long now = clock.nanos();
    if (fleet != null && now - sizeNanos >= SIZE_NANOS) {
      sizeNanos = now;
      fleet.refresh();
    }
    Round round = new Round();
    List<Integer> firstHosts = founders.hosts();
    for (GroupKeeper keeper : keepers.values()) {
      if (!keeper.isQuiet() && !isClosed) {
        keeper.survey(firstHosts, now).ifPresent(it -> addQuestions(round, keeper, it, firstHosts));
      }
    }
    newcomers.values().removeIf(it -> now - it.sinceNanos() > TELLING_NANOS);
    newcomers.forEach((host, it) -> round.questionTo(host, it.address()));
    silences.values().removeIf(it -> fleet != null || now - it.sinceNanos() >= SILENCE_NANOS);
    silences.forEach((host, it) -> round.silent.put(host, it.why()));
    round.questions.keySet().removeAll(silences.keySet());
    return round;
  }

  private void addQuestions(
      Round round, GroupKeeper keeper, GroupKeeper.Survey survey, List<Integer> firstHosts) {
    String group = keeper.hosted().group();
    reports
        .entryOf(group, keepers, firstHosts, false)
        .ifPresent(
            entry -> {
              round.subjects.put(
                  group, new Round.Subject(Optional.of(keeper), entry, survey.callers()));
              for (int host : survey.hosts()) {
                keeper
                    .addressOf(host)
                    .ifPresent(it -> round.questionTo(host, it).put(group, entry));
              }
            });
  }

  private CompletableFuture<Round> ask(Round round) {
    List<CompletableFuture<?>> calls = new ArrayList<>();
    round.questions.forEach(
        (host, entries) -> {
          Member to = Member.parse(NodeId.of(host), round.addresses.getOrDefault(host, ""));
          boolean isTelling = newcomers.containsKey(host);
          calls.add(
              platform
                  .ask(to, reportOf(entries, isTelling))
                  .whenCompleteAsync(
                      (bytes, failure) -> onAnswer(round, host, isTelling, bytes, failure),
                      thread));
        });
    return CompletableFuture.allOf(calls.toArray(CompletableFuture<?>[]::new))
        .handle((done, failure) -> round);
  }

  private void onAnswer(
      Round round,
      int host,
      boolean hasTold,
      byte @Nullable [] bytes,
      @Nullable Throwable failure) {
    Throwable why = failure instanceof CompletionException ? failure.getCause() : failure;
    try {
      if (bytes != null) {
        round.answers.put(host, ReportFormat.decode(bytes, options.cluster()));
        if (hasTold) {
          newcomers.remove(host);
        }
        return;
      }
    } catch (IOException e) {
      why = e;
    }
    String text =
        "host %d at %s: %s"
            .formatted(host, round.addresses.get(host), why == null ? "" : why.getMessage());
    round.silent.put(host, text);
    silences.put(host, new Silence(text, clock.nanos()));
  }

  private byte[] reportOf(SortedMap<String, Entry> entries, boolean isTelling) {
    SortedSet<String> withData =
        fleet != null || isTelling ? reports.withData(keepers) : new TreeSet<>();
    if (fleet != null || isTelling) {
      withData.addAll(directory.elsewhere());
    }
    try {
      return ReportFormat.encode(new Report(stored.isRestored(), isRestarting, withData, entries));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void conclude(Round round) {
    if (isClosed) {
      return;
    }
    round.answers.values().forEach(this::noteHistories);
    long now = clock.nanos();
    long fetching = keepers.values().stream().filter(GroupKeeper::isFetching).count();
    List<Runnable> openings = new ArrayList<>();
    for (var subject : round.subjects.entrySet()) {
      String group = subject.getKey();
      GroupKeeper keeper = subject.getValue().keeper().orElseThrow();
      if (keeper.equals(keepers.get(group))) { // else the application has closed that node
        boolean hadTicket = keeper.state().ticket() != 0;
        try {
          keeper
              .conclude(
                  round.about(group, subject.getValue(), options.id()),
                  keeper.state().isWaiting()
                      ? vetoOf(group, round.answers.values())
                      : Optional.empty(),
                  startCheck.findingsOf(group),
                  fetching < JOINING_AT_ONCE,
                  now)
              .ifPresent(openings::add);
        } catch (IOException e) { // one group's disk must not hold up the others
          LOG.warn("could not look after group={} cause={}", group, e.toString());
        }
        fetching += !hadTicket && keeper.state().ticket() != 0 && keeper.isFetching() ? 1 : 0;
      }
    }
    platform.runAll(openings);
    if (fleet != null) {
      checkJoined();
      restartIfSpared(round);
    }
  }

  /** Returns why the host must not found a group although all hosts are blank (F3, G2, N16). */
  private Optional<String> vetoOf(String group, Collection<Report> answers) {
    if (fleet != null
        && fleet.neverBootstraps()
        && keepers.values().stream().noneMatch(Inquiries::votes)) {
      return Optional.of(
          options.settings().nameOf("bootstrap")
              + " is false, and no host has data. Check that the volumes are mounted. Only for a new"
              + " cluster, remove that setting");
    }
    boolean isRestored = stored.isRestored() || answers.stream().anyMatch(Report::isRestored);
    // One permit is enough, so the other hosts follow the first that has created its log.
    boolean hasBegun =
        answers.stream()
            .map(it -> it.entries().get(group))
            .anyMatch(it -> it != null && it.state() == Report.State.EMPTY);
    return stored
        .lackedByRestore(group)
        .filter(it -> isRestored)
        .or(() -> hasBegun ? Optional.empty() : founders.whyUnpermitted());
  }

  private static boolean votes(GroupKeeper keeper) {
    NodeStatus status = NodeHandle.of(keeper.hosted().node()).status();
    return status.leader().isPresent() && status.members().isVoter(status.identity().node());
  }

  private void checkJoined() {
    unjoined =
        directory.elsewhere().stream().flatMap(group -> whyUnjoined(group).stream()).findFirst();
  }

  /** Rule F8: a host that is ready lets Kubernetes take the next one's volume. */
  private Optional<HostWarning> whyUnjoined(String group) {
    GroupKeeper keeper = keepers.get(group);
    if (keeper == null) {
      return Optional.of(
          new HostWarning(
              HostWarning.Kind.UNSTARTED,
              ("this host has not started the group '%s', which has data on other hosts; start"
                      + " it. If it is not needed, delete its directory on every host, and then %s")
                  .formatted(group, directory.notesOf(group))));
    }
    return GroupWarnings.obstacleOf(keeper)
        .or(
            () ->
                Optional.of(
                    HostWarning.other("this host has no vote in the group '" + group + "'")))
        .filter(it -> !keeper.isPaused());
  }

  /** Of several hosts that must restart, the lowest goes first. */
  private void restartIfSpared(Round round) {
    boolean hasTold = isRestarting;
    restart =
        keepers.values().stream().flatMap(it -> GroupWarnings.restartOf(it).stream()).findFirst();
    isRestarting =
        restart.isPresent()
            && keepers.values().stream()
                .noneMatch(it -> votes(it) && it.hosted().node().details().spareVoters() < 1);
    if (hasTold
        && isRestarting
        && round.answers.headMap(options.id()).values().stream().noneMatch(Report::mustRestart)) {
      platform.fail(
          Stop.other(
              "this host must restart, because "
                  + restart.orElseThrow()
                  + ". Its next start sets the old directory aside; nothing else is needed"));
    }
  }

  // Answering

  private byte[] answer(int host, byte[] bytes) {
    try {
      if (isClosed) {
        throw new IOException("the host is closed");
      }
      Report question = ReportFormat.decode(bytes, options.cluster());
      silences.remove(host);
      noteHistories(question);
      List<Integer> firstHosts = founders.hosts();
      SortedMap<String, Entry> entries = new TreeMap<>();
      List<Object> news = new ArrayList<>();
      question
          .entries()
          .forEach(
              (group, theirs) -> {
                boolean isEmpty = theirs.replica().filter(StoredReplica::isEmpty).isPresent();
                reports
                    .entryOf(group, keepers, firstHosts, isEmpty)
                    .ifPresent(it -> entries.put(group, it));
                news.add(
                    List.of(
                        group,
                        theirs.state(),
                        theirs.isStarted(),
                        theirs.founders(),
                        theirs.replica().map(StoredReplica::isAdmitted),
                        theirs.ticket(),
                        theirs.led().map(ClusterConfiguration::epoch),
                        theirs.rival()));
                Optional.ofNullable(keepers.get(group))
                    .ifPresent(it -> it.onQuestion(host, theirs));
              });
      if (!news.equals(lastHeard.put(host, news))) {
        isDue = true;
        if (fleet != null) {
          checkJoined(); // it repeats the reason of a group, which the news may have changed
        }
      }
      return reportOf(entries, false);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * A host of a fleet that is a member already notes only what it can join. Otherwise one forgotten
   * directory of a removed group would make all hosts unready (rule F8).
   */
  private void noteHistories(Report report) {
    boolean isNew = fleet == null || directory.elsewhere().containsAll(reports.withData(keepers));
    SortedSet<String> groups = new TreeSet<>(isNew ? report.withData() : Set.<String>of());
    report
        .entries()
        .forEach(
            (group, entry) -> {
              GroupKeeper keeper = keepers.get(group);
              if (keeper != null && keeper.state().isWaiting() && entry.state().isHistory()) {
                // A file that was created by mistake must not wait for a later start (rule N16).
                keeper.hosted().permit().ifPresent(FoundingPermit::take);
              }
              boolean canJoin = keeper != null && entry.led().isPresent();
              if (entry.state().isHistory() && ((isNew && fleet != null) || canJoin)) {
                groups.add(group);
              }
            });
    for (String group : groups.stream().limit(GroupNames.MAX_GROUPS).toList()) {
      GroupKeeper keeper = keepers.get(group);
      if (!directory.isElsewhere(group)
          && (keeper == null ? !stored.hasIdentity(group) : keeper.state().isWaiting())) {
        directory.addElsewhere(group);
        isDue = true;
      }
    }
    try {
      directory.syncElsewhere();
      if (isNew && report.isRestored() && !report.withData().isEmpty()) {
        directory.noteJoinedRestored();
      }
    } catch (IOException e) { // no ticket is drawn before it succeeds, and the status says so
      LOG.debug("cannot write a note", e);
    }
    if (fleet != null) {
      checkJoined();
    }
  }
}

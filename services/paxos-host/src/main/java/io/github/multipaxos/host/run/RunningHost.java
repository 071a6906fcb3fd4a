package io.github.multipaxos.host.run;

import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.MembershipEdit;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.host.PaxosHost;
import io.github.multipaxos.host.disk.HostDirectory;
import io.github.multipaxos.host.group.Founders;
import io.github.multipaxos.host.group.HostedGroup;
import io.github.multipaxos.host.group.Replicas;
import io.github.multipaxos.host.group.Starts;
import io.github.multipaxos.host.group.StoredGroups;
import io.github.multipaxos.host.inquiry.Inquiries;
import io.github.multipaxos.host.options.HostOptions;
import io.github.multipaxos.host.platform.HostClock;
import io.github.multipaxos.host.platform.Platform;
import io.github.multipaxos.host.upkeep.MemberChange;
import io.github.multipaxos.host.upkeep.Upkeep;
import io.github.multipaxos.host.warning.HostWarning;
import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.model.Versions;
import io.github.multipaxos.node.base.Stop;
import io.github.multipaxos.node.handle.NodeBuilder;
import io.github.multipaxos.node.handle.NodeHandle;
import io.github.multipaxos.wrapper.Extensions;
import java.io.IOException;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/** Starts the replicas of a host on its platform, follows them, and closes them together. */
final class RunningHost implements HostedGroup.Host {

  private static final Logger LOG = AsyncLogger.of("io.github.multipaxos.host");

  private final Extensions shared = new Extensions();
  private final HostOptions options;
  private final Replicas replicas;
  private final HostDirectory directory;
  private final StoredGroups stored;
  private final Starts starts;
  private final Upkeep upkeep;
  private final Platform platform;
  private final HostClock clock;
  private final Inquiries inquiries;
  private final CompletableFuture<Void> closed = new CompletableFuture<>();
  private final Set<Object> holds = ConcurrentHashMap.newKeySet();
  private volatile boolean isClosing;
  private volatile @Nullable MemberChange change; // written while holding this

  static RunningHost start(
      HostOptions options, Replicas replicas, HostClock clock, Platform.Factory platforms)
      throws IOException {
    HostDirectory directory = HostDirectory.open(options);
    RunningHost host;
    try {
      host = new RunningHost(options, replicas, directory, clock, platforms);
    } catch (IOException | RuntimeException e) {
      directory.close();
      throw e;
    }
    try {
      host.inquiries.start();
      return host;
    } catch (IOException | RuntimeException e) {
      host.close();
      throw e;
    }
  }

  private RunningHost(
      HostOptions options,
      Replicas replicas,
      HostDirectory directory,
      HostClock clock,
      Platform.Factory platforms)
      throws IOException {
    this.options = options;
    this.replicas = replicas;
    this.directory = directory;
    this.stored = new StoredGroups(options, directory);
    Founders founders = new Founders(options, directory, replicas, stored, this::delaysFounding);
    this.starts = new Starts(options, directory, stored, founders);
    this.upkeep = new Upkeep(options, directory, replicas, founders, clock);
    this.platform = platforms.open(options, this::closeApart);
    this.clock = clock;
    this.inquiries =
        new Inquiries(options, directory, replicas, stored, founders, starts, platform, clock);
    // A main group that has failed stays taken, and has logged an error of its own.
    platform.expectMainWhile(() -> isClosing || replicas.isTaken(PaxosHost.MAIN));
    platform.repeat(upkeep.period(), this::tend);
  }

  private void tend() {
    if (!isClosing) {
      upkeep.run(inquiries.warnings());
    }
  }

  <T> SortedMap<String, T> startGroups(Collection<String> names, PaxosHost.Starter<T> starter)
      throws IOException {
    if (platform.isCurrent()) {
      throw new IllegalStateException(
          "startGroups() was called on a thread of the host; call it on one of your own");
    }
    return new JointStart<>(options, this, platform, starter).run(names);
  }

  void prepare(String group, PaxosNode.Builder<?, ?> node, Consumer<PaxosNode<?, ?>> onStarted) {
    replicas.requireFree(group);
    if (!options.own(group).givenKeys().isEmpty()) { // the others were checked with the host
      options.check(group);
    }
    node.cluster(options.clusterOf(group).name()).config(options.configOf(group));
    if (options.isDevelopment()) {
      node.development();
    }
    options.of(group).get("skip-commands", names -> names).ifPresent(node::skipCommands);
    NodeBuilder.of(node).limitTablesByHost(options.of(group), shared);
    platform.place(
        group,
        node,
        new HostedGroup(
            group, node, onStarted, this, replicas, starts, options, directory, platform, clock));
  }

  @Override
  public void started(HostedGroup hosted) {
    upkeep.onStarted(hosted.group());
    inquiries.add(hosted);
    try {
      replicas.add(hosted.group(), hosted.node());
    } catch (RuntimeException e) {
      LOG.warn("a listener of the host has thrown", e);
    }
    if (isClosing) { // too late for the closing to have seen it
      hosted.slot().end(failure());
    }
  }

  @Override
  public void ended(HostedGroup hosted, boolean freesName) {
    if (freesName) {
      inquiries.remove(hosted);
      replicas.remove(hosted.group());
    }
    wakeWaiters();
  }

  @Override
  public Optional<String> obstacleOf(HostedGroup hosted) {
    return inquiries.obstacleOf(hosted).map(HostWarning::text);
  }

  @Override
  public boolean isJoining(HostedGroup hosted) {
    return inquiries.isJoining(hosted);
  }

  /** A stored group that has not opened yet matters unless an open one shows the host's level. */
  @Override
  public OptionalInt foundingLevelOf(String group) {
    Set<String> unopened = new HashSet<>(directory.notes().keySet());
    unopened.remove(group);
    OptionalInt lowest = OptionalInt.empty();
    for (HostedGroup other : inquiries.hosted()) {
      unopened.remove(other.group());
      OptionalInt level = other.slot().level();
      if (level.isPresent() && level.getAsInt() < lowest.orElse(Integer.MAX_VALUE)) {
        lowest = level;
      }
    }
    return lowest.isEmpty() && unopened.isEmpty() ? OptionalInt.of(Versions.NEWEST_LEVEL) : lowest;
  }

  Optional<HostWarning> obstacleOf(String group) {
    return inquiries.obstacleOf(group);
  }

  long grants() {
    return inquiries.granted();
  }

  /** Returns why the main group, or else every group, has failed. */
  private Optional<String> groupFailure() {
    SortedMap<String, PaxosNode<?, ?>> nodes = replicas.all();
    boolean isServing =
        nodes.containsKey(PaxosHost.MAIN)
            || nodes.values().stream()
                .anyMatch(it -> NodeHandle.of(it).status().failure().isEmpty());
    return nodes.entrySet().stream()
        .findFirst()
        .filter(it -> !isServing || HostOptions.isMain(it.getKey()))
        .flatMap(
            it ->
                NodeHandle.of(it.getValue())
                    .status()
                    .failure()
                    .map(why -> "the group '" + it.getKey() + "' has stopped: " + why));
  }

  /** Returns why the host cannot become ready. */
  Optional<String> obstacle() {
    return failure()
        .or(this::groupFailure)
        .or(() -> isClosing ? Optional.of("the host is closed") : Optional.empty());
  }

  List<String> unstartedGroups() {
    return List.copyOf(stored.unstarted(replicas.all().keySet()));
  }

  MemberChange plan(Consumer<MembershipEdit> edit) {
    return new MemberChange(
        replicas.all(),
        stored.unstarted(replicas.all().keySet()),
        () -> replicas.all().keySet(),
        edit);
  }

  CompletableFuture<Void> changeMembers(Consumer<MembershipEdit> edit) {
    MemberChange next = isRunning() ? plan(edit) : null;
    MemberChange earlier;
    CompletableFuture<Void> result;
    synchronized (this) {
      if (next == null || isClosing) {
        return CompletableFuture.failedFuture(
            new RejectedException(ErrorCodes.STOPPED, "the host has stopped"));
      }
      earlier = change;
      change = next;
      if (earlier != null) {
        platform
            .changes()
            .execute(
                () ->
                    earlier.abandon(
                        ErrorCodes.MEMBERS_CHANGED, "another change was requested on this host"));
      }
      result = next.start(platform.changes());
    }
    var _ = result.whenComplete((done, failed) -> forget(next));
    return result;
  }

  private boolean delaysFounding() {
    MemberChange running = change;
    return running != null && running.hasLeftOutWaitingGroups();
  }

  /** The change refers to nodes, which may be closed later. */
  private synchronized void forget(MemberChange ended) {
    if (ended.equals(change)) {
      change = null;
    }
  }

  List<HostWarning> warnings() {
    boolean isStarting = isHeld() || replicas.isStarting(); // the other groups may be next
    return Stream.concat(inquiries.warnings().stream(), upkeep.warnings().stream())
        .filter(it -> !isStarting || it.kind() != HostWarning.Kind.UNSTARTED)
        .toList();
  }

  Runnable holdReadiness() {
    Object hold = new Object();
    holds.add(hold);
    return () -> holds.remove(hold);
  }

  boolean isHeld() {
    return !holds.isEmpty();
  }

  boolean isRunning() {
    return !isClosing && failure().isEmpty();
  }

  Optional<String> failure() {
    return platform.fatal().map(Stop::reason);
  }

  Optional<String> awaitStop() throws InterruptedException {
    if (platform.isCurrent()) {
      throw new IllegalStateException(
          "awaitStop() was called on a thread of the host; call it on one of your own");
    }
    synchronized (this) {
      while (!closed.isDone() && (!isRunning() || groupFailure().isEmpty())) {
        wait();
      }
    }
    return failure().or(this::groupFailure);
  }

  synchronized void awaitClosed() throws InterruptedException {
    while (!closed.isDone()) {
      wait();
    }
  }

  private synchronized void wakeWaiters() {
    notifyAll();
  }

  void close() {
    if (platform.isCurrent()) {
      closeApart();
    } else if (beginClosing()) {
      release();
    } else {
      closed.join();
    }
  }

  private void closeApart() {
    if (beginClosing()) {
      platform.closeApart(this::release);
    }
  }

  private synchronized boolean beginClosing() {
    boolean isFirst = !isClosing;
    isClosing = true;
    replicas.refuseMore();
    return isFirst;
  }

  private void release() {
    try (directory;
        platform) {
      MemberChange pending;
      synchronized (this) {
        pending = change;
      }
      if (pending != null) {
        platform
            .changes()
            .execute(() -> pending.abandon(ErrorCodes.STOPPED, "the host has stopped"));
      }
      inquiries.close(failure());
      platform.closeNodes();
      inquiries.close(failure()); // a node may have given up its replica meanwhile
      Stop stop = platform.fatal().orElse(null);
      if (stop != null && stop.isSecondCluster()) { // rule G1
        directory.noteRefusal(stop.reason());
      }
    } catch (IOException e) {
      LOG.warn("could not write to directory={}", options.data(), e);
    } finally {
      closed.complete(null);
      wakeWaiters();
    }
  }
}

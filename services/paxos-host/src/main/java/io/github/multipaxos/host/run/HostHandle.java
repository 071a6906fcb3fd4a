package io.github.multipaxos.host.run;

import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.MembershipEdit;
import io.github.multipaxos.MembershipPreview;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.host.PaxosHost;
import io.github.multipaxos.host.group.Replicas;
import io.github.multipaxos.host.options.Fleet;
import io.github.multipaxos.host.options.GroupNames;
import io.github.multipaxos.host.options.HostOptions;
import io.github.multipaxos.host.options.ReplicaIds;
import io.github.multipaxos.host.platform.HostClock;
import io.github.multipaxos.host.platform.Platform;
import io.github.multipaxos.host.warning.HostWarning;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.node.base.StartProgress;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The {@link PaxosHost} of this process. Other modules find here what applications must not call.
 */
public final class HostHandle implements PaxosHost {

  private final HostOptions options;
  private final Replicas replicas;
  private final RunningHost running;
  volatile Runnable closeStatus = () -> {};

  HostHandle(HostOptions options, HostClock clock, Platform.Factory platforms) throws IOException {
    this.options = options;
    this.replicas = new Replicas();
    this.running = RunningHost.start(options, replicas, clock, platforms);
  }

  public static HostBuilder builder() {
    return new HostBuilder();
  }

  public static int hostOf(NodeId replica) {
    return ReplicaIds.hostOf(replica);
  }

  @Override
  public Consumer<PaxosNode.Builder<?, ?>> main() {
    return group(MAIN);
  }

  @Override
  public Consumer<PaxosNode.Builder<?, ?>> group(String name) {
    declare(name);
    return node -> running.prepare(name, node, started -> {});
  }

  private void declare(String name) {
    GroupNames.check(options.cluster(), name);
    options.groups().declare(name, replicas.all().keySet());
  }

  @Override
  public <T> SortedMap<String, T> startGroups(Collection<String> names, Starter<T> starter)
      throws IOException {
    required(names, "the names of the groups").forEach(this::declare);
    return running.startGroups(names, required(starter, "a starter"));
  }

  @Override
  public SortedMap<String, PaxosNode<?, ?>> groups() {
    SortedMap<String, PaxosNode<?, ?>> byName = new TreeMap<>();
    byName.putAll(replicas.all());
    return byName;
  }

  @Override
  public List<String> unstartedGroups() {
    return running.unstartedGroups();
  }

  @Override
  public void onGroup(BiConsumer<String, PaxosNode<?, ?>> listener) {
    replicas.listen(required(listener, "a listener"));
  }

  @Override
  public int id() {
    return options.id();
  }

  @Override
  public String cluster() {
    return options.cluster().name();
  }

  @Override
  public OptionalInt fleetSize() {
    return options.fleet().stream().mapToInt(Fleet::size).findFirst();
  }

  @Override
  public long grants() {
    return running.grants();
  }

  @Override
  public Path directoryOf(String group) {
    GroupNames.check(options.cluster(), group);
    return options.directoryOf(group);
  }

  @Override
  public CompletableFuture<Void> changeMembers(Consumer<MembershipEdit> change) {
    return running.changeMembers(required(change, "an edit"));
  }

  @Override
  public SortedMap<String, MembershipPreview> previewMembers(Consumer<MembershipEdit> change) {
    return running.plan(required(change, "an edit")).previews();
  }

  @Override
  public CompletableFuture<Void> whenReady() {
    SortedMap<String, PaxosNode<?, ?>> nodes = replicas.all();
    CompletableFuture<Void> ready = Replicas.newFuture(nodes.values());
    CompletableFuture<?>[] each =
        nodes.values().stream()
            .map(it -> it.whenReady().exceptionally(stop -> null))
            .toArray(CompletableFuture<?>[]::new);
    var _ =
        CompletableFuture.allOf(each)
            .thenRun(
                () ->
                    running
                        .obstacle()
                        .ifPresentOrElse(
                            why ->
                                ready.completeExceptionally(
                                    new RejectedException(ErrorCodes.STOPPED, why)),
                            () -> ready.complete(null)));
    return ready;
  }

  @Override
  public List<String> warnings() {
    return running.warnings().stream().map(HostWarning::text).toList();
  }

  @Override
  public boolean isRunning() {
    return running.isRunning();
  }

  @Override
  public Optional<String> failure() {
    return running.failure();
  }

  @Override
  public Optional<String> awaitStop() throws InterruptedException {
    Optional<String> failure = running.awaitStop();
    closeStatus.run(); // That port would keep the process alive.
    return failure;
  }

  @Override
  public void close() {
    running.close();
    closeStatus.run();
  }

  static <T> T required(@Nullable T value, String what) {
    if (value == null) {
      throw new IllegalArgumentException("the host needs " + what + ", which is missing or null");
    }
    return value;
  }

  /** Returns the implementation behind a host. */
  public static HostHandle of(PaxosHost host) {
    if (host instanceof HostHandle own) {
      return own;
    }
    throw new IllegalArgumentException(
        host + " is no host of the library; pass the one that its builder has started");
  }

  /** Returns the warnings whose texts {@link #warnings} returns. */
  public List<HostWarning> codedWarnings() {
    return running.warnings();
  }

  /** Returns the groups whose start is under way, by name. */
  public SortedMap<String, StartProgress> starts() {
    return replicas.starts();
  }

  /** Tells a listener of each start of a group, and with an empty value when a group is gone. */
  public void onStart(BiConsumer<String, Optional<StartProgress>> listener) {
    replicas.listenToStarts(listener);
  }

  /**
   * Keeps the host from being ready until the result is run. For whoever opens the status port
   * before the groups and the other ports.
   */
  public Runnable holdReadiness() {
    return running.holdReadiness();
  }

  /** Returns whether somebody {@linkplain #holdReadiness holds the readiness} of the host. */
  public boolean isHeld() {
    return running.isHeld();
  }

  /** Waits until the host has closed, which it does by itself after a failure. */
  public void awaitClosed() throws InterruptedException {
    running.awaitClosed();
  }

  /** Returns what the node of a group reports with the code {@code NOT_JOINED}. */
  public Optional<HostWarning> obstacleOf(String group) {
    return running.obstacleOf(group);
  }
}

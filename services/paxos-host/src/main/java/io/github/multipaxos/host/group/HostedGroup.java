package io.github.multipaxos.host.group;

import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.host.disk.HostDirectory;
import io.github.multipaxos.host.disk.Volumes;
import io.github.multipaxos.host.options.HostOptions;
import io.github.multipaxos.host.options.ReplicaIds;
import io.github.multipaxos.host.platform.HostClock;
import io.github.multipaxos.host.platform.Platform;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.LogPosition;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.node.base.NodeStatus;
import io.github.multipaxos.node.base.StartProgress;
import io.github.multipaxos.node.handle.NodeBuilder;
import io.github.multipaxos.node.host.Guest;
import io.github.multipaxos.node.host.NodeSlot;
import io.github.multipaxos.node.identity.FoundingPermit;
import io.github.multipaxos.text.Settings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Follows the node of one group from its start to its end, and gives it its replicas. */
public final class HostedGroup implements Guest<PaxosNode<?, ?>> {

  /** What a hosted needs of its host. */
  public interface Host {
    void started(HostedGroup hosted);

    /** Called if the start fails or the node stops. */
    void ended(HostedGroup hosted, boolean freesName);

    Optional<String> obstacleOf(HostedGroup hosted);

    boolean isJoining(HostedGroup hosted);

    OptionalInt foundingLevelOf(String group);
  }

  private final String group;
  private final PaxosNode.Builder<?, ?> builder;
  private final Consumer<PaxosNode<?, ?>> onStarted;
  private final Host host;
  private final Replicas replicas;
  private final Starts starts;
  private final HostOptions options;
  private final HostDirectory directory;
  private final Platform platform;
  private final HostClock clock;
  private volatile Starts.@Nullable Start start;
  private volatile @Nullable NodeSlot<?, ?> slot;
  private volatile @Nullable PaxosNode<?, ?> node;

  public HostedGroup(
      String group,
      PaxosNode.Builder<?, ?> builder,
      Consumer<PaxosNode<?, ?>> onStarted,
      Host host,
      Replicas replicas,
      Starts starts,
      HostOptions options,
      HostDirectory directory,
      Platform platform,
      HostClock clock) {
    this.group = group;
    this.builder = builder;
    this.onStarted = onStarted;
    this.host = host;
    this.replicas = replicas;
    this.starts = starts;
    this.options = options;
    this.directory = directory;
    this.platform = platform;
    this.clock = clock;
  }

  /** Returns whether a status is that of a node which waits for its replica (rule F1). */
  public static boolean isWaiting(NodeStatus status) {
    return status.identity().incarnation() == 0;
  }

  /** Returns whether a replica's log holds no promise, no vote and no snapshot. */
  public static boolean isEmpty(NodeStatus status) {
    return status.identity().opened().equals(LogPosition.NONE)
        && status.ballot().equals(Ballot.NONE)
        && status.chosenSlot() == 0
        && status.transfer().isEmpty();
  }

  public String group() {
    return group;
  }

  public PaxosNode<?, ?> node() {
    return Objects.requireNonNull(node);
  }

  public NodeSlot<?, ?> slot() {
    return Objects.requireNonNull(slot);
  }

  /** Returns the members that are reached only through another; none before the start has ended. */
  public List<NodeId> relayed() {
    NodeSlot<?, ?> placed = slot;
    return placed == null ? List.of() : placed.relayed();
  }

  /** Returns how the latest replica was started. */
  public Starts.Start start() {
    return Objects.requireNonNull(start);
  }

  /** Returns whether a restore or a recovery has written the replica. */
  public boolean isRestored() {
    Starts.Start now = start();
    return !now.joins()
        && ReplicaIds.isRestored(now.note().replica(), Set.copyOf(now.members().ids()));
  }

  @Override
  public void starting() throws IOException {
    replicas.reserve(group);
    StartProgress progress = NodeBuilder.of(builder).progress();
    progress.begin(options.clusterOf(group).name(), options.id()); // The metrics need the name.
    replicas.showStart(group, progress);
    try {
      configure(starts.decide(group, NodeBuilder.of(builder).hasDiskState()));
    } catch (IOException | RuntimeException e) {
      replicas.remove(group);
      throw e;
    }
  }

  private void configure(Starts.Start next) {
    start = next;
    builder.self(next.note().replica().value()).members(next.members());
    if (next.joins()) {
      builder.joins();
    }
    if (next.isExisting()) {
      builder.existing();
    }
  }

  /** Starts a replica for a node that has none. */
  public void open(Starts.Start next) throws IOException {
    builder.settings(Settings.of(Map.of("join", false)));
    configure(next);
    if (slot().open()) {
      directory.note(group, next.note());
    }
  }

  /** Closes the replica, and then runs a task. Returns false if only a restart can do that. */
  public boolean vacate(Runnable then) {
    return slot()
        .vacate(
            () -> {
              platform.place(group, builder, this); // a log and a transport are used once
              then.run();
            });
  }

  @Override
  public boolean isDeferred() {
    return start().isDeferred();
  }

  @Override
  public boolean mayStartOver() {
    return true;
  }

  @Override
  public boolean mayBeNew() {
    return start().note().isAdded() || isInFleet() || node != null;
  }

  @Override
  public boolean isInFleet() {
    return options.fleet().isPresent();
  }

  @Override
  public boolean holdsVote() {
    return starts.isAsked(group);
  }

  @Override
  public Optional<FoundingPermit> permit() {
    return Optional.of(starts.permit());
  }

  @Override
  public boolean isRefusedWithHost() {
    return starts.isRefusedWithHost(start());
  }

  @Override
  public Optional<String> obstacle() {
    return host.obstacleOf(this);
  }

  @Override
  public boolean isJoining() {
    return host.isJoining(this);
  }

  @Override
  public OptionalInt foundingLevel() {
    return host.foundingLevelOf(group);
  }

  @Override
  public long nanos() {
    return clock.nanos();
  }

  @Override
  public Executor callbacks() {
    return platform.callbacks();
  }

  @Override
  public void opening(Supplier<Optional<Path>> store) throws IOException {
    Volumes.setStoreAside(options.directoryOf(group), store);
  }

  @Override
  public void placed(NodeSlot<?, ?> place) {
    slot = place;
    if (!isEmpty(place.status())) {
      place.settle();
    }
  }

  @Override
  public void started(PaxosNode<?, ?> started) {
    node = started;
    try {
      if (!isDeferred()) {
        directory.note(group, start().note());
        directory.clearExchange(group);
      }
    } catch (IOException e) {
      started.close();
      host.ended(this, true);
      throw new UncheckedIOException(
          "cannot write " + directory.fileOf(group) + "; check the disk, and start the host again",
          e);
    }
    onStarted.accept(started);
    host.started(this);
  }

  @Override
  public void startFailed(Throwable cause) {
    host.ended(this, true);
  }

  @Override
  public void stopped(Optional<String> why) {
    host.ended(this, why.isEmpty());
  }
}

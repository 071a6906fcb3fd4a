package io.github.multipaxos.replica.check;

import io.github.multipaxos.Consistency;
import io.github.multipaxos.MembershipEdit;
import io.github.multipaxos.Moment;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.replica.Replay;
import io.github.multipaxos.replica.Replica;
import io.github.multipaxos.replica.ReplicaMachine;
import io.github.multipaxos.replica.TestCluster;
import io.github.multipaxos.replica.member.ReplicaHandle;
import io.github.multipaxos.replica.replay.ReplayedNodes;
import io.github.multipaxos.replica.replay.Replayer;
import io.github.multipaxos.replica.run.ReplayPlan;
import io.github.multipaxos.replica.types.MachineTypes;
import io.github.multipaxos.session.SessionLimits;
import io.github.multipaxos.testkit.cluster.ClusterFixture;
import io.github.multipaxos.testkit.replay.TestLog;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/** The {@link TestCluster}, whose replicas are {@link CheckedMachine}s in one process. */
public final class CheckedCluster<S, C, R> implements TestCluster<S, C, R> {

  private static final Logger LOG = AsyncLogger.of(TestCluster.class);
  private static final int SIZE = 3;
  private static final int MAX_TICKS = 200;

  /** Stands for replicas that support every version, and raise it only on request. */
  private static final int HELD = Integer.MAX_VALUE;

  private final AtomicReference<@Nullable String> problem = new AtomicReference<>();
  private final ClusterFixture<Replica<S, C, R>> nodes;
  private final @Nullable Replay<S> replay;
  private final Supplier<? extends ReplicaMachine<S, C, R>> machines;

  /** Runs on real time, like the timers of the application that is tested. */
  private static final class Nodes<S, C, R> extends ClusterFixture<Replica<S, C, R>> {
    private final Supplier<? extends ReplicaMachine<S, C, R>> machines;
    private final AtomicReference<@Nullable String> problem;
    private final AtomicInteger maxVersion;

    Nodes(
        Supplier<? extends ReplicaMachine<S, C, R>> machines,
        AtomicReference<@Nullable String> problem,
        AtomicInteger maxVersion) {
      super("memory", null);
      this.machines = machines;
      this.problem = problem;
      this.maxVersion = maxVersion;
    }

    /** Keeps the verifier from loading the test kit before its absence can be explained. */
    static <S, C, R> ClusterFixture<Replica<S, C, R>> create(
        Supplier<? extends ReplicaMachine<S, C, R>> machines,
        AtomicReference<@Nullable String> problem,
        AtomicInteger maxVersion) {
      return new Nodes<>(machines, problem, maxVersion);
    }

    @Override
    protected Replica<S, C, R> launch(int id, Consumer<PaxosNode.Builder<?, ?>> place)
        throws IOException {
      ReplicaMachine<S, C, R> machine = machines.get();
      var checked =
          new CheckedMachine<>(
              machine, MachineTypes.of(machine), machines, problem, maxVersion.get());
      boolean isHeld = maxVersion.get() == HELD;
      return ReplicaHandle.startInTest(
          checked,
          SessionLimits.defaults(),
          place.andThen(
              it ->
                  it.config(
                      isHeld ? ReplayedNodes.WITHOUT_UPGRADES : ReplayedNodes.WITHOUT_SNAPSHOTS)));
    }

    @Override
    protected PaxosNode<?, ?> nodeOf(Replica<S, C, R> member) {
      return member.node();
    }
  }

  private CheckedCluster(Supplier<? extends ReplicaMachine<S, C, R>> machines, OptionalInt wanted) {
    this.machines = machines;
    ReplicaMachine<S, C, R> sample = machines.get();
    int oldest = sample.oldestCommandVersion();
    int newest = sample.newestCommandVersion();
    int version = wanted.orElse(newest);
    if (wanted.isPresent() && (version < oldest || version > newest)) {
      throw new IllegalArgumentException(
          "the state machine has no command version "
              + version
              + "; choose one from "
              + oldest
              + " to "
              + newest
              + (version < 1 || version > newest
                  ? ", or raise newestCommandVersion()"
                  : ", since oldestCommandVersion() gives up the earlier ones"));
    }
    AtomicInteger maxVersion = new AtomicInteger(version);
    nodes = Nodes.create(machines, problem, maxVersion);
    replay = null;
    try {
      nodes.found(SIZE);
      if (version > first().node().commandVersion()) {
        upgrade();
      }
      if (version < newest) { // The replicas have posed as an older release.
        maxVersion.set(HELD);
        for (int id : List.copyOf(nodes.ids())) {
          nodes.stop(id);
          nodes.start(id);
          ReplicaHandle.of(replica(id)).millisToDeadline().join();
        }
      }
      var _ =
          new MigrationRehearsal(this::first, it -> ReplicaHandle.of(it).migrator())
              .run(() -> {}); // The tables are empty.
    } catch (RuntimeException | Error e) {
      nodes.close();
      throw e;
    }
  }

  private CheckedCluster(
      ClusterFixture<Replica<S, C, R>> started,
      Replay<S> replay,
      Supplier<? extends ReplicaMachine<S, C, R>> machines) {
    this.machines = machines;
    this.nodes = started;
    this.replay = replay;
  }

  public static <S, C, R> TestCluster<S, C, R> start(
      Supplier<? extends ReplicaMachine<S, C, R>> machines) {
    requireTestKit();
    return new CheckedCluster<>(machines, OptionalInt.empty());
  }

  public static <S, C, R> TestCluster<S, C, R> start(
      Supplier<? extends ReplicaMachine<S, C, R>> machines, int commandVersion) {
    requireTestKit();
    return new CheckedCluster<>(machines, OptionalInt.of(commandVersion));
  }

  public static <S, C, R> TestCluster<S, C, R> from(
      Path source, Supplier<? extends ReplicaMachine<S, C, R>> machines, ReplayPlan plan) {
    Objects.requireNonNull(source, "from(…) needs a backup or a directory, which is null");
    requireTestKit();
    try {
      Replayer.Outcome<S> done = Replayer.replay(source, machines, plan, SIZE);
      return new CheckedCluster<>(
          ReplayedNodes.start(done, machines, plan), done.replay(), machines);
    } catch (IOException e) {
      throw new UncheckedIOException(e.getMessage(), e);
    }
  }

  public static <S, C, R> List<String> checkReleases(
      Path directory, Supplier<? extends ReplicaMachine<S, C, R>> machines) {
    Objects.requireNonNull(directory, "checkReleases(…) needs a directory, which is null");
    Objects.requireNonNull(machines, "checkReleases(…) needs state machines, which are null");
    requireTestKit();
    try {
      return new SavedReleases<S, C, R>(machines, LOG::warn).checkAll(directory);
    } catch (IOException e) {
      throw new UncheckedIOException(e.getMessage(), e);
    }
  }

  @Override
  public void saveRelease(Path file) {
    Objects.requireNonNull(file, "saveRelease(…) needs a file, which is null");
    if (replay != null) {
      throw new IllegalStateException(
          "this cluster has the data of production; save the release of one from TestCluster.start(…)");
    }
    requireNoProblem();
    try {
      new SavedReleases<S, C, R>(machines, LOG::warn).save(file, () -> logFor(file));
    } catch (IOException e) {
      throw new UncheckedIOException(e.getMessage(), e);
    }
  }

  private TestLog logFor(Path file) {
    first().tick().join(); // A member announces its names before its first command.
    long last = first().node().read(Consistency.LINEARIZABLE, Moment::slot).join();
    return TestLog.of(file, nodes.ids().stream().map(nodes::disk).toList(), last);
  }

  private static void requireTestKit() {
    try {
      var _ = ClusterFixture.class;
    } catch (NoClassDefFoundError e) {
      throw new IllegalStateException(
          "TestCluster needs io.github.multipaxos:paxos-testkit; add it with the scope test", e);
    }
  }

  @Override
  public Replay<S> replay() {
    if (replay == null) {
      throw new IllegalStateException("nothing was replayed; use TestCluster.from(…) for that");
    }
    return replay;
  }

  @Override
  public void upgrade() {
    first().node().changeMembers(MembershipEdit::upgrade).join();
    // A replica has the version once it has applied the change.
    nodes.ids().forEach(id -> ReplicaHandle.of(replica(id)).millisToDeadline().join());
  }

  @Override
  public void finishMigrations() {
    finishMigrations(() -> {});
  }

  @Override
  public void finishMigrations(Runnable betweenSteps) {
    Objects.requireNonNull(betweenSteps, "finishMigrations(…) needs a task, which is null");
    MigrationRehearsal rehearsal =
        new MigrationRehearsal(this::first, it -> ReplicaHandle.of(it).migrator());
    if (!rehearsal.run(betweenSteps)) {
      rehearsal.requireNoneWaits();
    }
  }

  @Override
  public Replica<S, C, R> replica(int id) {
    return nodes.member(id);
  }

  @Override
  public CompletableFuture<R> propose(C command) {
    return first().propose(command);
  }

  @Override
  public <T> CompletableFuture<T> read(Function<? super S, ? extends T> query) {
    return first().read(query);
  }

  private ReplicaHandle<S, C, R> first() {
    return ReplicaHandle.of(replica(nodes.runningIds().stream().findFirst().orElse(1)));
  }

  @Override
  public void kill(int id) {
    nodes.kill(id);
  }

  @Override
  public void restart(int id) {
    if (!nodes.ids().contains(id)) {
      throw new IllegalArgumentException("the replicas are " + nodes.ids() + ", not " + id);
    }
    nodes.start(id);
  }

  @Override
  public void isolate(int id) {
    nodes.isolate(id);
  }

  @Override
  public void heal() {
    nodes.heal();
  }

  @Override
  public void advanceTime(Duration duration) {
    nodes.stepClocks(duration);
    // The leader learns the clocks from this read. Without a deadline, a real cluster sleeps on.
    boolean isDue = first().millisToDeadline().join().isPresent();
    for (int ticks = 0; isDue; ticks++) {
      if (ticks == MAX_TICKS) {
        throw new AssertionError(
            "nextDeadlineMillis() stays due. In a ReplicaMachine, override onTime(), and poll the timers there in a loop. In a TableMachine, a handler keeps scheduling a timer that is due, or more than 200,000 are due at once");
      }
      first().tick().join();
      isDue = first().millisToDeadline().join().filter(it -> it <= 0).isPresent();
    }
  }

  @Override
  public void close() {
    nodes.close();
    requireNoProblem();
  }

  private void requireNoProblem() {
    if (problem.get() != null) {
      throw new AssertionError(problem.get());
    }
  }
}

package io.github.multipaxos.replica;

import io.github.multipaxos.Consistency;
import io.github.multipaxos.MembershipEdit;
import io.github.multipaxos.Moment;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.replica.check.CheckedMachine;
import io.github.multipaxos.replica.check.MigrationRehearsal;
import io.github.multipaxos.replica.check.SavedReleases;
import io.github.multipaxos.replica.replay.ReplayedNodes;
import io.github.multipaxos.replica.replay.Replayer;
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

/**
 * Three replicas in the process of a test, with logs and a network in memory. It needs {@code
 * paxos-testkit} on the class path.
 *
 * <pre>{@code
 * try (var cluster = TestCluster.start(Stock::new)) {
 *   assertEquals(5, cluster.propose(new Add("pear", 5)).join());
 * }
 * }</pre>
 *
 * <p>Each replica applies every command again to a new and to a used state machine, both restored
 * from a snapshot, and compares the states, results and events. That finds a clock, a random
 * number, a field outside the state, a hash collection in a {@link RecordMachine}, an index that a
 * restart would change, a change in a query or before a refusal, a value that cannot be encoded,
 * and a collection of the state that changes inside an earlier result, unless it is wrapped or in
 * an array. The command and all later operations then fail with a {@code RefusedException} whose
 * code is {@link #CHECK_FAILED}, and {@link #close} throws too. The checks take time in proportion
 * to the state.
 *
 * <p>With {@code paxos-tables-rocksdb} on the class path, the used state machine has its tables on
 * disk, and so has a cluster that starts from data.
 *
 * <p>A cluster that starts {@linkplain #from from the data of production} leaves these checks out.
 *
 * <p>{@link #saveRelease} and {@link #checkReleases} let a build refuse a release that would harm
 * the data of an earlier one.
 *
 * <p>The {@linkplain Replica#client() client} of a replica encodes each query and its result, so a
 * query fails here if it would fail for a remote client.
 *
 * <p>The replicas have no {@linkplain Replica#host host}, and take snapshots only on request. One
 * thread at a time controls the cluster. Its replicas may be used by any thread.
 *
 * <p>The checks miss what has the same effect on a replica and on its copies, which run only
 * milliseconds apart in one JVM: a coarse reading of the system clock, and the iteration order of a
 * hash collection that {@code apply} creates.
 *
 * <p>After a kill of the leader, the next command waits for a new one: up to 30 seconds with {@code
 * propose}, and 5 with a client.
 *
 * @param <S> the type of the state
 * @param <C> the command type
 * @param <R> the result type
 */
public final class TestCluster<S, C, R> implements AutoCloseable {

  /** The code of the failures that the checks cause. */
  public static final String CHECK_FAILED = "CHECK_FAILED";

  private static final Logger LOG = AsyncLogger.of(TestCluster.class);
  private static final int SIZE = 3;
  private static final int MAX_TICKS = 200;

  /** Stands for replicas that support every version, and raise it only on request. */
  private static final int HELD = Integer.MAX_VALUE;

  private final AtomicReference<@Nullable String> problem = new AtomicReference<>();
  private final ClusterFixture<Replica<S, C, R>> nodes;
  private final @Nullable Replay<S> replay;
  private final Supplier<? extends RecordMachine<S, C, R>> machines;

  /** Runs on real time, like the timers of the application that is tested. */
  private static final class Nodes<S, C, R> extends ClusterFixture<Replica<S, C, R>> {
    private final Supplier<? extends RecordMachine<S, C, R>> machines;
    private final AtomicReference<@Nullable String> problem;
    private final AtomicInteger maxVersion;

    Nodes(
        Supplier<? extends RecordMachine<S, C, R>> machines,
        AtomicReference<@Nullable String> problem,
        AtomicInteger maxVersion) {
      super("memory", null);
      this.machines = machines;
      this.problem = problem;
      this.maxVersion = maxVersion;
    }

    /** Keeps the verifier from loading the test kit before its absence can be explained. */
    static <S, C, R> ClusterFixture<Replica<S, C, R>> create(
        Supplier<? extends RecordMachine<S, C, R>> machines,
        AtomicReference<@Nullable String> problem,
        AtomicInteger maxVersion) {
      return new Nodes<>(machines, problem, maxVersion);
    }

    @Override
    protected Replica<S, C, R> launch(int id, Consumer<PaxosNode.Builder<?, ?>> place)
        throws IOException {
      RecordMachine<S, C, R> machine = machines.get();
      var checked =
          new CheckedMachine<>(
              machine, MachineTypes.of(machine), machines, problem, maxVersion.get());
      boolean isHeld = maxVersion.get() == HELD;
      return checked.startInTest(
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

  private TestCluster(Supplier<? extends RecordMachine<S, C, R>> machines, OptionalInt wanted) {
    this.machines = machines;
    RecordMachine<S, C, R> sample = machines.get();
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
          replica(id).millisToDeadline().join();
        }
      }
      var unused =
          new MigrationRehearsal(this::first, Replica::migrator)
              .run(() -> {}); // The tables are empty.
    } catch (RuntimeException | Error e) {
      nodes.close();
      throw e;
    }
  }

  private TestCluster(
      ClusterFixture<Replica<S, C, R>> started,
      Replay<S> replay,
      Supplier<? extends RecordMachine<S, C, R>> machines) {
    this.machines = machines;
    this.nodes = started;
    this.replay = replay;
  }

  /**
   * Starts the replicas 1, 2 and 3 at the newest command version, and waits until they are ready.
   *
   * @param machines creates a new state machine at each call, of which there are many
   */
  public static <S, C, R> TestCluster<S, C, R> start(
      Supplier<? extends RecordMachine<S, C, R>> machines) {
    requireTestKit();
    return new TestCluster<>(machines, OptionalInt.empty());
  }

  /**
   * Starts like {@link #start(Supplier)}, at a command version that stays until {@link #upgrade}.
   *
   * @throws IllegalArgumentException if the state machine has no such version
   */
  public static <S, C, R> TestCluster<S, C, R> start(
      Supplier<? extends RecordMachine<S, C, R>> machines, int commandVersion) {
    requireTestKit();
    return new TestCluster<>(machines, OptionalInt.of(commandVersion));
  }

  /**
   * Starts the replicas 1, 2 and 3 from a backup or a data directory, which is only read. First it
   * replays the log on one state machine, on the calling thread; {@link #replay} has the result.
   *
   * <p>The cluster continues with the slots, the replicated time and the command version of the
   * data. It opens no socket, and does not repeat commands to check them. Its clock stands still
   * during calls of the state machine, so a breakpoint causes no timeout, except in a {@linkplain
   * Replica#client() client}. Otherwise it runs on, so timers fire and stored sessions expire. An
   * outbox is delivered only if the test calls {@link Replica#deliver}.
   *
   * <p>The replay begins at the oldest snapshot for which the log has all later commands, and which
   * needs no {@linkplain RecordMachine#oldestCommandVersion deleted code}. It also checks that the
   * newest snapshot can be restored. It includes the last commands that the member has voted for,
   * although production may never have applied them. An exception that a {@link TableMachine}
   * undoes does not end the replay; see {@link Replay#firstFailure}.
   *
   * <p>The test needs room in {@code java.io.tmpdir} for three snapshots, and heap for four copies
   * of the state. With {@code paxos-tables-rocksdb}, those copies are temporary files too, and
   * {@link Replay#state} can be read only until the cluster closes.
   *
   * @param source a file of {@code paxos backup}, the data directory of a member, or the directory
   *     {@code groups/NAME} in that of a host. The member may be a witness, and may be running
   * @param machines creates a new state machine at each call
   * @throws ReplayError if this release cannot read the data, would be stopped by a command of the
   *     log, or contradicts the last hash on which the cluster has agreed
   * @throws UncheckedIOException if the source is missing or damaged, has the format of another
   *     release of the library, or has a store on disk
   */
  public static <S, C, R> TestCluster<S, C, R> from(
      Path source, Supplier<? extends RecordMachine<S, C, R>> machines) {
    return from(source, machines, ReplayOptions.defaults());
  }

  /**
   * Starts like {@link #from(Path, Supplier)}, after a replay with these options.
   *
   * @throws IllegalArgumentException if the replay is to stop at a slot that the data does not have
   */
  public static <S, C, R> TestCluster<S, C, R> from(
      Path source, Supplier<? extends RecordMachine<S, C, R>> machines, ReplayOptions options) {
    Objects.requireNonNull(source, "from(…) needs a backup or a directory, which is null");
    Objects.requireNonNull(options, "from(…) needs options, which are null");
    requireTestKit();
    try {
      Replayer.Outcome<S> done = Replayer.replay(source, machines, options.plan(), SIZE);
      return new TestCluster<>(
          ReplayedNodes.start(done, machines, options.plan()), done.replay(), machines);
    } catch (IOException e) {
      throw new UncheckedIOException(e.getMessage(), e);
    }
  }

  /**
   * Checks that this code may be deployed after each release that was {@linkplain #saveRelease
   * saved} in a directory or below it. It starts no cluster.
   *
   * <p>The types are checked as a member checks them, whatever the saved tests have done. Then each
   * saved log is replayed. The values in the state must be the saved ones, whatever {@code
   * digestVersion()} returns. So must the result or the code of each command, and no saved event
   * may be missing. A change of behavior is thus found only if a saved test has run into it. The
   * types of results and events are checked like those of commands.
   *
   * <p>If this code has deleted a command version or a migration, the replay begins after the last
   * slot that needs it. Some saved test of an earlier release must have a command after that slot.
   *
   * <p>Hidden files, {@code README*}, {@code *.md}, {@code Thumbs.db} and {@code desktop.ini} are
   * ignored. Every other file must be a saved release of this state machine.
   *
   * @param machines creates a new state machine at each call
   * @return the simple names of the commands that have succeeded in no saved test, and whose
   *     behavior is therefore unchecked. They are also logged as a warning
   * @throws AssertionError for the first harmful change; the message has the remedy
   * @throws UncheckedIOException if the directory is missing or has no release, or if a file is
   *     damaged, is no release, or has the format of a later release of the library
   */
  public static <S, C, R> List<String> checkReleases(
      Path directory, Supplier<? extends RecordMachine<S, C, R>> machines) {
    Objects.requireNonNull(directory, "checkReleases(…) needs a directory, which is null");
    Objects.requireNonNull(machines, "checkReleases(…) needs state machines, which are null");
    requireTestKit();
    try {
      return new SavedReleases<S, C, R>(machines, LOG::warn).checkAll(directory);
    } catch (IOException e) {
      throw new UncheckedIOException(e.getMessage(), e);
    }
  }

  /**
   * Saves the types of this release, and all that the test has done so far, for {@link
   * #checkReleases}. Commit the file, which is binary. The running replica with the lowest id must
   * reach a majority.
   *
   * <p>A file that exists is never written again, even if the test has changed. This code is then
   * checked against it, and a warning is logged if the types or versions differ in a safe way. Pass
   * a new name for each release that you deploy.
   *
   * @param file such as {@code src/test/releases/1.4}; missing directories are created
   * @throws AssertionError if the file exists and this code must not be deployed after it, or if a
   *     check of this cluster has failed
   * @throws IllegalStateException if the cluster has started {@linkplain #from from data}, or if
   *     snapshots or an erasure have replaced a part of its log
   * @throws UncheckedIOException if the file cannot be written, or exists and is no intact release
   */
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
      Class.forName("io.github.multipaxos.testkit.cluster.ClusterFixture");
    } catch (ClassNotFoundException e) {
      throw new IllegalStateException(
          "TestCluster needs io.github.multipaxos:paxos-testkit; add it with the scope test", e);
    }
  }

  /**
   * Returns what {@link #from} has found in the data.
   *
   * @throws IllegalStateException if the cluster has started without data
   */
  public Replay<S> replay() {
    if (replay == null) {
      throw new IllegalStateException("nothing was replayed; use TestCluster.from(…) for that");
    }
    return replay;
  }

  /**
   * Raises the command version to the newest one of the state machine, as a deployment on all
   * members does. Only a cluster {@linkplain #from from data} or {@linkplain #start(Supplier, int)
   * at an older version} needs that. All replicas must run.
   */
  public void upgrade() {
    first().node().changeMembers(MembershipEdit::upgrade).join();
    // A replica has the version once it has applied the change.
    nodes.ids().forEach(id -> replica(id).millisToDeadline().join());
  }

  /**
   * Runs the {@linkplain TableMachine#declareMigration migrations} of the active command version to
   * their end. A test cluster begins without unfinished ones, unless it starts {@linkplain #from
   * from data}. After {@link #upgrade}, only this method runs them.
   *
   * @throws AssertionError if the function of a migration throws; the message names the row
   * @throws IllegalStateException if none is due, and one waits for {@link #upgrade}
   */
  public void finishMigrations() {
    finishMigrations(() -> {});
  }

  /**
   * Runs the migrations like {@link #finishMigrations()}, and lets the test work on the half
   * migrated state. Use it to change and read rows on both sides of the migration, and afterwards
   * assert that every row has the new form. That finds a command which ignores {@link
   * io.github.multipaxos.table.Table#hasMigrated}.
   *
   * @param betweenSteps runs after each step, on this thread. A table of up to 100 rows gets a step
   *     for each row, and a larger one about 100 steps, or more if those would change over 1 MiB
   *     each
   */
  public void finishMigrations(Runnable betweenSteps) {
    Objects.requireNonNull(betweenSteps, "finishMigrations(…) needs a task, which is null");
    MigrationRehearsal rehearsal = new MigrationRehearsal(this::first, Replica::migrator);
    if (!rehearsal.run(betweenSteps)) {
      rehearsal.requireNoneWaits();
    }
  }

  /** Returns a running replica, to pass to the code under test. */
  public Replica<S, C, R> replica(int id) {
    return nodes.member(id);
  }

  /** {@linkplain Replica#propose(Object) Proposes} on the running replica with the lowest id. */
  public CompletableFuture<R> propose(C command) {
    return first().propose(command);
  }

  /** {@linkplain Replica#read(Function) Reads} on the running replica with the lowest id. */
  public <T> CompletableFuture<T> read(Function<? super S, ? extends T> query) {
    return first().read(query);
  }

  private Replica<S, C, R> first() {
    return replica(nodes.runningIds().stream().findFirst().orElse(1));
  }

  /** Cuts the power of a replica. Records that its log has not synced are lost. */
  public void kill(int id) {
    nodes.kill(id);
  }

  /**
   * Starts a killed replica again, with a new state machine and with what its disk has kept.
   *
   * <p>It is a new {@link Replica}, so register its deliveries and leader tasks again.
   */
  public void restart(int id) {
    if (!nodes.ids().contains(id)) {
      throw new IllegalArgumentException("the replicas are " + nodes.ids() + ", not " + id);
    }
    nodes.start(id);
  }

  /** Cuts all links of a replica, which keeps running. */
  public void isolate(int id) {
    nodes.isolate(id);
  }

  /** Restores all links. */
  public void heal() {
    nodes.heal();
  }

  /**
   * Sets the wall clocks forward, and waits until the timers that are then due have fired. The
   * running replica with the lowest id must reach a majority.
   */
  public void advanceTime(Duration duration) {
    nodes.stepClocks(duration);
    // The leader learns the clocks from this read. Without a deadline, a real cluster sleeps on.
    boolean isDue = first().millisToDeadline().join().isPresent();
    for (int ticks = 0; isDue; ticks++) {
      if (ticks == MAX_TICKS) {
        throw new AssertionError(
            "nextDeadlineMillis() stays due. In a RecordMachine, override onTime(), and poll the timers there in a loop. In a TableMachine, a handler keeps scheduling a timer that is due, or more than 200,000 are due at once");
      }
      first().tick().join();
      isDue = first().millisToDeadline().join().filter(it -> it <= 0).isPresent();
    }
  }

  /**
   * Stops all replicas.
   *
   * @throws AssertionError if a check has failed
   */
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

package io.github.multipaxos.replica;

import io.github.multipaxos.replica.check.CheckedCluster;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;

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
public interface TestCluster<S, C, R> extends AutoCloseable {

  /** The code of the failures that the checks cause. */
  String CHECK_FAILED = "CHECK_FAILED";

  /**
   * Starts the replicas 1, 2 and 3 at the newest command version, and waits until they are ready.
   *
   * @param machines creates a new state machine at each call, of which there are many
   */
  static <S, C, R> TestCluster<S, C, R> start(
      Supplier<? extends ReplicaMachine<S, C, R>> machines) {
    return CheckedCluster.start(machines);
  }

  /**
   * Starts like {@link #start(Supplier)}, at a command version that stays until {@link #upgrade}.
   *
   * @throws IllegalArgumentException if the state machine has no such version
   */
  static <S, C, R> TestCluster<S, C, R> start(
      Supplier<? extends ReplicaMachine<S, C, R>> machines, int commandVersion) {
    return CheckedCluster.start(machines, commandVersion);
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
  static <S, C, R> TestCluster<S, C, R> from(
      Path source, Supplier<? extends ReplicaMachine<S, C, R>> machines) {
    return from(source, machines, ReplayOptions.defaults());
  }

  /**
   * Starts like {@link #from(Path, Supplier)}, after a replay with these options.
   *
   * @throws IllegalArgumentException if the replay is to stop at a slot that the data does not have
   */
  static <S, C, R> TestCluster<S, C, R> from(
      Path source, Supplier<? extends ReplicaMachine<S, C, R>> machines, ReplayOptions options) {
    Objects.requireNonNull(options, "from(…) needs options, which are null");
    return CheckedCluster.from(source, machines, options.plan());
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
  static <S, C, R> List<String> checkReleases(
      Path directory, Supplier<? extends ReplicaMachine<S, C, R>> machines) {
    return CheckedCluster.checkReleases(directory, machines);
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
  void saveRelease(Path file);

  /**
   * Returns what {@link #from} has found in the data.
   *
   * @throws IllegalStateException if the cluster has started without data
   */
  Replay<S> replay();

  /**
   * Raises the command version to the newest one of the state machine, as a deployment on all
   * members does. Only a cluster {@linkplain #from from data} or {@linkplain #start(Supplier, int)
   * at an older version} needs that. All replicas must run.
   */
  void upgrade();

  /**
   * Runs the {@linkplain TableMachine#declareMigration migrations} of the active command version to
   * their end. A test cluster begins without unfinished ones, unless it starts {@linkplain #from
   * from data}. After {@link #upgrade}, only this method runs them.
   *
   * @throws AssertionError if the function of a migration throws; the message names the row
   * @throws IllegalStateException if none is due, and one waits for {@link #upgrade}
   */
  void finishMigrations();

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
  void finishMigrations(Runnable betweenSteps);

  /** Returns a running replica, to pass to the code under test. */
  Replica<S, C, R> replica(int id);

  /** {@linkplain Replica#propose(Object) Proposes} on the running replica with the lowest id. */
  CompletableFuture<R> propose(C command);

  /** {@linkplain Replica#read(Function) Reads} on the running replica with the lowest id. */
  <T> CompletableFuture<T> read(Function<? super S, ? extends T> query);

  /** Cuts the power of a replica. Records that its log has not synced are lost. */
  void kill(int id);

  /**
   * Starts a killed replica again, with a new state machine and with what its disk has kept.
   *
   * <p>It is a new {@link Replica}, so register its deliveries and leader tasks again.
   */
  void restart(int id);

  /** Cuts all links of a replica, which keeps running. */
  void isolate(int id);

  /** Restores all links. */
  void heal();

  /**
   * Sets the wall clocks forward, and waits until the timers that are then due have fired. The
   * running replica with the lowest id must reach a majority.
   */
  void advanceTime(Duration duration);

  /**
   * Stops all replicas.
   *
   * @throws AssertionError if a check has failed
   */
  @Override
  void close();
}

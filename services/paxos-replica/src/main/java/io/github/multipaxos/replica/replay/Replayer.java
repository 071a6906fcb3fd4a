package io.github.multipaxos.replica.replay;

import io.github.multipaxos.Moment;
import io.github.multipaxos.log.tool.StoredData;
import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.node.base.StateMachineFailure;
import io.github.multipaxos.replica.Replay;
import io.github.multipaxos.replica.ReplayError;
import io.github.multipaxos.replica.ReplicaMachine;
import io.github.multipaxos.replica.TestCluster;
import io.github.multipaxos.replica.member.ReplicaHandle;
import io.github.multipaxos.replica.run.ReplayPlan;
import io.github.multipaxos.table.store.Backing;
import io.github.multipaxos.testkit.memory.MemoryDisk;
import io.github.multipaxos.testkit.replay.LogReplay;
import io.github.multipaxos.wrapper.CommandName;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Replays stored data on one new state machine, on the calling thread.
 *
 * @param <S> the type of the state
 * @param <C> the command type
 * @param <R> the result type
 */
public final class Replayer<S, C, R> {

  private static final Logger LOG = AsyncLogger.of(TestCluster.class);

  /** A replay that has succeeded, and the disks from which a cluster continues it. */
  public record Outcome<S>(Replay<S> replay, List<MemoryDisk> disks, AutoCloseable files) {}

  private final StoredData data;
  private final ReplayedMachine<S, C, R> machine;
  private final LogReplay<?, ?> log;
  private final ReplayReport report;
  private final long start;

  private Replayer(
      StoredData data,
      ReplicaMachine<S, C, R> fresh,
      ReplayPlan options,
      long start,
      List<CommandName> skipped)
      throws IOException {
    this.data = data;
    this.start = start;
    ReplayedMachine<S, C, R> served = new ReplayedMachine<>(fresh, options.followed());
    machine = served;
    log =
        LogReplay.of(
            data,
            place -> ReplicaHandle.startServing(served, options.limits(), place).close(),
            skipped,
            served::commands);
    report = new ReplayReport(data, start, served, log);
  }

  /**
   * Replays a backup or a directory for a cluster of {@code size} members.
   *
   * @throws IOException if the files cannot be used, whatever the release is
   * @throws ReplayError if this release fails on them
   */
  public static <S, C, R> Outcome<S> replay(
      Path source,
      Supplier<? extends ReplicaMachine<S, C, R>> machines,
      ReplayPlan options,
      int size)
      throws IOException {
    StoredData data = StoredData.open(source, null, line -> LOG.info("{}: {}", source, line));
    long newest = data.newestSnapshot();
    List<Long> starts = options.beginsAtNewest() ? List.of(newest) : data.starts();
    long stop = options.stopSlot();
    requireReplayable(data, starts.get(0), stop);
    List<Long> older = starts.stream().filter(it -> it != newest).toList();
    Outcome<S> done = older.isEmpty() ? null : fromOlder(data, machines, options, size, older);
    return done != null
        ? done
        : new Replayer<>(data, machines.get(), options, newest, List.of())
            .runOrClose(stop, size, null);
  }

  /** Returns null if only the newest snapshot needs no code that the release has deleted. */
  private static <S, C, R> @Nullable Outcome<S> fromOlder(
      StoredData data,
      Supplier<? extends ReplicaMachine<S, C, R>> machines,
      ReplayPlan options,
      int size,
      List<Long> starts)
      throws IOException {
    long newest = data.newestSnapshot();
    long stop = options.stopSlot();
    // A restart reads the newest snapshot, which also knows all commands that were skipped.
    Replayer<S, C, R> restarted = new Replayer<>(data, machines.get(), options, newest, List.of());
    try {
      List<CommandName> skipped = restarted.restore().skipped();
      for (int i = 0; i < starts.size(); i++) {
        var attempt = new Replayer<S, C, R>(data, machines.get(), options, starts.get(i), skipped);
        long next = i + 1 < starts.size() ? starts.get(i + 1) : newest;
        try {
          return attempt.runOrClose(stop, size, restarted.machine);
        } catch (ReplayError e) {
          boolean isNextOfUse = attempt.log.moment().slot() < next && (stop == 0 || stop > next);
          if (attempt.log.need().isEmpty() || !isNextOfUse) { // rule RL10
            throw e;
          }
        }
      }
      return null;
    } finally {
      restarted.machine.closeFiles();
    }
  }

  private Outcome<S> runOrClose(long stop, int size, @Nullable ReplayedMachine<S, C, R> newest)
      throws IOException {
    try {
      return run(stop, size, newest);
    } catch (IOException | RuntimeException | Error e) {
      machine.closeFiles();
      throw e;
    }
  }

  /**
   * Returns the last slot to replay. A member that has crashed has not recorded its last commands
   * as chosen, although they may have been acknowledged, or have caused the crash.
   */
  private static long endOf(StoredData data) {
    return data.chosenThrough() + data.openVotes().size();
  }

  private static void requireReplayable(StoredData data, long start, long stop) throws IOException {
    long end = endOf(data);
    if (data.hasStore()) {
      throw new IOException(
          data.path()
              + " has a store on disk, and TestCluster runs only a TableMachine or a RecordMachine;"
              + " try the release on a cluster that you restore from a backup");
    } else if (stop == 0 && data.settledThrough() > end) {
      throw new IOException(
          "%s lacks slot %d, although its log goes on to slot %d%s. Use the directory of another member, or a backup"
              .formatted(
                  data.path(),
                  end + 1,
                  data.settledThrough(),
                  data.damage().isEmpty() ? "" : " (" + data.damage().get(0) + ")"));
    } else if (stop != 0 && (stop <= start || stop > end + 1)) {
      throw new IllegalArgumentException(
          "cannot stop before slot %d, because the replay of %s begins with the state after slot %d and ends after slot %d; use %s"
              .formatted(
                  stop,
                  data.path(),
                  start,
                  end,
                  stop <= start ? "an older copy of a data directory" : "a later copy"));
    }
  }

  private LogReplay<?, ?> restore() throws IOException {
    machine.moveToTemporaryFiles(Backing.BATCH_BYTES);
    try {
      log.restore(start);
      return log;
    } catch (StateMachineFailure e) {
      throw report.unreadable(e.summary(), e.getCause());
    }
  }

  /**
   * Replays the log.
   *
   * @param newest has restored the newest snapshot; null if the replay begins there
   */
  private Outcome<S> run(long stop, int size, @Nullable ReplayedMachine<S, C, R> newest)
      throws IOException {
    restore();
    machine.runner().setRunning(true);
    try {
      long last = stop == 0 ? endOf(data) : stop - 1;
      if (newest != null && data.newestSnapshot() <= last) {
        log.applyThrough(data.newestSnapshot());
        log.onSnapshot(machine.differenceFrom(newest));
      }
      log.applyThrough(last);
      String refusal = log.refusalOfMigrations().or(log::refusal).orElse(null);
      if (refusal != null) {
        throw report.unreadable(refusal, null);
      }
      Replay<S> replay = report.finished(machine.read(it -> it));
      LOG.info("{}", replay);
      return new Outcome<>(replay, log.save().disks(size), machine::closeFiles);
    } catch (StateMachineFailure e) {
      throw stoppedBy(e);
    } finally {
      machine.runner().setRunning(false);
    }
  }

  private ReplayError stoppedBy(StateMachineFailure failure) {
    Throwable cause = failure.getCause();
    Replay.Failure thrown = machine.fatal();
    if (thrown != null) {
      return report.stopped(thrown, null);
    } else if (cause == null) {
      return report.unreadable(failure.summary(), null);
    }
    Moment last = log.moment();
    Moment at = new Moment(last.slot() + 1, last.timeMillis(), last.commandVersion());
    return report.stopped(
        new Replay.Failure(at, "reading a command", null, cause),
        log.refusal().orElse(failure.summary()));
  }
}

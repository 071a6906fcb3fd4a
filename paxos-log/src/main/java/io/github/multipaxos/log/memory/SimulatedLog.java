package io.github.multipaxos.log.memory;

import io.github.multipaxos.log.FileLog;
import io.github.multipaxos.log.FileLogOptions;
import io.github.multipaxos.log.engine.OpenLog;
import io.github.multipaxos.log.file.LogScheduler;
import io.github.multipaxos.log.file.StorageDirectory;
import io.github.multipaxos.log.open.DirectoryLog;
import java.util.function.LongSupplier;

/**
 * Creates the production log on simulated storage and threads. These types are internal, so {@link
 * FileLog} must not have a public method that takes them.
 */
public final class SimulatedLog {

  private SimulatedLog() {}

  /**
   * Returns a log that uses the given storage and scheduler.
   *
   * @param scheduler runs the writes and background tasks of this log; must not be shared with
   *     another log
   * @param randomNumbers generates the random id of a new data directory (its incarnation) and the
   *     random id of each boot
   */
  public static FileLog in(
      StorageDirectory directory,
      FileLogOptions options,
      LogScheduler scheduler,
      LongSupplier randomNumbers) {
    return of(new OpenLog.Setup(directory, options, scheduler, randomNumbers));
  }

  /** Returns a log with the given setup. */
  public static FileLog of(OpenLog.Setup setup) {
    return new DirectoryLog(setup);
  }
}

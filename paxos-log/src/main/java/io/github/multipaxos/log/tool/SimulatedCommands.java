package io.github.multipaxos.log.tool;

import io.github.multipaxos.Backup;
import io.github.multipaxos.log.FileLogOptions;
import io.github.multipaxos.log.engine.OpenLog;
import io.github.multipaxos.log.file.DiskDirectory;
import io.github.multipaxos.log.file.LogScheduler;
import io.github.multipaxos.model.ClusterId;
import io.github.multipaxos.model.NodeId;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;

/**
 * Writes the directory of a new cluster as {@code paxos restore} and {@code paxos recover} do, but
 * on any file system, and without their threads, clock and random numbers.
 *
 * @param scheduler writes before its {@code wake} returns, because the commands wait for the log
 * @param cluster the name of the new cluster
 * @param target the directory to create
 */
public record SimulatedCommands(
    FileLogOptions options,
    LogScheduler scheduler,
    LongSupplier randomNumbers,
    ClusterId cluster,
    Path target) {

  /** Restores a backup, and returns the id of the first member. */
  public NodeId restore(Path file, Instant now) throws IOException {
    long slot = RestoredCluster.slotAfter(Backup.verify(file), now);
    RestoredCluster history = new RestoredCluster(file, slot, line -> {});
    return write(history.firstMember(), history, target);
  }

  /** Restores a backup with the threads and the clock of the command, for tests in real time. */
  public static void restoreInRealTime(Path file, ClusterId cluster, Path target)
      throws IOException {
    long slot = RestoredCluster.slotAfter(Backup.verify(file), Instant.now());
    RestoredCluster history = new RestoredCluster(file, slot, line -> {});
    new NewCluster(cluster, history.firstMember(), target).write(history, "", line -> {});
  }

  /** Recovers from one data directory, and returns the id of the first member. */
  public NodeId recover(Path directory) throws IOException {
    SurvivingHistory history = new SurvivingHistory(List.of(Survivor.in(directory, line -> {})));
    history.requireAnythingKept();
    return write(history.successor(), new RecoveredCluster(history, line -> {}), target);
  }

  /**
   * Recovers groups of the directory {@code target} in place, or completes such a recovery.
   *
   * @param groups their names; main stands for the directory itself
   * @param isWholeHost whether to do as with {@code --all}
   */
  public void recoverInPlace(List<String> groups, boolean isWholeHost) throws IOException {
    try (InPlaceRecovery recovery = InPlaceRecovery.lock(target)) {
      recovery.resume(cluster.name());
      RecoverySource.check(target);
      Map<String, InPlaceRecovery.Writer> writers = new LinkedHashMap<>();
      for (String group : groups) {
        Survivor old = Survivor.inLocked(new HostDirectory(target).of(group), line -> {});
        SurvivingHistory history = new SurvivingHistory(List.of(old));
        RecoveredCluster data = new RecoveredCluster(history, line -> {});
        if (!old.identity().cluster().equals(cluster)) {
          writers.put(group, to -> write(history.successor(), data, to));
        }
      }
      if (!writers.isEmpty()) {
        recovery.replace(cluster.name(), isWholeHost, writers);
      }
    }
  }

  private NodeId write(NodeId node, NewCluster.HistorySource history, Path to) throws IOException {
    new NewCluster(cluster, node, to)
        .write(
            history,
            "",
            line -> {},
            it -> new OpenLog.Setup(new DiskDirectory(it), options, scheduler, randomNumbers));
    return node;
  }
}

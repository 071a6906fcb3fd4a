package io.github.multipaxos.replica.simulation;

import io.github.multipaxos.Backup;
import io.github.multipaxos.files.FileTrees;
import io.github.multipaxos.log.FileLog;
import io.github.multipaxos.log.FileLogOptions;
import io.github.multipaxos.log.file.LogScheduler;
import io.github.multipaxos.log.tool.RestoredCluster;
import io.github.multipaxos.log.tool.SimulatedCommands;
import io.github.multipaxos.model.ClusterId;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.SnapshotId;
import io.github.multipaxos.record.LogRecord;
import io.github.multipaxos.spi.DurableLog;
import io.github.multipaxos.testkit.memory.MemoryDisk;
import io.github.multipaxos.testkit.memory.MemoryLog;
import io.github.multipaxos.testkit.simulation.RandomSource;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Restores a backup as {@code paxos restore} does, and moves the result to a disk in memory. */
final class Backups {

  /** The first member of a restored cluster. */
  record Restored(int id, MemoryDisk disk) {}

  private static final DurableLog.FailureListener IGNORED = (reason, cause) -> {};

  private Backups() {}

  /** Returns whether the command accepts a clock without {@code --trust-clock}. */
  static boolean accepts(byte[] backup, Instant now) throws IOException {
    Path file = Files.write(Files.createTempFile("backup", ""), backup);
    Instant written = RestoredCluster.written(file, Backup.verify(file));
    Files.delete(file);
    try {
      RestoredCluster.requireClock(written, now);
      return true;
    } catch (IOException refused) {
      return false;
    }
  }

  static Restored restore(byte[] backup, String name, Instant now, RandomSource random)
      throws IOException {
    Path home = Files.createTempDirectory("restore");
    try {
      ClusterId cluster = new ClusterId(name);
      Path data = home.resolve("data");
      NodeId first =
          new SimulatedCommands(
                  FileLogOptions.DEFAULT, new AtOnce(), random::nextLong, cluster, data)
              .restore(Files.write(home.resolve("backup"), backup), now);
      return new Restored(first.value(), copy(data, cluster, first));
    } finally {
      FileTrees.delete(home);
    }
  }

  private static MemoryDisk copy(Path data, ClusterId cluster, NodeId node) throws IOException {
    List<LogRecord> records = new ArrayList<>();
    try (FileLog from = FileLog.in(data)) {
      MemoryDisk disk =
          new MemoryDisk(
              from.open(cluster, node, Set.of(node), records::add, IGNORED).incarnation());
      SnapshotId snapshot = from.snapshots().list().get(0);
      try (MemoryLog to = MemoryLog.stepped(disk);
          InputStream in = from.snapshots().open(snapshot).orElseThrow()) {
        to.open(cluster, node, Set.of(node), it -> {}, IGNORED);
        var draft = to.snapshots().begin(snapshot.slot());
        byte[] content = in.readAllBytes();
        draft.write(content, 0, content.length);
        draft.finish();
        to.append(records, () -> {});
      }
      return disk;
    }
  }

  /** Writes on the calling thread, because the command waits for the log. */
  private static final class AtOnce implements LogScheduler {
    private Work work;

    @Override
    public void start(String name, Work started) {
      work = started;
    }

    @Override
    public void wake() {
      while (work != null && work.writePending()) {
        // Each call writes a part.
      }
    }

    @Override
    public void runInBackground(Runnable task) {
      task.run();
    }

    @Override
    public void schedule(Duration delay, Runnable task) {}

    @Override
    public void stop() {}
  }
}

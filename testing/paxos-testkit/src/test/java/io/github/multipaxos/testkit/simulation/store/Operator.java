package io.github.multipaxos.testkit.simulation.store;

import io.github.multipaxos.Backup;
import io.github.multipaxos.log.file.DiskDirectory;
import io.github.multipaxos.log.file.LogScheduler;
import io.github.multipaxos.log.tool.SimulatedCommands;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.testkit.simulation.SimulationFailure;
import io.github.multipaxos.testkit.simulation.filesystem.SimulatedFileSystem;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Takes backups, and continues a lost cluster from one of them or from a surviving directory. */
final class Operator {
  private final StoreSite site;
  private @Nullable Saved newest;

  /** A backup, and how many commands were acknowledged before it was requested. */
  private record Saved(SimulatedFileSystem disks, Path file, int commands) {}

  /** Does the work of a log's threads at once. */
  static final class Immediate implements LogScheduler {
    private @Nullable Work work;

    @Override
    public void start(String name, Work started) {
      work = started;
    }

    @Override
    public void wake() {
      boolean hasMore = true;
      while (hasMore && work != null) {
        hasMore = work.writePending();
      }
    }

    @Override
    public void runInBackground(Runnable task) {
      task.run();
    }

    @Override
    public void schedule(Duration delay, Runnable task) {}

    @Override
    public void stop() {
      work = null;
    }
  }

  Operator(StoreSite site) {
    this.site = site;
  }

  /** Asks a member for a backup, and keeps it on a spare machine. A failure is allowed. */
  void backUp(Machine machine) {
    int commands = machine.cluster().history().acknowledged();
    machine
        .process()
        .ifPresent(
            process -> {
              var _ = process.node().backup().thenAccept(stream -> save(machine, stream, commands));
            });
  }

  private void save(Machine machine, InputStream stream, int commands) {
    SimulatedFileSystem spare = machine.cluster().newDisks();
    Path file = spare.getPath("/two/backup");
    try (stream) {
      Backup.save(stream, file);
      spare.losePower();
      newest = new Saved(spare, file, commands);
      site.count(machine, "backup taken");
    } catch (IOException e) {
      site.tell("the backup of " + machine + " fails: " + e.getMessage());
    }
  }

  /** Ends a cluster, and returns its successor; empty if nothing is left of it. */
  Optional<Cluster> replace(Cluster lost) {
    lost.machines().forEach(Machine::switchOff);
    Machine survivor = site.random().pick(lost.machines());
    Saved backup = newest;
    newest = null;
    try {
      if (backup != null && (survivor.isDamaged() || site.random().chance(0.5))) {
        return Optional.of(restore(lost.successor(backup.commands), backup));
      }
      return survivor.isDamaged()
          ? Optional.empty()
          : Optional.of(recover(lost.successor(survivor.savedCommands()), survivor));
    } catch (IOException e) {
      throw new SimulationFailure("I27", "no cluster can be made of intact files: " + e);
    }
  }

  private Cluster restore(Cluster next, Saved backup) throws IOException {
    site.count(next.name(), "restored");
    Instant now = Instant.ofEpochMilli(site.driver().wallMillis());
    return begin(next, commands(next, backup.disks).restore(backup.file, now), backup.disks);
  }

  private Cluster recover(Cluster next, Machine survivor) throws IOException {
    site.count(next.name() + " from " + survivor, "recovered");
    return begin(
        next, commands(next, survivor.disks()).recover(survivor.dataPath()), survivor.disks());
  }

  private SimulatedCommands commands(Cluster next, SimulatedFileSystem disks) throws IOException {
    if (site.random().chance(0.5)) {
      new DiskDirectory(next.dataPath(disks))
          .create(); // the commands fill an existing one in another way
    }
    return new SimulatedCommands(
        next.logOptions(),
        new Immediate(),
        site.random()::nextLong,
        next.name(),
        next.dataPath(disks));
  }

  private Cluster begin(Cluster next, NodeId first, SimulatedFileSystem disks) {
    if (site.random().chance(0.5)) {
      disks.losePower();
    }
    next.continueAs(first, disks);
    return next;
  }
}

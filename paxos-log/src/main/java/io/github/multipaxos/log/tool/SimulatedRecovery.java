package io.github.multipaxos.log.tool;

import io.github.multipaxos.log.file.StorageDirectory;
import io.github.multipaxos.log.inspect.NoHistoryException;
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.Vote;
import io.github.multipaxos.spi.DurableLog;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** Runs the reading, merging and copying of {@code paxos recover} on simulated storage. */
public final class SimulatedRecovery {

  private final SurvivingHistory history;

  /** A data directory that has been read. It can be given to any number of recoveries. */
  public static final class Directory {
    private final Survivor survivor;

    /**
     * Reads a data directory, which must not change afterwards.
     *
     * @throws IOException if the command refuses it
     */
    public Directory(StorageDirectory files) throws IOException {
      this.survivor = Survivor.in(files);
    }

    /** Returns the latest vote in a slot that the node did not know to be chosen. */
    public Optional<Vote> openVoteIn(long slot) {
      return Optional.ofNullable(survivor.state().votes().get(slot));
    }

    /** Returns whether a directory was refused only because it has nothing to recover. */
    public static boolean lacksHistory(IOException refusal) {
      return refusal instanceof NoHistoryException;
    }
  }

  /**
   * Merges directories, as the command does.
   *
   * @throws IOException if the command refuses to merge them
   */
  public SimulatedRecovery(List<Directory> directories) throws IOException {
    this.history = new SurvivingHistory(directories.stream().map(it -> it.survivor).toList());
  }

  /** Appends the recovered history to an open, empty log. */
  public void writeTo(DurableLog log) throws IOException {
    new RecoveredCluster(history, progress -> {})
        .copyTo(log.snapshots(), record -> log.append(List.of(record), () -> {}));
  }

  /** Returns the last slot of the recovered history. */
  public long throughSlot() {
    return history.throughSlot();
  }

  /** Returns the last slot before the first vote that is kept without proof. */
  public long provedThrough() {
    return history.provedThrough();
  }

  /** Returns the configuration after the last slot. */
  public ClusterConfiguration members() {
    return history.members();
  }

  /** Returns whether the report says that no acknowledged command is lost. */
  public boolean isComplete() {
    return history.isComplete();
  }

  /** Returns the report that the command prints. */
  public String report() {
    return new RecoveryReport(history).text();
  }
}

package io.github.multipaxos.log.tool;

import io.github.multipaxos.log.FileLogOptions;
import io.github.multipaxos.log.engine.OpenLog;
import io.github.multipaxos.log.format.KeptFiles;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.ClusterId;
import io.github.multipaxos.model.Decree.StopSign;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.record.LogRecord;
import io.github.multipaxos.spi.DurableLog.FailureListener;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Creates the data directory of the first member of a new cluster. The new cluster starts with the
 * data of an old cluster. The new cluster has a different name, so no member of the old cluster can
 * connect to it. Its first member has a node id that has never been used.
 *
 * <p>Everything is written to a {@link StagedDirectory}, so an interrupted command can be repeated.
 *
 * @param cluster the name of the new cluster
 * @param node the id of its first member
 * @param target the directory to create
 */
public record NewCluster(ClusterId cluster, NodeId node, Path target) {

  /** The name of the file that records where the new cluster's data was copied from. */
  public static final String ORIGIN = KeptFiles.ORIGIN;

  /** A holder learns of the end of its cluster only by its own clock. */
  public static final String OLD_CLIENTS =
      "stop the old members. Then stop their clients, or wait for the longest time to live of their"
          + " sessions plus the lock delay. Until then, a client may use a lock that the new cluster"
          + " grants to another";

  /** Makes {@code target} absolute. */
  public NewCluster {
    target = target.toAbsolutePath().normalize();
  }

  /** Returns the same cluster in another directory. */
  public NewCluster in(Path directory) {
    return new NewCluster(cluster, node, directory);
  }

  /** Returns the new directory, cluster name, node id and precaution for JSON output. */
  public Map<String, Object> data() {
    return Map.of(
        "directory",
        target.toString(),
        "cluster",
        cluster.name(),
        "node",
        node.value(),
        "beforeStart",
        OLD_CLIENTS);
  }

  /** Returns how to start the first member, with options that never found another cluster. */
  public String howToStart() {
    return String.format(
        "start node %1$s of cluster %2$s with this directory and itself as the only member. Use"
            + " these settings at every start:%n%3$s"
            + "then: start each further node on an empty directory, with a higher id, cluster=%2$s,"
            + " and join-as=HOST:PORT in place of members and existing. Add it with 'paxos members"
            + " add ID HOST:PORT'%n%4$s",
        node, cluster, settings(node.value(), cluster.name(), target), notes(cluster.name()));
  }

  /** Returns the lines of a settings file for the first member of a new cluster. */
  public static String settings(int id, String cluster, Path data) {
    return String.format(
        "  id=%1$s%n  cluster=%2$s%n  members=%1$s=HOST:PORT%n  data=%3$s%n  existing=true%n",
        id, cluster, data.toAbsolutePath().normalize());
  }

  /** Returns what only some readers of the next steps need, without a final line break. */
  public static String notes(String cluster) {
    return String.format(
        "note: do not repeat this command for the other members: each directory that it writes is"
            + " a separate cluster%n"
            + "note: if the service runs as another user than the owner of this directory, give it"
            + " the directory with 'chown -R'%n"
            + "note: certificates with a paxos:// URI must be issued again, as paxos://%s/ID%n"
            + "note: kv-server and the coordination server take these settings as flags, such as"
            + " --existing and --join-as. Outside a fleet, their --id is that of the node in this directory",
        cluster);
  }

  /** The source of the snapshot and log entries with which the new cluster begins. */
  interface HistorySource {
    /**
     * Copies the old cluster's data into the new log. May return before the records are durable.
     */
    HistoryEnd writeTo(OpenLog log) throws IOException;
  }

  /**
   * The last slot and the configuration of the data that was copied into the new cluster.
   *
   * @param slot the last slot
   * @param members the configuration in effect after that slot
   * @param nextEpoch a configuration number (epoch) higher than every known epoch of the old
   *     cluster
   */
  record HistoryEnd(long slot, ClusterConfiguration members, long nextEpoch) {}

  /**
   * Creates the data directory, and copies the old cluster's data into it.
   *
   * @param origin the text that follows the date and the user in the file {@link #ORIGIN}
   * @param warnings receives periodic warnings while the disk is full
   * @throws IOException if the directory is not empty, or cannot be written
   */
  public void write(HistorySource history, String origin, Consumer<String> warnings)
      throws IOException {
    write(
        history,
        author() + origin,
        warnings,
        it -> OpenLog.Setup.onDisk(it, FileLogOptions.DEFAULT));
  }

  /** Does the same with the whole text of {@link #ORIGIN}, and with any setup of the log. */
  void write(
      HistorySource history,
      String origin,
      Consumer<String> warnings,
      Function<Path, OpenLog.Setup> setup)
      throws IOException {
    try (StagedDirectory staged = StagedDirectory.begin(target, warnings)) {
      writeFiles(staged, history, origin, warnings, setup);
      staged.publish();
    }
  }

  private void writeFiles(
      StagedDirectory staged,
      HistorySource history,
      String origin,
      Consumer<String> warnings,
      Function<Path, OpenLog.Setup> setup)
      throws IOException {
    CompletableFuture<Void> durable = new CompletableFuture<>();
    try (OpenLog log =
        staged.open(
            unfinished ->
                setup
                    .apply(unfinished)
                    .open(
                        cluster,
                        node,
                        Set.of(node),
                        record -> {},
                        new Failures(durable, warnings)))) {
      HistoryEnd end = history.writeTo(log);
      log.append(beginning(end, log.identity().incarnation()), () -> durable.complete(null));
      await(durable);
    }
    Files.writeString(
        staged.path().resolve(ORIGIN),
        origin,
        StandardOpenOption.CREATE_NEW,
        StandardOpenOption.SYNC);
  }

  /**
   * Ends the command when the new log fails. A full disk only causes warnings: the log waits until
   * space is available.
   */
  public record Failures(CompletableFuture<Void> durable, Consumer<String> warnings)
      implements FailureListener {

    @Override
    public void failed(String reason, Throwable cause) {
      durable.completeExceptionally(new IOException(reason, cause));
    }

    @Override
    public void shortage(String reason) {
      warnings.accept(
          "waiting: " + reason + "; free disk space, or stop this command and name another place");
    }
  }

  /** Returns the records of a configuration change that makes this node the only voter. */
  private List<LogRecord> beginning(HistoryEnd end, long incarnation) {
    List<LogRecord> records = new ArrayList<>();
    ClusterConfiguration next = end.members().recovered(end.nextEpoch(), node, incarnation);
    records.add(new LogRecord.Learnt(end.slot() + 1, new StopSign(next, node)));
    records.add(new LogRecord.ChosenThrough(end.slot() + 1));
    records.add(new LogRecord.Promised(Ballot.lowestOf(next.epoch()))); // as at any epoch's start
    return records;
  }

  private static void await(CompletableFuture<Void> durable) throws IOException {
    try {
      durable.join();
    } catch (CompletionException e) {
      throw new IOException(String.valueOf(e.getCause().getMessage()), e);
    }
  }

  /**
   * Returns the lines of {@link #ORIGIN} that state when, by whom and for which node the directory
   * was created.
   */
  private String author() {
    return TextFormat.field("created at", Instant.now().truncatedTo(ChronoUnit.SECONDS).toString())
        + TextFormat.field("by", System.getProperty("user.name") + " on " + host())
        + TextFormat.field("as", "node " + node + PastRecoveries.OF_CLUSTER + cluster);
  }

  private static String host() {
    try {
      return InetAddress.getLocalHost().getHostName();
    } catch (IOException e) {
      return "a host without a name";
    }
  }
}

package io.github.multipaxos.log.tool;

import io.github.multipaxos.files.FileTrees;
import io.github.multipaxos.log.file.DiskDirectory;
import io.github.multipaxos.log.file.ReadOnlyDirectory;
import io.github.multipaxos.log.format.DataDirectoryFiles;
import io.github.multipaxos.log.format.LogFormat;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/**
 * Replaces the logs in the directory of a node or a host by those of a new cluster, so that a crash
 * leaves all old logs, all new logs, or a directory that no release starts with.
 *
 * <ol>
 *   <li>All new logs are written to hidden directories, and then a {@link RecoveryPlan}.
 *   <li>On a host, the marker {@link LogFormat#UNFINISHED_GROUPS} is created.
 *   <li>The first {@link LogExchange} begins. This is the point of no return. Until then a node may
 *       run on the old data and add to it, so a repeated command discards the new logs and writes
 *       them again. From then on, it follows the plan.
 *   <li>All exchanges are completed. The marker is deleted, and then the plan.
 * </ol>
 */
public final class InPlaceRecovery implements Closeable {

  /** Begins the name under which a directory keeps an old log. */
  static final String PREFIX = LogFormat.RECOVERY;

  private final HostDirectory host;
  private final List<Closeable> locks = new ArrayList<>();
  private final Path planned;

  /** The name of the plan after the point of no return. */
  private final Path begun;

  private final Path marker;

  /** Writes the new log of one group. */
  public interface Writer {
    void writeTo(Path directory) throws IOException;
  }

  private InPlaceRecovery(Path root) {
    this.host = new HostDirectory(root);
    this.planned = root.resolve(LogExchange.WORK).resolve("planned");
    this.begun = planned.resolveSibling("begun");
    this.marker = root.resolve(LogFormat.GROUPS).resolve(LogFormat.UNFINISHED_GROUPS);
  }

  /**
   * Takes the locks of a host and of all its logs. Unlike the system's list of locks, that also
   * finds a process in another container.
   *
   * @throws IOException if a process uses the directory
   */
  public static InPlaceRecovery lock(Path root) throws IOException {
    InPlaceRecovery recovery = new InPlaceRecovery(root);
    try {
      for (Path directory : recovery.directories()) {
        if (Files.exists(directory.resolve(LogFormat.LOCK))
            || DataDirectoryFiles.containsLog(new ReadOnlyDirectory(directory))) {
          Survivor.requireUnused(directory); // its message names the process
          recovery.locks.add(new DiskDirectory(directory).lock(LogFormat.LOCK));
        }
      }
      return recovery;
    } catch (IOException | RuntimeException e) {
      recovery.close();
      throw e;
    }
  }

  /** Returns the directories whose locks {@link #lock} takes, if they have any data. */
  public List<Path> directories() throws IOException {
    List<Path> directories =
        new ArrayList<>(List.of(host.root().resolve(LogFormat.HOST), host.root()));
    host.others().forEach(it -> directories.add(host.of(it)));
    return directories;
  }

  /**
   * Throws if a recovery in place was interrupted, and has left a directory that does not start.
   */
  public static void requireNotInterrupted(Path root) throws IOException {
    InPlaceRecovery recovery = new InPlaceRecovery(root);
    for (Path file : List.of(recovery.planned, recovery.begun)) {
      if (Files.exists(file)) {
        RecoveryPlan plan = RecoveryPlan.in(file);
        if (recovery.isHalfDone(plan)) {
          throw recovery.interrupted(plan);
        } else if (Files.exists(recovery.marker)) {
          // The old logs will be read again, so other survivors still matter.
          throw new IOException(
              "'paxos recover --in-place' was interrupted in "
                  + root
                  + "; repeat that command, with all its directories and options");
        }
      }
    }
  }

  /** Returns stored options without one that only earlier releases take. */
  public static String optionsIn(String stored) {
    return stored.replace(" --keep-unproved", "");
  }

  private IOException interrupted(RecoveryPlan plan) {
    return new IOException(
        "a recovery of %1$s was interrupted; complete it first: paxos recover %1$s --in-place %2$s --accept-data-loss"
            .formatted(host.root(), plan.options()));
  }

  private List<LogExchange> exchangesOf(RecoveryPlan plan) {
    return plan.groups().stream().map(it -> new LogExchange(host.of(it))).toList();
  }

  private boolean hasBegun(RecoveryPlan plan) {
    return Files.exists(begun) || exchangesOf(plan).get(0).hasBegun();
  }

  /** Returns whether the directory has neither its old logs nor all new ones. */
  private boolean isHalfDone(RecoveryPlan plan) {
    return hasBegun(plan)
        && (Files.exists(marker) || exchangesOf(plan).stream().anyMatch(LogExchange::isPending));
  }

  /**
   * Completes an interrupted recovery, or undoes it if it has not changed the old logs.
   *
   * @param options those of this command; it completes only what the same options have begun
   */
  public void resume(String options) throws IOException {
    Path file = Files.exists(begun) ? begun : planned;
    if (!Files.exists(file)) {
      return;
    }
    RecoveryPlan plan = RecoveryPlan.in(file);
    if (!hasBegun(plan)) {
      undo(plan);
    } else if (!isHalfDone(plan)) {
      cleanUp(plan); // a node may have used the new logs since
    } else if (plan.options().equals(options)) {
      complete(plan);
    } else {
      throw interrupted(plan);
    }
  }

  private void undo(RecoveryPlan plan) throws IOException {
    exchangesOf(plan).get(0).removeFence();
    Files.deleteIfExists(marker);
    LogExchange.sync(host.root().resolve(LogFormat.GROUPS));
    cleanUp(plan);
  }

  /**
   * Writes the new logs, and exchanges the old ones for them.
   *
   * @param options what a repeated command must pass to {@link #resume}
   * @param isWholeHost whether to set aside the notes, and also the groups that get no new log
   * @param writers the writer of each group, where main stands for the directory itself
   */
  public void replace(String options, boolean isWholeHost, Map<String, Writer> writers)
      throws IOException {
    List<String> groups = new ArrayList<>(writers.keySet());
    if (isWholeHost) {
      groups.add(HostDirectory.MAIN);
      groups.addAll(host.others());
    }
    // Main is first, because a lone node could open its log despite the host's marker.
    groups.sort(Comparator.comparing(it -> !it.equals(HostDirectory.MAIN)));
    groups = groups.stream().distinct().toList();
    List<Path> directories = groups.stream().map(host::of).toList();
    RecoveryPlan plan =
        new RecoveryPlan(options, PREFIX + (lastNumberIn(directories) + 1), isWholeHost, groups);
    stage(plan, writers);
    if (isWholeHost || host.isOfHost()) {
      new DiskDirectory(host.root().resolve(LogFormat.GROUPS)).create();
      Files.createFile(marker);
    }
    complete(plan);
  }

  private void stage(RecoveryPlan plan, Map<String, Writer> writers) throws IOException {
    for (LogExchange exchange : exchangesOf(plan)) {
      for (String name : namesIn(exchange.retired())) {
        // The next start of the host would move the new log to where the old one was going.
        if (name.endsWith(".moving")) {
          throw new IOException(
              "the host was interrupted while it set the log in %s aside; start and stop it once, and repeat the command"
                  .formatted(exchange.directory()));
        }
      }
    }
    try {
      for (LogExchange exchange : exchangesOf(plan)) {
        exchange.prepare();
      }
      for (Map.Entry<String, Writer> each : writers.entrySet()) {
        each.getValue().writeTo(new LogExchange(host.of(each.getKey())).incoming());
      }
      Path work = new LogExchange(host.root()).work();
      new DiskDirectory(work).create();
      Path draft = Files.writeString(work.resolve("draft"), plan.text());
      FileTrees.sync(draft);
      Files.move(draft, planned, StandardCopyOption.ATOMIC_MOVE);
      LogExchange.sync(work, host.root());
    } catch (IOException | RuntimeException e) {
      try {
        cleanUp(plan);
      } catch (IOException also) {
        e.addSuppressed(also);
      }
      throw e;
    }
  }

  private void complete(RecoveryPlan plan) throws IOException {
    List<LogExchange> exchanges = exchangesOf(plan);
    for (LogExchange exchange : exchanges) {
      if (!Files.exists(exchange.outgoing())
          && !Files.exists(exchange.retired().resolve(plan.retired()))) {
        throw new IOException(
            exchange.directory()
                + " lacks the files of the interrupted recovery; mount its volume, and repeat the"
                + " command");
      }
    }
    Path groups = host.root().resolve(LogFormat.GROUPS);
    LogExchange main = new LogExchange(host.root());
    LogExchange.sync(groups, host.root());
    if (Files.exists(planned)) {
      exchanges.get(0).begin();
      Files.move(planned, begun, StandardCopyOption.ATOMIC_MOVE);
    }
    LogExchange.sync(main.work());
    if (plan.isWholeHost() && Files.exists(main.outgoing())) {
      retireNotes(main.outgoing().resolve(LogFormat.HOST));
    }
    for (LogExchange exchange : exchanges) {
      exchange.complete(plan.retired());
    }
    Files.deleteIfExists(marker);
    cleanUp(plan);
  }

  /** The notes describe the old replicas. The lock stays, because this process holds it. */
  private void retireNotes(Path to) throws IOException {
    Path notes = host.root().resolve(LogFormat.HOST);
    new DiskDirectory(to).create();
    LogExchange.move(
        namesIn(notes).stream().filter(it -> !it.equals(LogFormat.LOCK)).toList(), notes, to);
  }

  /** The plan goes first, because it is misread once the work directories are gone. */
  private void cleanUp(RecoveryPlan plan) throws IOException {
    LogExchange main = new LogExchange(host.root());
    LogExchange.sync(host.root().resolve(LogFormat.GROUPS));
    List<LogExchange> exchanges = new ArrayList<>(exchangesOf(plan));
    if (Files.exists(begun)) {
      for (LogExchange exchange : exchanges) {
        LogExchange.sync(exchange.incoming(), exchange.directory());
        exchange.removeFence();
      }
    }
    Files.deleteIfExists(planned);
    Files.deleteIfExists(begun);
    LogExchange.sync(main.work());
    exchanges.add(main);
    for (LogExchange exchange : exchanges) {
      exchange.cleanUp();
    }
  }

  /** Returns where a recovery puts the old log of a directory, relative to that directory. */
  public static String retired(int number) {
    return LogExchange.RETIRED + "/" + PREFIX + number;
  }

  /** Returns the number of the last recovery in place in any of these directories, or 0. */
  public static int lastNumberIn(List<Path> directories) throws IOException {
    int last = 0;
    for (Path directory : directories) {
      for (String name : namesIn(new LogExchange(directory).retired())) {
        if (name.matches(PREFIX + "[0-9]{1,9}")) {
          last = Math.max(last, Integer.parseInt(name.substring(PREFIX.length())));
        }
      }
    }
    return last;
  }

  private static List<String> namesIn(Path directory) throws IOException {
    return Files.isDirectory(directory) ? new ReadOnlyDirectory(directory).list() : List.of();
  }

  /** Releases the locks. */
  @Override
  public void close() throws IOException {
    for (Closeable lock : locks) {
      lock.close();
    }
  }
}

package io.github.multipaxos.cli.file;

import io.github.multipaxos.cli.file.FileCommands.Failure;
import io.github.multipaxos.log.tool.HostDirectory;
import io.github.multipaxos.log.tool.NewCluster;
import io.github.multipaxos.log.tool.PastRecoveries;
import io.github.multipaxos.log.tool.RecoveredCluster;
import io.github.multipaxos.log.tool.RecoveryReport;
import io.github.multipaxos.log.tool.SurvivingHistory;
import io.github.multipaxos.log.tool.Survivor;
import io.github.multipaxos.log.tool.TextFormat;
import io.github.multipaxos.model.ClusterId;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/**
 * What {@code recover} and {@code migrate} share: they merge the data directories of an old
 * cluster, report on them, and write the first data directory of a new cluster.
 */
abstract class SurvivorsCommand implements Callable<Integer> {

  @SuppressWarnings("NullAway.Init") // set by picocli
  @Spec
  private CommandSpec spec;

  @Mixin private final JsonOption json;
  @Mixin private final ClockOption clock = new ClockOption();

  @Parameters(
      arity = "1..*",
      paramLabel = "DIR",
      description = "The data directories of all members that are left. Their nodes are stopped.")
  private List<Path> directories = List.of();

  @Option(
      names = "--to",
      paramLabel = "NEW",
      description =
          "The data directory to write. It is empty, or does not exist yet. If root runs the command, the files get the owner of the directory; otherwise give them to the user of the service. If the command is interrupted, repeat it.")
  private @Nullable Path target;

  @Option(
      names = "--cluster",
      paramLabel = "NAME",
      description =
          "The name of the new cluster. The cluster has never had it, so that members of the old"
              + " cluster that start again are refused.")
  private @Nullable String name;

  @Option(
      names = "--accept-data-loss",
      description = "Confirms that acknowledged commands may be lost.")
  private boolean isConfirmed;

  SurvivorsCommand(JsonOption json) {
    this.json = json;
  }

  /** Writes the new cluster, and returns the text that says what to do next. */
  interface Destination {
    String write(List<NewHost.Part> parts) throws IOException;
  }

  /** Checks the combination of options before anything is read. */
  abstract void checkOptions(boolean hasTarget, boolean hasName, boolean isConfirmed);

  /** Checks that a directory has the format that this command is for. */
  abstract void checkFormat(Path directory, boolean isLegacy) throws Failure;

  /** Checks, after the report has been printed, that the command may go on. */
  abstract void checkHistory(SurvivingHistory history, boolean writes, boolean isConfirmed)
      throws IOException;

  /** Returns the sentence that tells how to write the new directory, for a dry run. */
  abstract String howToWrite(SurvivingHistory history);

  /** Returns the lines that the operator must read before anything is written. */
  String caution() {
    return "";
  }

  /** Returns the options for hosts; none is set if the command does not take them. */
  HostOptions hosts() {
    return new HostOptions();
  }

  /** Returns the data directories of each group that the command works on. */
  Map<String, List<Path>> groups(CommandSpec command, @Nullable Path to, List<Path> given)
      throws IOException {
    return Map.of(HostDirectory.MAIN, given);
  }

  /** Returns the exception for wrong arguments. */
  final ParameterException usage(String message) {
    return new ParameterException(spec.commandLine(), message);
  }

  /** Returns whether the command replaces the logs of a directory, whose locks it then holds. */
  boolean isReplaced(Path directory) {
    return false;
  }

  final CommandSpec spec() {
    return spec;
  }

  final JsonOption json() {
    return json;
  }

  final List<Path> directories() {
    return directories;
  }

  @Override
  public final Integer call() throws IOException, Failure {
    checkOptions(target != null, name != null, isConfirmed);
    try {
      run(newName());
    } finally {
      if (name != null) {
        Ownership.keep(target == null ? directories.get(0) : target, spec.commandLine().getErr());
      }
    }
    return 0;
  }

  /** Does the work, after the options were checked. Without a new name, it only reports. */
  void run(@Nullable ClusterId cluster) throws IOException, Failure {
    Path to = target;
    reportAndWrite(
        groups(spec, to, directories),
        to == null || cluster == null
            ? null
            : parts -> hosts().write(spec, cluster, to, parts, it -> nextSteps(to, it)));
  }

  /** Reads the directories of each group, reports on them, and passes them to the destination. */
  final void reportAndWrite(Map<String, List<Path>> groups, @Nullable Destination destination)
      throws IOException, Failure {
    HostOptions hosts = hosts();
    PrintWriter out = spec.commandLine().getOut();
    Map<String, Map<String, Object>> data = new LinkedHashMap<>();
    List<NewHost.Part> parts = new ArrayList<>();
    SurvivingHistory judged = null; // of a group without a majority, if there is one
    for (Map.Entry<String, List<Path>> each : groups.entrySet()) {
      for (Path directory : each.getValue()) {
        checkFormat(directory, Survivor.isLegacy(directory));
      }
      SurvivingHistory history = history(each.getValue());
      RecoveryReport report = new RecoveryReport(history);
      Map<String, Object> found = report.data();
      data.put(each.getKey(), found);
      json.printText(out, hosts.isAll() ? TextFormat.field("group", each.getKey()) : "");
      json.printText(out, report.text());
      judged = judged == null || judged.isQuorum() ? history : judged;
      if (destination != null) {
        clock.check(history.written());
      }
      if (hosts.isAll()) {
        history.requireAnythingKept();
      }
      // The histories of hundreds of groups would not fit in memory, so they are read again.
      parts.add(
          part(each.getKey(), each.getValue(), history, hosts.isAll() ? null : history, found));
    }
    SurvivingHistory history = Objects.requireNonNull(judged);
    try {
      checkHistory(history, destination != null, isConfirmed);
      history.requireAnythingKept();
    } catch (IOException | ParameterException e) {
      json.print(out, hosts.json(data));
      throw e;
    }
    (json.isGiven() ? spec.commandLine().getErr() : out).append(caution()).flush();
    if (destination == null) {
      json.printText(out, String.format("nothing was written; %s%n", howToWrite(history)));
    } else {
      hosts.checkMain(spec, parts.get(0).old());
      json.printText(out, destination.write(parts));
    }
    json.print(out, hosts.json(data));
  }

  private @Nullable ClusterId newName() {
    try {
      return name == null ? null : new ClusterId(name);
    } catch (IllegalArgumentException e) {
      throw usage("--cluster: " + e.getMessage());
    }
  }

  private void progress(String line) {
    spec.commandLine().getErr().println(line);
  }

  private SurvivingHistory history(List<Path> sources) throws IOException {
    List<Survivor> survivors = new ArrayList<>();
    for (Path directory : sources) {
      survivors.add(
          isReplaced(directory)
              ? Survivor.inLocked(directory, this::progress)
              : Survivor.in(directory, this::progress));
    }
    return new SurvivingHistory(survivors);
  }

  /** Returns how a group is written: from {@code kept}, or if that is null from its directories. */
  private NewHost.Part part(
      String group,
      List<Path> sources,
      SurvivingHistory history,
      @Nullable SurvivingHistory kept,
      Map<String, Object> data) {
    ClusterId old = history.base().identity().cluster();
    return new NewHost.Part(
        group,
        old,
        history.successor(),
        data,
        created -> {
          ClusterId cluster = created.cluster();
          if (cluster.equals(old) || PastRecoveries.in(sources).haveUsed(cluster)) {
            throw usage(
                "--cluster must be a new name: this cluster was called " + cluster + " before");
          }
          List<Path> unchanged = new ArrayList<>(sources);
          unchanged.addAll(hosts().isAll() ? directories : List.of());
          unchanged.removeIf(this::isReplaced);
          RecoveredCluster.requireOutside(created.target(), unchanged);
        },
        created -> {
          SurvivingHistory read = kept != null ? kept : history(sources);
          String origin = new RecoveryReport(read).text() + PastRecoveries.in(sources).text();
          created.write(new RecoveredCluster(read, this::progress), origin, this::progress);
        });
  }

  /** Returns what to do after the directory of a lone node was written. */
  static String nextSteps(Path target, NewCluster created) {
    return String.format(
        "wrote %s, with this report in %s%n"
            + "first: %s%nnext: %s%nnote: never start the old members again, because together"
            + " they could serve as the old cluster%n",
        target, NewCluster.ORIGIN, NewCluster.OLD_CLIENTS, created.howToStart());
  }
}

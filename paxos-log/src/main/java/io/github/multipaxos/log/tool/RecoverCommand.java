package io.github.multipaxos.log.tool;

import io.github.multipaxos.model.ClusterId;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The subcommand that recovers a cluster that has permanently lost its quorum. */
@Command(
    mixinStandardHelpOptions = true,
    name = "recover",
    description = {
      "Continues a cluster that has lost a majority of its members permanently.",
      "",
      "Reads the data directories of all members that are left, and shows what may be lost. With"
          + " --to, --cluster and --accept-data-loss it also writes a new data directory, with"
          + " which one node continues alone under the name of a new cluster. The directories that"
          + " it reads are never changed.",
      ""
    })
final class RecoverCommand implements Callable<Integer> {

  @Spec private CommandSpec spec;
  @Mixin private final JsonOption json;

  @Parameters(
      arity = "1..*",
      paramLabel = "DIR",
      description = "The data directories of all members that are left. Their nodes are stopped.")
  private List<Path> directories = List.of();

  @Option(
      names = "--to",
      paramLabel = "NEW",
      description = "The data directory to write. It does not exist yet.")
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

  RecoverCommand(JsonOption json) {
    this.json = json;
  }

  @Override
  public Integer call() throws IOException {
    ClusterId cluster = checkedName();
    List<Survivor> survivors = new ArrayList<>();
    for (Path directory : directories) {
      survivors.add(Survivor.in(directory));
    }
    SurvivingHistory history = new SurvivingHistory(survivors);
    RecoveryReport report = new RecoveryReport(history);
    PrintWriter out = spec.commandLine().getOut();
    Map<String, Object> data = report.data();
    json.printText(out, report.text());
    if (history.isQuorum()) {
      json.print(out, data);
      throw new IOException(
          "these nodes are a majority, so do not recover: start them, which loses nothing, and"
              + " replace the other members");
    }
    if (target == null || cluster == null) {
      json.printText(
          out,
          String.format(
              "nothing was written; to continue without the missing nodes, add --to, --cluster and"
                  + " --accept-data-loss%n"));
    } else {
      NewCluster created = create(history, cluster, target, report.text());
      data.put("created", created.data());
      json.printText(out, nextSteps(created));
    }
    json.print(out, data);
    return 0;
  }

  private NewCluster create(
      SurvivingHistory history, ClusterId cluster, Path directory, String report)
      throws IOException {
    PastRecoveries past = PastRecoveries.in(directories);
    if (cluster.equals(history.base().identity().cluster()) || past.haveUsed(cluster)) {
      throw new ParameterException(
          spec.commandLine(),
          "--cluster must be a new name: this cluster was called " + cluster + " before");
    }
    NewCluster created = new NewCluster(cluster, history.successor(), directory);
    Consumer<String> err = spec.commandLine().getErr()::println;
    RecoveredCluster recovered = new RecoveredCluster(history, err);
    created.requireNew();
    recovered.requireOutside(created.target());
    created.write(recovered, report + past.text(), err);
    return created;
  }

  /**
   * Validates the options, and returns the name of the new cluster; null for a dry run, which only
   * prints the report.
   */
  private @Nullable ClusterId checkedName() {
    boolean isComplete = target != null && name != null && isConfirmed;
    if (!isComplete && (target != null || name != null || isConfirmed)) {
      throw new ParameterException(
          spec.commandLine(), "--to, --cluster and --accept-data-loss are only used together");
    }
    try {
      return name == null ? null : new ClusterId(name);
    } catch (IllegalArgumentException e) {
      throw new ParameterException(spec.commandLine(), "--cluster: " + e.getMessage(), e);
    }
  }

  private String nextSteps(NewCluster created) {
    return String.format(
        "wrote %s, with this report in %s%n"
            + "next: start node %s of cluster %s with this directory and itself as the only member,"
            + " then add new members with higher ids. Never start the old members again: together"
            + " they could serve as the old cluster%n",
        target, NewCluster.ORIGIN, created.node(), created.cluster());
  }
}

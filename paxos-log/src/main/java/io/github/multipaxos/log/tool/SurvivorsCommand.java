package io.github.multipaxos.log.tool;

import io.github.multipaxos.log.tool.FileCommands.Failure;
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

  static final String KEEP_UNPROVED = "--keep-unproved";

  @SuppressWarnings("NullAway.Init") // set by picocli
  @Spec
  private CommandSpec spec;

  @Mixin private final JsonOption json;

  @Parameters(
      arity = "1..*",
      paramLabel = "DIR",
      description = "The data directories of all members that are left. Their nodes are stopped.")
  private List<Path> directories = List.of();

  @Option(
      names = "--to",
      paramLabel = "NEW",
      description = "The data directory to write. It is empty, or does not exist yet.")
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

  @Option(
      names = KEEP_UNPROVED,
      description =
          "Without a majority, also keeps the last known leader's proposals that follow the chosen"
              + " commands without a gap. They are often the last acknowledged commands, but the"
              + " missing members may have chosen others in their place.")
  private boolean keepsUnproved;

  SurvivorsCommand(JsonOption json) {
    this.json = json;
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

  /** Returns the exception for wrong arguments. */
  final ParameterException usage(String message) {
    return new ParameterException(spec.commandLine(), message);
  }

  @Override
  public final Integer call() throws IOException, Failure {
    checkOptions(target != null, name != null, isConfirmed);
    ClusterId cluster = newName();
    Consumer<String> err = spec.commandLine().getErr()::println;
    SurvivingHistory history = new SurvivingHistory(survivors(err), keepsUnproved);
    RecoveryReport report = new RecoveryReport(history);
    PrintWriter out = spec.commandLine().getOut();
    Map<String, Object> data = report.data();
    json.printText(out, report.text());
    try {
      checkHistory(history, target != null, isConfirmed);
      history.requireAnythingKept();
    } catch (IOException | ParameterException e) {
      json.print(out, data);
      throw e;
    }
    if (target == null || cluster == null) {
      json.printText(out, String.format("nothing was written; %s%n", howToWrite(history)));
    } else {
      NewCluster created = new NewCluster(cluster, history.successor(), target);
      write(created, new RecoveredCluster(history, err), report.text());
      data.put("created", created.data());
      json.printText(out, nextSteps(created));
    }
    json.print(out, data);
    return 0;
  }

  private @Nullable ClusterId newName() {
    try {
      return name == null ? null : new ClusterId(name);
    } catch (IllegalArgumentException e) {
      throw usage("--cluster: " + e.getMessage());
    }
  }

  private List<Survivor> survivors(Consumer<String> progress) throws IOException, Failure {
    for (Path directory : directories) {
      checkFormat(directory, Survivor.isLegacy(directory));
    }
    List<Survivor> survivors = new ArrayList<>();
    for (Path directory : directories) {
      survivors.add(Survivor.in(directory, progress));
    }
    return survivors;
  }

  private void write(NewCluster created, RecoveredCluster recovered, String report)
      throws IOException {
    PastRecoveries past = PastRecoveries.in(directories);
    ClusterId cluster = created.cluster();
    if (cluster.equals(recovered.history().base().identity().cluster()) || past.haveUsed(cluster)) {
      throw usage("--cluster must be a new name: this cluster was called " + cluster + " before");
    }
    recovered.requireOutside(created.target());
    created.write(recovered, report + past.text(), recovered.progress());
  }

  private String nextSteps(NewCluster created) {
    return String.format(
        "wrote %s, with this report in %s%n"
            + "first: %s%nnext: %s. Never start the old members again: together"
            + " they could serve as the old cluster%n",
        target, NewCluster.ORIGIN, NewCluster.OLD_CLIENTS, created.howToStart());
  }
}

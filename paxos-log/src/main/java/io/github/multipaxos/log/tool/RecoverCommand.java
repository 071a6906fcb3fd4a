package io.github.multipaxos.log.tool;

import io.github.multipaxos.log.tool.FileCommands.Failure;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;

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
final class RecoverCommand extends SurvivorsCommand {

  @Mixin private final HostOptions hosts = new HostOptions();

  RecoverCommand(JsonOption json) {
    super(json);
  }

  @Override
  HostOptions hosts() {
    return hosts;
  }

  @Override
  Map<String, List<Path>> groups(CommandSpec command, @Nullable Path to, List<Path> given)
      throws IOException {
    hosts.check(command, to);
    return hosts.directoriesIn(command, given);
  }

  @Override
  void checkOptions(boolean hasTarget, boolean hasName, boolean isConfirmed) {
    if (hasTarget != hasName || hasTarget != isConfirmed) {
      throw usage("--to, --cluster and --accept-data-loss are only used together");
    }
  }

  @Override
  void checkFormat(Path directory, boolean isLegacy) throws Failure {
    if (isLegacy) {
      throw new Failure(LogStatistics.UNREADABLE, TextFormat.needsMigration(directory));
    }
  }

  @Override
  void checkHistory(SurvivingHistory history, boolean writes, boolean isConfirmed)
      throws IOException {
    if (history.isQuorum()) {
      throw new IOException(
          "these nodes are a majority, so do not recover: start them, which loses nothing, and"
              + " replace the other members");
    }
  }

  @Override
  String howToWrite(SurvivingHistory history) {
    return "to continue without the missing nodes, add "
        + hosts.forHost()
        + "--to, --cluster and --accept-data-loss";
  }
}

package io.github.multipaxos.cli.file;

import io.github.multipaxos.cli.file.FileCommands.Failure;
import io.github.multipaxos.log.tool.SurvivingHistory;
import java.nio.file.Path;
import picocli.CommandLine.Command;

/** The subcommand that continues a cluster whose data directories commit 21edcbc wrote. */
@Command(
    mixinStandardHelpOptions = true,
    name = "migrate",
    description = {
      "Continues a cluster whose data directories have the format of commit 21edcbc.",
      "",
      "Reads the data directories of the stopped members, and shows what they contain. With --to"
          + " and --cluster it also writes a new data directory, with which one node continues"
          + " alone under the name of a new cluster. Given the directories of a majority, it loses"
          + " nothing; with fewer, it needs --accept-data-loss. The directories that it reads are"
          + " never changed.",
      ""
    },
    footer = {
      "",
      "Example:",
      "  paxos migrate n1 n2 n3 --to /data/kv-2 --cluster shop-2",
      "",
      "Before you migrate:",
      "1. Adapt your program to the new library. Your codec and the restore method of your state"
          + " machine must still read the old commands and snapshots. Keep your SessionLimits. If"
          + " digest() returns 0 to say that it has no digest, return NO_DIGEST.",
      "2. If the cluster uses client sessions, stop the clients, and call node.snapshot() on the old"
          + " members. The session limit has dropped, by default from 7,710 to 4,519. Without a"
          + " fresh snapshot, the new cluster would refuse to open the sessions above the new limit,"
          + " and would lose their commands.",
      "3. Stop all members, because this command cannot always detect a running one.",
      "",
      "It converts only the files of the built-in FileLog."
    })
final class MigrateCommand extends SurvivorsCommand {

  MigrateCommand(JsonOption json) {
    super(json);
  }

  @Override
  void checkOptions(boolean hasTarget, boolean hasName, boolean isConfirmed) {
    if (hasTarget != hasName) {
      throw usage("--to and --cluster are only used together");
    }
    if (isConfirmed && !hasTarget) {
      throw usage("--accept-data-loss is only used with --to and --cluster");
    }
  }

  @Override
  void checkFormat(Path directory, boolean isLegacy) throws Failure {
    if (!isLegacy) {
      throw new Failure(
          LogStatistics.UNREADABLE,
          directory
              + " does not have the format of commit 21edcbc, so it is not migrated. A node starts"
              + " with a directory of this release as it is; 'paxos log verify' checks it");
    }
  }

  @Override
  void checkHistory(SurvivingHistory history, boolean writes, boolean isConfirmed) {
    if (writes && !isConfirmed && !history.isComplete()) {
      throw usage(
          "nothing was written: these directories are not an intact majority, so acknowledged"
              + " commands may be lost. Name the directories of more members, or add"
              + " --accept-data-loss");
    }
  }

  @Override
  String caution() {
    return String.format(
        "caution: if the cluster uses sessions, stop its clients and take a snapshot before you"
            + " migrate. The limit of sessions is lower now, so a replay of the log could refuse"
            + " some and lose their commands (docs/operate/old-formats.md#data-of-21edcbc)%n");
  }

  @Override
  String howToWrite(SurvivingHistory history) {
    return history.isComplete()
        ? "to migrate, add --to and --cluster"
        : "name the directories of more members, or add --to, --cluster and --accept-data-loss";
  }
}

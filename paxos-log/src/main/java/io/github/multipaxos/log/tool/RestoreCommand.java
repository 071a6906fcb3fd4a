package io.github.multipaxos.log.tool;

import io.github.multipaxos.Backup;
import io.github.multipaxos.logging.Progress;
import io.github.multipaxos.model.ClusterId;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Instant;
import java.util.LinkedHashMap;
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

/** The subcommand that creates a new cluster from a backup. */
@Command(
    mixinStandardHelpOptions = true,
    name = "restore",
    description = {
      "Creates a new cluster from a backup.",
      "",
      "Verifies the backup and shows what it contains. With --to and --cluster it also writes the"
          + " data directory of the first member of a new cluster. Add further members to it while"
          + " it runs.",
      ""
    })
final class RestoreCommand implements Callable<Integer> {

  @Spec private CommandSpec spec;
  @Mixin private final JsonOption json;

  @Parameters(paramLabel = "FILE", description = "The backup.")
  private Path file = Path.of("");

  @Option(
      names = "--to",
      paramLabel = "NEW",
      description = "The data directory to write. It is empty, or does not exist yet.")
  private @Nullable Path target;

  @Option(
      names = "--cluster",
      paramLabel = "NAME",
      description =
          "The name of the new cluster. No cluster has had it before, so that members of others are"
              + " refused.")
  private @Nullable String name;

  RestoreCommand(JsonOption json) {
    this.json = json;
  }

  @Override
  public Integer call() throws IOException {
    if ((target == null) != (name == null)) {
      throw new ParameterException(spec.commandLine(), "--to and --cluster are only used together");
    }
    Consumer<String> err = spec.commandLine().getErr()::println;
    Progress verified = Progress.ofBytes("verified", file.toFile().length(), err);
    Backup backup = Backup.verify(file, verified.count(OutputStream.nullOutputStream()));
    PrintWriter out = spec.commandLine().getOut();
    json.printText(out, describe(backup));
    Map<String, Object> data = data(backup);
    if (target == null || name == null) {
      json.printText(
          out,
          String.format(
              "nothing was written; to create a new cluster from it, add --to and --cluster%n"));
    } else {
      NewCluster created = create(backup, newName(name, backup.cluster()), target, err);
      data.put("created", created.data());
      json.printText(out, nextSteps(created));
    }
    json.print(out, data);
    return 0;
  }

  private NewCluster create(Backup backup, ClusterId cluster, Path directory, Consumer<String> err)
      throws IOException {
    RestoredCluster history =
        new RestoredCluster(file, RestoredCluster.slotAfter(backup, Instant.now()), err);
    NewCluster created = new NewCluster(cluster, history.firstMember(), directory);
    created.write(history, describe(backup), err);
    return created;
  }

  private String nextSteps(NewCluster created) {
    return String.format(
        "wrote %s, with this description in %s%nfirst: %s%nnext: %s%n",
        target, NewCluster.ORIGIN, NewCluster.OLD_CLIENTS, created.howToStart());
  }

  private ClusterId newName(String wanted, ClusterId old) {
    try {
      ClusterId cluster = new ClusterId(wanted);
      if (!cluster.equals(old)) {
        return cluster;
      }
    } catch (IllegalArgumentException e) {
      throw new ParameterException(spec.commandLine(), "--cluster: " + e.getMessage(), e);
    }
    throw new ParameterException(
        spec.commandLine(), "--cluster must differ from the old name, " + old);
  }

  private Map<String, Object> data(Backup backup) {
    Map<String, Object> data = new LinkedHashMap<>();
    data.put("backup", file.toString());
    data.put("cluster", backup.cluster().name());
    data.put("node", backup.node().value());
    data.put("taken", backup.taken().toString());
    data.put("slot", backup.slot());
    data.put("bytes", backup.bytes());
    return data;
  }

  private String describe(Backup backup) {
    return TextFormat.field("backup", file + ", intact")
        + TextFormat.field(
            "taken at",
            backup.taken() + " by node " + backup.node() + " of cluster " + backup.cluster())
        + TextFormat.field("contains", "everything through slot " + backup.slot());
  }
}

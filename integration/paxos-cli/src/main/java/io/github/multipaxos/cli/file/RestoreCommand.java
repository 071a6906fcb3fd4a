package io.github.multipaxos.cli.file;

import io.github.multipaxos.Backup;
import io.github.multipaxos.log.tool.NewCluster;
import io.github.multipaxos.log.tool.PastRecoveries;
import io.github.multipaxos.log.tool.RestoredCluster;
import io.github.multipaxos.log.tool.TextFormat;
import io.github.multipaxos.logging.Progress;
import io.github.multipaxos.model.ClusterId;
import io.github.multipaxos.text.parse.TextFile;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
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
    },
    footer = {
      "",
      "Examples for a Replica, or another host, after 'paxos backup --all monday':",
      "  paxos restore monday --all",
      "  paxos restore monday --all --to /var/lib/bank-2 --host 1 --cluster bank-2",
      "",
      "Example for a node without a host, such as kv-server with --members:",
      "  paxos restore shop.backup --to /data/kv-2 --cluster shop-2",
      "",
      "Without a host, start the first member with the new id that the command prints, and"
          + " give the other members higher ids.",
      "",
      "To restore or recover one group, and leave a host's other groups as they are:",
      "1. Stop the hosts. A group's files are in DATA/groups/NAME. Those of main are"
          + " everything in DATA except groups and host.",
      "2. On every host, move the group's files to a new directory outside DATA. For a"
          + " recovery, leave them in place on the first host.",
      "3. On the first host, run 'paxos restore FILE --group NAME --to DATA', or 'paxos"
          + " recover DATA --group NAME --in-place --accept-data-loss' with copies"
          + " of the other survivors' files after DATA. Add --host, and --cluster with a new"
          + " name.",
      "4. On every host, set groups.NAME.cluster to the value that the command prints."
          + " Remove this setting if you later restore or recover all groups.",
      "5. On the other hosts, delete the file DATA/host/NAME.group, and set"
          + " groups.NAME.join=true. If that was a host's only group, leave out existing=true for"
          + " its next start.",
      "6. Start the hosts. On the first host, add the others with 'paxos members --all add"
          + " ID HOST:PORT', or with the edit learner or witness.",
      "In a fleet, skip step 5 and the command in step 6.",
      "",
      "To add a missing group from another backup, stop the host, and restore that group"
          + " with the same --host and --cluster as before. Outside a fleet, also restart the"
          + " other hosts with the setting groups.NAME.join=true, and add them as in step 6.",
      "",
      "To let the group begin empty instead, set groups.NAME.new-in to the new cluster name"
          + " on every host, also on those that join later. If a host has already begun to join"
          + " the missing group, first remove the group there. A backup of an earlier release may"
          + " lack backup-list.txt, so check that the command prints all your groups."
    })
final class RestoreCommand implements Callable<Integer> {

  @Spec private CommandSpec spec;
  @Mixin private final JsonOption json;
  @Mixin private final HostOptions hosts = new HostOptions();
  @Mixin private final ClockOption clock = new ClockOption();

  @Parameters(
      paramLabel = "FILE",
      description = "The backup; with --all, the directory of 'paxos backup --all'.")
  private Path file = Path.of("");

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
    hosts.check(spec, target);
    PrintWriter out = spec.commandLine().getOut();
    Map<String, Map<String, Object>> data = new LinkedHashMap<>();
    List<NewHost.Part> parts = new ArrayList<>();
    BackupDirectory all = hosts.isAll() ? new BackupDirectory(file) : null;
    Map<String, Path> files = all == null ? only() : all.files(hosts.without(), this::progress);
    for (Map.Entry<String, Path> each : files.entrySet()) {
      Path path = each.getValue();
      Progress verified = Progress.ofBytes("verified", path.toFile().length(), this::progress);
      Backup backup = Backup.verify(path, verified.count(OutputStream.nullOutputStream()));
      if (all != null) {
        all.requireListed(each.getKey(), backup);
      }
      json.printText(out, describe(path, backup));
      Map<String, Object> found = data(path, backup);
      data.put(each.getKey(), found);
      if (target != null) {
        hosts.checkMain(spec, backup.cluster());
        clock.check(RestoredCluster.written(path, backup));
        parts.add(part(each.getKey(), path, backup, found));
      }
    }
    if (target == null || name == null) {
      json.printText(
          out,
          String.format(
              "nothing was written; to create a new cluster from it, add %s--to and --cluster%n",
              hosts.forHost()));
    } else {
      json.printText(out, hosts.write(spec, newName(name), target, parts, this::nextSteps));
      Ownership.keep(target, spec.commandLine().getErr());
    }
    json.print(out, hosts.json(data));
    return 0;
  }

  private void progress(String line) {
    spec.commandLine().getErr().println(line);
  }

  /** Returns the backup of the one group that is meant. */
  private Map<String, Path> only() throws IOException {
    if (Files.isDirectory(file)) {
      throw new IOException(
          file + " is a directory; name a backup, or add --all if it holds those of a host");
    }
    return Map.of(hosts.group(), file);
  }

  private NewHost.Part part(String group, Path path, Backup backup, Map<String, Object> data)
      throws IOException {
    RestoredCluster history =
        new RestoredCluster(path, RestoredCluster.slotAfter(backup, Instant.now()), this::progress);
    return new NewHost.Part(
        group,
        backup.cluster(),
        history.firstMember(),
        data,
        created -> {
          if (created.cluster().equals(backup.cluster())) {
            throw new ParameterException(
                spec.commandLine(), "--cluster must differ from the old name, " + name);
          }
          // A repeated --all keeps the groups that it finds.
          Path origin = created.target().resolve(NewCluster.ORIGIN);
          if (Files.exists(origin) && !TextFile.read(origin).contains(backup.taken() + " by")) {
            throw new IOException(
                created.target() + " was written from another backup; name an empty directory");
          }
        },
        created -> created.write(history, describe(path, backup), this::progress));
  }

  private String nextSteps(NewCluster created) {
    return String.format(
        "wrote %s, with this description in %s%nfirst: %s%nnext: %s%n",
        target, NewCluster.ORIGIN, NewCluster.OLD_CLIENTS, created.howToStart());
  }

  private ClusterId newName(String wanted) {
    try {
      return new ClusterId(wanted);
    } catch (IllegalArgumentException e) {
      throw new ParameterException(spec.commandLine(), "--cluster: " + e.getMessage(), e);
    }
  }

  private static Map<String, Object> data(Path file, Backup backup) {
    Map<String, Object> data = new LinkedHashMap<>();
    data.put("backup", file.toString());
    data.put("cluster", backup.cluster().name());
    data.put("node", backup.node().value());
    data.put("taken", backup.taken().toString());
    data.put("slot", backup.slot());
    data.put("bytes", backup.bytes());
    return data;
  }

  private static String describe(Path file, Backup backup) {
    return TextFormat.field("backup", file + ", intact")
        + TextFormat.field(
            "taken at",
            backup.taken()
                + " by node "
                + backup.node()
                + PastRecoveries.OF_CLUSTER
                + backup.cluster())
        + TextFormat.field("contains", "everything through slot " + backup.slot());
  }
}

package io.github.multipaxos.cli.file;

import io.github.multipaxos.cli.file.FileCommands.Failure;
import io.github.multipaxos.log.tool.InPlaceRecovery;
import io.github.multipaxos.log.tool.NewCluster;
import io.github.multipaxos.log.tool.RecoverySource;
import io.github.multipaxos.log.tool.SurvivingHistory;
import io.github.multipaxos.log.tool.TextFormat;
import io.github.multipaxos.model.ClusterId;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

/** The subcommand that recovers a cluster that has permanently lost its quorum. */
@Command(
    mixinStandardHelpOptions = true,
    name = "recover",
    description = {
      "Continues a cluster that has lost a majority of its members permanently.",
      "",
      "Reads the data directories of all members that are left, and shows what may be lost. With"
          + " --in-place or --to, and with --cluster and --accept-data-loss, it also writes the data"
          + " with which one node continues alone under the name of a new cluster. Only --in-place"
          + " changes a directory that it reads.",
      ""
    },
    footer = {
      "",
      "Examples for a Replica, or another host, that has the id 1:",
      "  paxos recover /var/lib/bank --all",
      "  paxos recover /var/lib/bank --all --in-place --host 1 \\",
      "      --cluster bank-2 --accept-data-loss",
      "",
      "Examples for a node without a host, such as kv-server with --members:",
      "  paxos recover /data/kv",
      "  paxos recover /data/kv --in-place \\",
      "      --cluster shop-2 --accept-data-loss",
      "",
      "What is kept:",
      "Use the latest directory of each member. With an older copy, the report may wrongly"
          + " say that nothing is lost. Every acknowledged command is kept if the missing members"
          + " could not have committed a command by themselves; with --json, the field complete"
          + " says so. Otherwise every command is kept for which a directory has a vote, up to"
          + " the first slot that none of them has. The last ones may never have been committed.",
      "",
      "Before and after:",
      "Stop the servers first, because this command cannot always detect them. It needs"
          + " room for a second copy of the data. Move the files of your own store on disk away"
          + " before you start the recovered member. Before it serves, that member replays its log"
          + " and takes a snapshot. Its slots then continue at a number that is derived from its"
          + " clock, so that no fencing token falls and no session id repeats. So start"
          + " it on the machine that runs this command, which refuses a clock that is behind the data.",
      "",
      "A forgotten survivor or option:",
      "As long as no server has started on the result of --in-place, run the corrected"
          + " command with the same --cluster. It refuses, and says how to go on. After an"
          + " interruption, do not run this command of an earlier release on the directory.",
      "",
      "Groups:",
      "If a group is on another disk, make DIR/groups/NAME a symbolic link to it before you"
          + " use --all. If that group is main, first recover the others with --without main, and"
          + " then name its own directory with --group main. For the steps to recover only one"
          + " group, see 'paxos restore --help'."
    })
final class RecoverCommand extends SurvivorsCommand {

  @Mixin private final HostOptions hosts = new HostOptions();

  @Option(
      names = "--in-place",
      description =
          "Writes into the first DIR, and moves its old log to the subdirectory .retired. If the"
              + " command is interrupted, repeat it.")
  private boolean isInPlace;

  /** The directories that --in-place has locked. */
  private final Set<Path> replaced = new HashSet<>();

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
    for (Path directory : given) {
      RecoverySource.check(directory);
    }
    return hosts.directoriesIn(command, given);
  }

  @Override
  boolean isReplaced(Path directory) {
    return replaced.contains(directory);
  }

  @Override
  void run(@Nullable ClusterId cluster) throws IOException, Failure {
    if (!isInPlace || cluster == null) {
      super.run(cluster);
      return;
    }
    Path root = directories().get(0);
    hosts.checkInPlace(spec(), root);
    InPlaceTarget target = InPlaceTarget.of(directories(), hosts, cluster);
    try (InPlaceRecovery recovery = InPlaceRecovery.lock(root)) {
      replaced.addAll(recovery.directories());
      recovery.resume(target.options());
      Set<String> groups = groups(spec(), null, directories()).keySet();
      Map<String, NewCluster> written = target.written(groups);
      if (written.isEmpty()) {
        List<Path> sources = target.sources(directories(), groups);
        reportAndWrite(groups(spec(), null, sources), parts -> write(target, recovery, parts));
      } else {
        reportAgain(target, written);
      }
    }
  }

  private String write(InPlaceTarget target, InPlaceRecovery recovery, List<NewHost.Part> parts)
      throws IOException {
    Optional<NewHost> host = hosts.newHost(spec(), target.cluster(), target.root());
    List<NewCluster> created =
        host.isPresent()
            ? host.get().clustersOf(parts)
            : List.of(new NewCluster(target.cluster(), parts.get(0).unused(), target.root()));
    Map<String, NewCluster> written = target.write(recovery, parts, created);
    for (NewHost.Part part : parts) {
      part.data().put("created", Objects.requireNonNull(written.get(part.group())).data());
    }
    return nextSteps(target, written);
  }

  /** The report on the old logs is in the new directories, so only the result is printed. */
  private void reportAgain(InPlaceTarget target, Map<String, NewCluster> written)
      throws IOException {
    PrintWriter out = spec().commandLine().getOut();
    Map<String, Map<String, Object>> data = new LinkedHashMap<>();
    written.forEach((group, it) -> data.put(group, Map.of("created", it.data())));
    json().printText(out, String.format("the recovery that was begun earlier is complete%n"));
    json().printText(out, nextSteps(target, written));
    json().print(out, hosts.json(data));
  }

  private String nextSteps(InPlaceTarget target, Map<String, NewCluster> written)
      throws IOException {
    List<NewCluster> created = List.copyOf(written.values());
    return hosts
            .newHost(spec(), target.cluster(), target.root())
            .map(it -> it.nextSteps(created))
            .orElseGet(() -> nextSteps(target.root(), created.get(0)))
        + target.aboutOldData(written);
  }

  @Override
  void checkOptions(boolean hasTarget, boolean hasName, boolean isConfirmed) {
    if (hasTarget && isInPlace) {
      throw usage("give either --to or --in-place");
    }
    boolean writes = hasTarget || isInPlace;
    if (writes != hasName || writes != isConfirmed) {
      throw usage(
          (isInPlace ? "--in-place" : hasTarget ? "--to" : "--in-place or --to")
              + ", --cluster and --accept-data-loss are only used together");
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
        + "--to, --cluster and --accept-data-loss, or --in-place instead of --to";
  }

  @Override
  String caution() {
    return String.format(
        "caution: recover on one survivor only, and let the others join it on empty directories."
            + " Two recovered survivors serve two histories, unless they are hosts that list and"
            + " reach each other%n");
  }
}

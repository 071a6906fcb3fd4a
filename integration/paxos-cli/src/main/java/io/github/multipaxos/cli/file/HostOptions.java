package io.github.multipaxos.cli.file;

import io.github.multipaxos.log.file.ReadOnlyDirectory;
import io.github.multipaxos.log.format.DataDirectoryFiles;
import io.github.multipaxos.log.format.LogFormat;
import io.github.multipaxos.log.tool.HostDirectory;
import io.github.multipaxos.log.tool.NewCluster;
import io.github.multipaxos.model.ClusterId;
import io.github.multipaxos.model.NodeId;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** The options with which {@code restore} and {@code recover} work on the groups of a host. */
final class HostOptions {

  @Option(
      names = "--host",
      paramLabel = "ID",
      description =
          "Writes for the host with this id. The directory to write and --cluster are then those"
              + " of the host.")
  private @Nullable Integer host;

  @Option(
      names = "--group",
      paramLabel = "GROUP",
      description = "The one group of a host to work on; main for its main group.")
  private @Nullable String group;

  @Option(names = "--all", description = "Works on all groups of a host.")
  private boolean isAll;

  @Option(
      names = "--without",
      paramLabel = "GROUP",
      split = ",",
      description = "With --all, accepts the loss of these groups, and does not write them.")
  private List<String> without = new ArrayList<>();

  /** The missing logs of which the operator has been warned. */
  private final Set<Path> unread = new TreeSet<>();

  /** Returns the groups to leave out, in a set that ignores letter case. */
  Set<String> without() {
    Set<String> names = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    without.forEach(it -> names.add(it.strip()));
    return names;
  }

  boolean isAll() {
    return isAll;
  }

  /** Returns the one group that is meant, unless {@link #isAll}. */
  String group() {
    return group == null || group.equalsIgnoreCase(HostDirectory.MAIN) ? HostDirectory.MAIN : group;
  }

  /** Checks the options before anything is read. */
  void check(CommandSpec spec, @Nullable Path target) throws IOException {
    String problem = null;
    if (isAll && group != null) {
      problem = "give either --group or --all";
    } else if (!isAll && !without.isEmpty()) {
      problem = "--without needs --all";
    } else if (!HostDirectory.isName(group())) {
      problem = "--group: '" + group + "' is not the name of a group, such as orders-7";
    } else if (host != null && (host < 1 || host >= NewHost.HOSTS)) {
      problem = "--host must be the id of a host, 1 to 9999, was " + host;
    } else if (target != null) {
      problem = problemOf(target.toAbsolutePath().normalize());
    }
    if (problem != null) {
      throw new ParameterException(spec.commandLine(), problem);
    }
  }

  private @Nullable String problemOf(Path target) throws IOException {
    Path above = hostAround(target);
    if (above != null) {
      return "--to is inside a host's directory; give --to "
          + above
          + " with --host and --group "
          + target.getFileName();
    } else if (host != null) {
      return null;
    } else if (isAll || !group().equals(HostDirectory.MAIN)) {
      return "add --host with the id of the host that will start with " + target;
    }
    HostDirectory directory = new HostDirectory(target);
    return group == null && directory.isOfHost()
        ? directory.describe() + "; add --host and --group, or only --group main for a lone node"
        : null;
  }

  /** Checks the options for the directory that a recovery changes in place. */
  void checkInPlace(CommandSpec spec, Path root) throws IOException {
    check(spec, null);
    Path above = hostAround(root.toAbsolutePath().normalize());
    if (above != null) {
      throw new ParameterException(
          spec.commandLine(),
          "%s is inside a host's directory; name %s with --host and --group %s"
              .formatted(root, above, root.toAbsolutePath().normalize().getFileName()));
    }
    if (host == null
        && (isAll || !group().equals(HostDirectory.MAIN) || new HostDirectory(root).isOfHost())) {
      throw new ParameterException(
          spec.commandLine(),
          "add --host with the id of the host that will start with "
              + root
              + (isAll || group != null ? "" : ", and --all or --group"));
    }
  }

  /** Returns the directory of the host of which an absolute path is a group; null if none. */
  private static @Nullable Path hostAround(Path directory) {
    Path parent = directory.getParent();
    Path above = parent == null ? null : parent.getParent();
    return above != null
            && above.resolve(LogFormat.GROUPS).equals(parent)
            && Files.isDirectory(above.resolve(LogFormat.HOST))
        ? above
        : null;
  }

  /** Returns whether a replica is one of the host that is written. Without a host, any is. */
  boolean isOfThisHost(NodeId replica) {
    return host == null || replica.value() % NewHost.HOSTS == host;
  }

  /** Returns whether --host suits a directory. That of a lone node can become any host's. */
  boolean mayContinue(HostDirectory directory, NodeId old) throws IOException {
    return isOfThisHost(old) || (!directory.isOfHost() && group().equals(HostDirectory.MAIN));
  }

  /** Returns the options in one spelling, each followed by a space. */
  String text() {
    String groups = isAll ? "--all " : host == null ? "" : "--group " + group() + " ";
    String left = without.isEmpty() ? "" : "--without " + String.join(",", without()) + " ";
    return (groups + left).toLowerCase(Locale.ROOT) + (host == null ? "" : "--host " + host + " ");
  }

  /** Returns the host to write; empty for a lone node. */
  Optional<NewHost> newHost(CommandSpec spec, ClusterId cluster, Path target) {
    return Optional.ofNullable(host)
        .map(id -> new NewHost(spec, id, cluster.name(), target, isAll));
  }

  /** Returns the option that a dry run must name besides those of a lone node. */
  String forHost() {
    return host == null && (isAll || group != null) ? "--host, " : "";
  }

  /**
   * Writes the directory of a host, or without {@code --host} that of a lone node, and returns the
   * text that says what to do next.
   */
  String write(
      CommandSpec spec,
      ClusterId cluster,
      Path target,
      List<NewHost.Part> parts,
      Function<NewCluster, String> nextStepsOfNode)
      throws IOException {
    if (host != null) {
      return new NewHost(spec, host, cluster.name(), target, isAll).write(parts);
    }
    NewHost.Part only = parts.get(0);
    NewCluster created = new NewCluster(cluster, only.unused(), target);
    only.check().run(created);
    only.write().run(created);
    only.data().put("created", created.data());
    return nextStepsOfNode.apply(created);
  }

  /** Returns the JSON output of the command, from that of each group. */
  Map<String, Object> json(Map<String, Map<String, Object>> groups) {
    return isAll ? Map.of("groups", groups) : groups.values().iterator().next();
  }

  /** Refuses to take for main, without being told so, what may be another group. */
  void checkMain(CommandSpec spec, ClusterId old) {
    if (host != null && group == null && !isAll && old.name().contains(".")) {
      throw new ParameterException(
          spec.commandLine(), "add --group with the group of the cluster " + old + ", or main");
    }
  }

  /**
   * Returns the data directories of each group that is meant.
   *
   * @param given the directories of hosts, or of the one group
   */
  SortedMap<String, List<Path>> directoriesIn(CommandSpec spec, List<Path> given)
      throws IOException {
    SortedMap<String, List<Path>> found = new TreeMap<>();
    for (Path root : given) {
      HostDirectory directory = new HostDirectory(root);
      List<String> names = new ArrayList<>(directory.others());
      if (isAll) {
        if (names.isEmpty() || directory.hasMain()) {
          names.add(HostDirectory.MAIN);
        }
        for (String name : names) {
          found.computeIfAbsent(name, it -> new ArrayList<>()).add(directory.of(name));
        }
      } else if (group == null && !names.isEmpty()) {
        throw new ParameterException(
            spec.commandLine(),
            directory.describe() + "; add --all, or --group with one of them or main");
      } else if (group == null && Files.exists(root.resolve(".volume"))) {
        throw new ParameterException(
            spec.commandLine(),
            root
                + " is the directory of a host of a fleet; add --all, and to write, --host with the"
                + " ordinal of the host that is to continue, plus one");
      } else {
        found.computeIfAbsent(group(), it -> new ArrayList<>()).add(directoryOfGroup(directory));
      }
    }
    found.keySet().removeIf(without()::contains);
    for (List<Path> directories : isAll ? found.values() : List.<List<Path>>of()) {
      keepThoseWithALog(directories, given);
    }
    if (found.isEmpty()) {
      throw new ParameterException(spec.commandLine(), "--without leaves no group to recover");
    }
    for (Path root : isAll ? given : List.<Path>of()) {
      requireAll(spec, new HostDirectory(root), found);
    }
    return found;
  }

  /** A host can have the directory of a group without a log. Another host's log then serves. */
  private static void keepThoseWithALog(List<Path> directories, List<Path> given)
      throws IOException {
    List<Path> withLog = new ArrayList<>();
    for (Path directory : directories) {
      if (given.contains(directory) // a wrong path must not be passed over
          || DataDirectoryFiles.containsLog(new ReadOnlyDirectory(directory))) {
        withLog.add(directory);
      }
    }
    if (!withLog.isEmpty()) {
      directories.retainAll(withLog);
    }
  }

  private void requireAll(CommandSpec spec, HostDirectory directory, Map<String, List<Path>> found)
      throws IOException {
    for (String name : directory.noted()) {
      Path own = directory.of(name);
      if (without().contains(name) || found.getOrDefault(name, List.of()).contains(own)) {
        continue;
      }
      String problem =
          "the host has run the group %s, but %s has no log. If it lies on another disk, create a symbolic link to it there"
              .formatted(name, own);
      if (!found.containsKey(name)) {
        throw new IOException(
            problem
                + ". If it is lost, add --without "
                + name
                + ", and restore that group from a backup before the new host starts");
      } else if (unread.add(own)) {
        // A refusal would leave no way to recover the group if that disk is lost.
        PrintWriter err = spec.commandLine().getErr();
        err.println("caution: " + problem + ". Otherwise the commands that only it has are lost");
        err.flush();
      }
    }
  }

  private Path directoryOfGroup(HostDirectory directory) throws IOException {
    if (group().equals(HostDirectory.MAIN) || !directory.isOfHost()) {
      return directory.root();
    }
    String name = directory.find(group()).orElse(null);
    if (name == null) {
      throw new IOException(
          directory.describe()
              + ", but without "
              + group
              + "; if that group lies elsewhere, name its own directory");
    }
    return directory.of(name);
  }
}

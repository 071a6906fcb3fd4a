package io.github.multipaxos.cli.file;

import io.github.multipaxos.log.file.DiskDirectory;
import io.github.multipaxos.log.file.ReadOnlyDirectory;
import io.github.multipaxos.log.format.LogFormat;
import io.github.multipaxos.log.format.LogOwner;
import io.github.multipaxos.log.identity.IdentityFile;
import io.github.multipaxos.log.tool.HostDirectory;
import io.github.multipaxos.log.tool.InPlaceRecovery;
import io.github.multipaxos.log.tool.NewCluster;
import io.github.multipaxos.log.tool.StagedDirectory;
import io.github.multipaxos.log.tool.TextFormat;
import io.github.multipaxos.model.ClusterId;
import io.github.multipaxos.model.NodeId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;

/**
 * Writes a {@link NewCluster} for one group of a host, or for all. It touches no other group.
 *
 * <p>Until all groups are written, a marker keeps the host from starting, and a repeated command
 * continues with the first group that is missing.
 *
 * @param cluster the host's new cluster name
 * @param target the host's data directory
 */
record NewHost(CommandSpec spec, int host, String cluster, Path target, boolean isAll) {

  /** The id of a replica is its generation times this, plus the id of its host. */
  static final int HOSTS = 10_000;

  /** A step of a command for one group. */
  interface Step {
    void run(NewCluster created) throws IOException;
  }

  /**
   * One group to write.
   *
   * @param old its cluster until now
   * @param unused an id above all that the old cluster is known to have used
   * @param data its JSON output, which gets the entry {@code created}
   * @param check runs for every group before any is written
   */
  record Part(
      String group,
      ClusterId old,
      NodeId unused,
      Map<String, Object> data,
      Step check,
      Step write) {}

  /** Returns the new cluster of each part. Writes nothing. */
  List<NewCluster> clustersOf(List<Part> parts) throws IOException {
    int highest = parts.stream().mapToInt(it -> it.unused().value() - 1).max().orElseThrow();
    NodeId node = NodeId.of(Math.addExact(Math.multiplyExact(highest / HOSTS + 1, HOSTS), host));
    HostDirectory directory = new HostDirectory(target);
    List<NewCluster> created = new ArrayList<>();
    for (Part part : parts) {
      String name = nameOf(part, directory);
      created.add(new NewCluster(clusterOf(name), node, directory.of(name)));
    }
    return created;
  }

  /** Writes the groups, and returns the text that says what to do next. */
  String write(List<Part> parts) throws IOException {
    InPlaceRecovery.requireNotInterrupted(target);
    HostDirectory directory = new HostDirectory(target);
    List<NewCluster> created = clustersOf(parts);
    for (int i = 0; i < parts.size(); i++) {
      if (!isAll) {
        StagedDirectory.requireEmpty(created.get(i).target());
      }
      parts.get(i).check().run(created.get(i));
    }
    Path marker = target.resolve(LogFormat.GROUPS).resolve(LogFormat.UNFINISHED_GROUPS);
    if (isAll && !Files.exists(marker)) {
      begin(directory, marker);
    }
    for (int i = 0; i < parts.size(); i++) {
      NewCluster next = created.get(i);
      if (!(isAll && isWritten(next))) {
        // A directory that exists is staged inside. Beside it, the name could be that of a group.
        new DiskDirectory(next.target()).create();
        parts.get(i).write().run(next);
      }
      parts.get(i).data().put("created", next.data());
    }
    if (isAll) {
      Files.delete(marker);
      new DiskDirectory(target.resolve(LogFormat.GROUPS)).force();
    }
    return nextSteps(created);
  }

  /** Returns the name of a group as its host spells it. */
  private String nameOf(Part part, HostDirectory directory) throws IOException {
    String group = part.group();
    if (group.equals(HostDirectory.MAIN)) {
      return group;
    }
    String old = part.old().name();
    int start = old.length() - group.length();
    if (old.regionMatches(true, start - 1, "." + group, 0, group.length() + 1)) {
      return directory.find(group).orElse(old.substring(start));
    }
    spec.commandLine()
        .getErr()
        .println("warning: the group " + group + " gets the state of the cluster " + old);
    return directory.find(group).orElse(group);
  }

  private ClusterId clusterOf(String group) {
    try {
      return new ClusterId(group.equals(HostDirectory.MAIN) ? cluster : cluster + "." + group);
    } catch (IllegalArgumentException e) {
      throw new ParameterException(
          spec.commandLine(), "--cluster, with the group " + group + ": " + e.getMessage(), e);
    }
  }

  private void begin(HostDirectory directory, Path marker) throws IOException {
    if (directory.isOfHost()) {
      throw new IOException(
          directory.describe()
              + "; for --all, name an empty directory, or one that does not exist");
    }
    StagedDirectory.requireEmpty(target);
    DiskDirectory groups = new DiskDirectory(target.resolve(LogFormat.GROUPS));
    groups.create();
    Files.createFile(marker);
    groups.force();
  }

  /** Returns whether an interrupted run of the same command has written the group. */
  private static boolean isWritten(NewCluster next) throws IOException {
    if (!Files.exists(next.target().resolve(LogFormat.IDENTITY))) {
      return false;
    }
    LogOwner owner = IdentityFile.ownerIn(new ReadOnlyDirectory(next.target()));
    return owner.cluster().equals(next.cluster()) && owner.node().equals(next.node());
  }

  /** Returns the text that says what was written, and what to do next. */
  String nextSteps(List<NewCluster> created) {
    NewCluster first = created.get(0);
    String alone =
        String.format(
            "start host %1$s of cluster %2$s with this directory and itself as the only member. Use"
                + " these settings at every start:%n%3$s"
                + "then: start each further host on an empty directory, with a higher id,"
                + " cluster=%2$s, and join-as=HOST:PORT in place of members and existing. Add it"
                + " with 'paxos members --all add ID HOST:PORT'%n"
                + "or: %5$s, leave out those settings and that command. Give host %1$s this"
                + " directory, each other host a directory with only the empty file .volume, and all"
                + " hosts cluster=%2$s%n%4$s%n"
                + "note: a group that was not written begins empty only with"
                + " groups.NAME.new-in=%2$s",
            host,
            cluster,
            NewCluster.settings(host, cluster, target),
            NewCluster.notes(cluster),
            isAll ? "in a fleet" : "in a fleet that has no other group");
    String name = first.cluster().name();
    String group = name.equals(cluster) ? HostDirectory.MAIN : name.substring(cluster.length() + 1);
    String beside =
        String.format(
            "if the host's other groups go on, restart host %1$s with the setting"
                + " groups.%2$s.cluster=%3$s. Restart each other host with it too, and without the"
                + " old files of this group. Outside a fleet, also delete host/%2$s.group there,"
                + " set groups.%2$s.join=true, and add the host with 'paxos members --all add'."
                + " If no other group goes on, ",
            host, group, name);
    return String.format(
        "wrote %s as node %s in %s; see %s%nfirst: %s%nnext: %s%n",
        isAll ? TextFormat.count(created.size(), "group") : "the group " + group,
        first.node(),
        isAll ? target : first.target(),
        NewCluster.ORIGIN,
        NewCluster.OLD_CLIENTS,
        isAll ? alone : beside + alone);
  }
}

package io.github.multipaxos.cli.file;

import io.github.multipaxos.log.format.LogFormat;
import io.github.multipaxos.log.tool.HostDirectory;
import io.github.multipaxos.log.tool.InPlaceRecovery;
import io.github.multipaxos.log.tool.NewCluster;
import io.github.multipaxos.log.tool.StoredReplica;
import io.github.multipaxos.model.ClusterId;
import io.github.multipaxos.model.Identity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The directory that {@code recover --in-place} changes: where each group lies in it, and what the
 * operator is told afterwards.
 *
 * @param root the directory of a lone node, of a host, or of one group that lies elsewhere
 * @param cluster the new name of the node's or the host's cluster
 * @param options the options and other directories that decide what is written, in one spelling
 */
record InPlaceTarget(Path root, HostOptions hosts, ClusterId cluster, String options) {

  /** The key of the last line of {@link NewCluster#ORIGIN}, whose value is the options. */
  private static final String RECORD = "in-place=";

  /** Returns the first of the directories as the target. */
  static InPlaceTarget of(List<Path> directories, HostOptions hosts, ClusterId cluster)
      throws IOException {
    SortedSet<String> others = new TreeSet<>();
    for (Path other : directories.subList(1, directories.size())) {
      others.add(" " + asArgument(other));
    }
    String options = hosts.text() + "--cluster " + cluster + String.join("", others);
    return new InPlaceTarget(directories.get(0), hosts, cluster, options);
  }

  /** Returns a path in one spelling, on one line, and quoted for a shell if it needs that. */
  private static String asArgument(Path path) throws IOException {
    Path whole = Files.exists(path) ? path.toRealPath() : path.toAbsolutePath().normalize();
    String text = whole.toString().replaceAll("\\R", "?");
    return text.matches("[\\w/.-]+") ? text : "'" + text.replace("'", "'\\''") + "'";
  }

  /** Returns the name under which {@link InPlaceRecovery} finds the directory of a group. */
  private String placeOf(String group) throws IOException {
    HostDirectory host = new HostDirectory(root);
    return group.equals(HostDirectory.MAIN) || !(hosts.isAll() || host.isOfHost())
        ? HostDirectory.MAIN
        : host.find(group).orElse(group);
  }

  private Path directoryOf(String group) throws IOException {
    return new HostDirectory(root).of(placeOf(group));
  }

  /**
   * Exchanges the logs.
   *
   * @param created the new cluster of each part
   * @return the same clusters by group, with the directories that they are in
   */
  Map<String, NewCluster> write(
      InPlaceRecovery recovery, List<NewHost.Part> parts, List<NewCluster> created)
      throws IOException {
    Map<String, InPlaceRecovery.Writer> writers = new LinkedHashMap<>();
    Map<String, NewCluster> written = new LinkedHashMap<>();
    for (int i = 0; i < parts.size(); i++) {
      NewHost.Part part = parts.get(i);
      NewCluster next = created.get(i).in(directoryOf(part.group()));
      part.check().run(next);
      requireOfGroup(part);
      Optional<Identity> old = identityIn(next.target());
      if (old.isPresent() && !hosts.mayContinue(new HostDirectory(root), old.get().node())) {
        throw new IOException(
            "%1$s belongs to host %2$d; give --host %2$d, or name the directory of the other host first"
                .formatted(root, old.get().node().value() % NewHost.HOSTS));
      }
      writers.put(placeOf(part.group()), directory -> writeGroup(part, next.in(directory)));
      written.put(part.group(), next);
    }
    recovery.replace(options, hosts.isAll(), writers);
    return written;
  }

  private void writeGroup(NewHost.Part part, NewCluster next) throws IOException {
    part.write().run(next);
    Files.writeString(
        next.target().resolve(NewCluster.ORIGIN),
        "\n" + RECORD + options + "\n",
        StandardOpenOption.APPEND,
        StandardOpenOption.SYNC);
  }

  /** Only the name of its cluster shows that a directory outside a host is that of a group. */
  private void requireOfGroup(NewHost.Part part) throws IOException {
    String suffix = "." + part.group().toLowerCase(Locale.ROOT);
    if (!part.group().equals(HostDirectory.MAIN)
        && placeOf(part.group()).equals(HostDirectory.MAIN)
        && !part.old().name().toLowerCase(Locale.ROOT).endsWith(suffix)) {
      throw new IOException(
          "%s has a log of the cluster %s, which does not look like the group %s; check the path, or use --to"
              .formatted(root, part.old(), part.group()));
    }
  }

  /**
   * Returns the options of the recovery in place that has written the log in a directory. A log
   * that a node has opened since does not count, because the operator then means a second recovery.
   */
  private static Optional<String> optionsOfUnusedLog(Path directory) throws IOException {
    Path origin = directory.resolve(NewCluster.ORIGIN);
    if (!Files.exists(origin) || identityIn(directory).filter(it -> it.boot() <= 1).isEmpty()) {
      return Optional.empty();
    }
    return Files.readAllLines(origin).stream()
        .reduce((earlier, later) -> later)
        .filter(it -> it.startsWith(RECORD))
        .map(it -> InPlaceRecovery.optionsIn(it.substring(RECORD.length())));
  }

  /**
   * Returns the new clusters if this command has written all these groups already, or else none.
   */
  Map<String, NewCluster> written(Iterable<String> groups) throws IOException {
    Map<String, NewCluster> written = new LinkedHashMap<>();
    for (String group : groups) {
      Path directory = directoryOf(group);
      if (!optionsOfUnusedLog(directory).equals(Optional.of(options))) {
        return Map.of();
      }
      Identity found = identityIn(directory).orElseThrow();
      written.put(group, new NewCluster(found.cluster(), found.node(), directory));
    }
    return Collections.unmodifiableMap(written);
  }

  /**
   * Returns those of the given directories that are to be read. That excludes the target if the
   * operator corrects a recovery, by naming the old log that it has set aside.
   *
   * @throws IOException if the command repeats a recovery with other options, and lacks that log
   */
  List<Path> sources(List<Path> given, Iterable<String> groups) throws IOException {
    List<Path> unused = new ArrayList<>();
    boolean hasOtherLog = false;
    String repeated = null;
    for (String group : groups) {
      Path directory = directoryOf(group);
      String earlier = optionsOfUnusedLog(directory).orElse(null);
      if (earlier == null) {
        hasOtherLog |= Files.exists(directory.resolve(LogFormat.IDENTITY));
      } else {
        unused.add(directory);
        repeated = (earlier + " ").contains("--cluster " + cluster + " ") ? earlier : repeated;
      }
    }
    if (unused.isEmpty() || hasOtherLog) {
      return given;
    }
    Path old = directoryOf(hosts.group()).resolve(oldLogOf(unused));
    List<Path> others = given.subList(1, given.size());
    for (Path other : others) {
      if (Files.exists(old) && Files.isSameFile(other, old)) {
        return others;
      }
    }
    if (repeated != null) {
      throw new IOException(
          ("%1$s was recovered already, with other options or directories: %2$s. Nothing was"
                  + " changed. To recover again from the old log, start no node, and repeat this"
                  + " command with %3$s as a further directory")
              .formatted(root, repeated, asArgument(old)));
    }
    return given;
  }

  /**
   * Returns where each of these directories has the last log that a node has used, relative to it.
   */
  private static String oldLogOf(List<Path> directories) throws IOException {
    int oldest = Integer.MAX_VALUE;
    for (Path directory : directories) {
      int number = InPlaceRecovery.lastNumberIn(List.of(directory));
      // A correction sets aside the result of the recovery that it corrects.
      while (optionsOfUnusedLog(directory.resolve(InPlaceRecovery.retired(number))).isPresent()) {
        number--;
      }
      oldest = Math.min(oldest, number);
    }
    return InPlaceRecovery.retired(oldest);
  }

  private static Optional<Identity> identityIn(Path directory) {
    try {
      return Optional.of(StoredReplica.in(directory, true).identity());
    } catch (IOException missingOrDamaged) {
      return Optional.empty(); // the report of the recovery shows that
    }
  }

  /** Returns the lines that say where the old logs are, and what to do with stores on disk. */
  String aboutOldData(Map<String, NewCluster> written) throws IOException {
    List<String> withStore = new ArrayList<>();
    List<Path> directories = written.values().stream().map(NewCluster::target).toList();
    String old = oldLogOf(directories);
    for (Map.Entry<String, NewCluster> each : written.entrySet()) {
      if (Files.exists(each.getValue().target().resolve(old).resolve(LogFormat.HAS_STORE))) {
        withStore.add(each.getKey());
      }
    }
    String place =
        hosts.isAll()
            ? old + " of each group's directory"
            : directories.get(0).resolve(old).toString();
    String text =
        String.format("the old log is in %s; delete it when the new cluster serves%n", place);
    return withStore.isEmpty()
        ? text
        : text
            + String.format(
                "before the start: move the files of the store on disk away (group %s); the node"
                    + " builds it again from the new log%n",
                String.join(", ", withStore));
  }
}

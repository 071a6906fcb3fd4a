package io.github.multipaxos.cli.file;

import io.github.multipaxos.Backup;
import io.github.multipaxos.log.file.ReadOnlyDirectory;
import io.github.multipaxos.log.tool.HostDirectory;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Checks that a directory of {@code paxos backup --all} has the backup of every group. */
final class BackupDirectory {

  /** The second group is what a download, a compression or a killed backup has appended. */
  private static final Pattern BACKUP = Pattern.compile("(?is)([^.].*)\\.backup(\\W.*)?");

  private final Path directory;
  private final SortedMap<String, Path> files = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
  private final Set<String> expected = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
  private final @Nullable BackupList list;

  BackupDirectory(Path directory) throws IOException {
    this.directory = directory;
    BackupList found = null;
    for (String name : new ReadOnlyDirectory(directory).list()) {
      Matcher backup = BACKUP.matcher(name);
      if (name.equalsIgnoreCase(BackupList.FILE)) {
        found = BackupList.read(directory.resolve(name));
      } else if (backup.matches() && backup.group(2) == null) {
        add(backup.group(1), directory.resolve(name));
      } else if (backup.matches() && HostDirectory.isName(backup.group(1))) {
        expected.add(backup.group(1));
      }
    }
    this.list = found;
    if (found != null) {
      expected.clear();
    }
    expected.addAll(found == null ? files.keySet() : found.groups());
  }

  private void add(String group, Path file) throws IOException {
    if (!HostDirectory.isName(group)) {
      throw new IOException(file + " is not named after a group; rename it, or move it away");
    }
    Path other = files.put(group, file);
    if (other != null) {
      throw new IOException(other + " and " + file + " are of one group; move one of them away");
    }
  }

  /**
   * Returns the backup of each group that is to be restored.
   *
   * @param without the groups that the operator does without, in a set that ignores letter case
   */
  SortedMap<String, Path> files(Set<String> without, Consumer<String> warnings) throws IOException {
    if (list == null && without.isEmpty() && isUnfinished()) {
      throw new IOException(
          ("%s is what a failed backup has left, and has only the groups %s. Use another backup. To"
                  + " accept the loss of the others, name each with --without GROUP")
              .formatted(directory, files.keySet()));
    }
    SortedMap<String, Path> chosen = new TreeMap<>();
    List<String> missing = new ArrayList<>();
    for (String group : expected.stream().filter(it -> !without.contains(it)).toList()) {
      Path file = files.get(group);
      if (file == null || (list != null && !list.isSaved(group))) {
        missing.add(group);
      } else {
        chosen.put(group.equalsIgnoreCase(HostDirectory.MAIN) ? HostDirectory.MAIN : group, file);
      }
    }
    if (!missing.isEmpty()) {
      boolean hasFailed = list != null && !missing.stream().allMatch(list::isSaved);
      throw new IOException(
          "%s lacks the groups %s%s use another backup. To accept their loss, add --without %s"
              .formatted(
                  directory,
                  missing,
                  hasFailed
                      ? ", because that backup has failed;"
                      : "; copy each GROUP.backup there, under that name, or",
                  String.join(",", missing)));
    }
    for (var file : files.entrySet()) {
      if (!expected.contains(file.getKey()) && !without.contains(file.getKey())) {
        throw new IOException(
            "%s is not in %s, so it is not of this backup; move it away. To restore it too, use --group afterwards"
                .formatted(file.getValue(), BackupList.FILE));
      }
    }
    if (chosen.isEmpty()) {
      throw new IOException(
          directory
              + " has no file GROUP.backup to restore; name the directory of 'paxos backup --all'");
    }
    if (list == null) {
      warnings.accept(
          "warning: %s has no %s, so check yourself that the host had no groups but %s"
              .formatted(directory, BackupList.FILE, files.keySet()));
    }
    return chosen;
  }

  /** Only its name shows that a backup without a list has failed. */
  private boolean isUnfinished() throws IOException {
    return String.valueOf(directory.toRealPath().getFileName())
        .matches("(?is).*" + Pattern.quote(BackupList.UNFINISHED) + "[0-9]+.*");
  }

  /** Throws if a file is intact, but not the one that was saved for its group. */
  void requireListed(String group, Backup backup) throws IOException {
    if (list != null && !list.has(group, backup)) {
      throw new IOException(
          ("%s is not the file that %s names: it is of the cluster %s, taken at %s. Put the right one"
                  + " there. To use it all the same, add --without %s, and then restore it with --group")
              .formatted(
                  files.get(group), BackupList.FILE, backup.cluster(), backup.taken(), group));
    }
  }
}

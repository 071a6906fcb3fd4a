package io.github.multipaxos.log.tool;

import io.github.multipaxos.log.file.ReadOnlyDirectory;
import io.github.multipaxos.log.format.DataDirectoryFiles;
import io.github.multipaxos.log.format.LogFormat;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The data directory of a host: the files of its main group, and a directory for each other group.
 * The root can also be what a recovery in place has set aside, {@code .retired/recovery-N}. Each
 * other group then has its files under that name in its own directory.
 */
public record HostDirectory(Path root) {

  public static final String MAIN = "main";

  private static final Pattern NAME = Pattern.compile("[A-Za-z0-9]([A-Za-z0-9._-]*[A-Za-z0-9])?");
  private static final String NOTE = ".group";
  private static final int MAX_NAMED = 8;

  public static boolean isName(String group) {
    return NAME.matcher(group).matches();
  }

  /** Returns the directory of a group, which need not exist. */
  public Path of(String group) {
    if (group.equals(MAIN)) {
      return root;
    }
    Path directory = groups().resolve(group);
    return isSetAside()
        ? directory.resolve(LogExchange.RETIRED).resolve(whole().getFileName())
        : directory;
  }

  private Path whole() {
    return root.toAbsolutePath().normalize();
  }

  private boolean isSetAside() {
    Path parent = whole().getParent();
    return parent != null
        && parent.endsWith(LogExchange.RETIRED)
        && String.valueOf(whole().getFileName()).startsWith(InPlaceRecovery.PREFIX);
  }

  private Path groups() {
    return (isSetAside() ? whole().resolve("../..").normalize() : root).resolve(LogFormat.GROUPS);
  }

  /** Returns the groups but main that have a directory. */
  public List<String> others() throws IOException {
    Path groups = groups();
    if (!Files.isDirectory(groups)) {
      return List.of();
    }
    return new ReadOnlyDirectory(groups)
        .list().stream().filter(it -> isName(it) && Files.isDirectory(of(it))).toList();
  }

  /** Returns the name of a group's directory. No two groups differ only in letter case. */
  public Optional<String> find(String group) throws IOException {
    return others().stream().filter(group::equalsIgnoreCase).findFirst();
  }

  /** Returns the groups that the host has started, wherever their directories are. */
  public List<String> noted() throws IOException {
    Path notes = root.resolve(LogFormat.HOST);
    return !Files.isDirectory(notes)
        ? List.of()
        : new ReadOnlyDirectory(notes)
            .list().stream()
                .filter(it -> it.endsWith(NOTE) && isName(it))
                .map(it -> it.substring(0, it.length() - NOTE.length()))
                .toList();
  }

  public boolean hasMain() throws IOException {
    return DataDirectoryFiles.containsLog(new ReadOnlyDirectory(root));
  }

  /** Returns whether a host has used the directory. */
  public boolean isOfHost() throws IOException {
    return Files.isDirectory(root.resolve(LogFormat.HOST)) || !others().isEmpty();
  }

  /** Returns the beginning of a message, which names the groups. */
  public String describe() throws IOException {
    List<String> names = others();
    return root
        + " is the directory of a host with "
        + (hasMain() ? "a main group" : "no main group")
        + (names.isEmpty() ? "" : names.size() == 1 ? " and the group " : " and the groups ")
        + String.join(", ", names.subList(0, Math.min(MAX_NAMED, names.size())))
        + (names.size() > MAX_NAMED ? ", …" : "");
  }
}

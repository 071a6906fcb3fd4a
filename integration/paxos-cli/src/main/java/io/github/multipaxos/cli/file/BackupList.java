package io.github.multipaxos.cli.file;

import io.github.multipaxos.Backup;
import io.github.multipaxos.files.FileTrees;
import io.github.multipaxos.files.OwnerOnly;
import io.github.multipaxos.log.tool.HostDirectory;
import io.github.multipaxos.text.parse.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The list of the groups in a directory of {@code paxos backup --all}. It has the checksum of each
 * backup's header, which tells that file from one of another group or another day.
 */
public final class BackupList {

  /** The name of the list's file. */
  public static final String FILE = "backup-list.txt";

  /** What follows the name of a group in that of its backup. */
  public static final String SUFFIX = ".backup";

  /** What precedes a number in the name of a directory that is not complete. */
  public static final String UNFINISHED = ".unfinished-";

  private static final int VERSION = 1;
  private static final String UNSAVED = "unsaved";
  private static final Pattern FORMAT = Pattern.compile("(?i)format=([0-9]+)");
  private static final Pattern ENTRY =
      Pattern.compile("(?i)(.+)\\.backup=([0-9a-f]{8}|" + UNSAVED + ")");

  private final SortedMap<String, String> checksums = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

  private BackupList() {}

  /** Returns the list of these groups, of which some or all have been saved. */
  public static BackupList of(Collection<String> groups, Map<String, Backup> saved) {
    BackupList list = new BackupList();
    groups.forEach(it -> list.checksums.put(it, UNSAVED));
    saved.forEach((group, backup) -> list.checksums.put(group, checksumOf(backup)));
    return list;
  }

  private static String checksumOf(Backup backup) {
    byte[] header = backup.header();
    return HexFormat.of().formatHex(header, header.length - Integer.BYTES, header.length);
  }

  /** Returns the text of the file. The number of groups shows a list that has lost lines. */
  public String text() {
    StringBuilder text = new StringBuilder();
    text.append("format=" + VERSION + "\ngroups=" + checksums.size() + "\n");
    checksums.forEach((group, checksum) -> text.append(group + SUFFIX + "=" + checksum + "\n"));
    return text.toString();
  }

  /** Writes the list durably, in place of an earlier one. */
  public void writeTo(Path directory) throws IOException {
    Path next = Files.writeString(OwnerOnly.createFile(directory.resolve("." + FILE)), text());
    FileTrees.sync(next);
    Files.move(next, directory.resolve(FILE), StandardCopyOption.ATOMIC_MOVE);
    FileTrees.syncNames(directory);
  }

  static BackupList read(Path file) throws IOException {
    try {
      return parse(TextFile.read(file));
    } catch (IllegalArgumentException e) {
      throw new IOException(
          ("%s cannot be used: %s. Copy it again from the backup. If it is lost, move this one away,"
                  + " and check yourself that no group is missing")
              .formatted(file, e.getMessage()),
          e);
    }
  }

  /**
   * Reads a list, whatever an editor has done to its letter case, white space, quotes and order.
   *
   * @throws IllegalArgumentException if it is incomplete, damaged, or of another format
   */
  public static BackupList parse(String text) {
    List<String> lines =
        text.lines()
            .map(it -> it.replaceAll("#.*|[\\h\\x1A\"']", ""))
            .filter(it -> !it.isEmpty())
            .distinct()
            .toList();
    Matcher format =
        lines.stream()
            .map(FORMAT::matcher)
            .filter(Matcher::matches)
            .findFirst()
            .orElseThrow(() -> new IllegalArgumentException("it has no line format=" + VERSION));
    if (!format.group(1).equals(String.valueOf(VERSION))) {
      throw new IllegalArgumentException(
          "it has format %s, and this release reads format %s; use the release that wrote it"
              .formatted(format.group(1), VERSION));
    }
    BackupList list = new BackupList();
    for (String line : lines) {
      Matcher entry = ENTRY.matcher(line);
      boolean isValid =
          entry.matches()
              ? HostDirectory.isName(entry.group(1))
                  && list.checksums.put(entry.group(1), entry.group(2)) == null
              : line.equals(format.group()) || line.matches("(?i)groups=[0-9]+");
      if (!isValid) {
        throw new IllegalArgumentException(
            "the line '%.100s' is damaged, or repeats a group"
                .formatted(line.replaceAll("\\p{C}", "?")));
      }
    }
    int count = list.checksums.size();
    if (count == 0 || lines.stream().noneMatch(("groups=" + count)::equalsIgnoreCase)) {
      throw new IllegalArgumentException(
          "it has lost or gained lines, since it names %s groups and does not say groups=%s"
              .formatted(count, count));
    }
    return list;
  }

  /** Returns the groups, in a set that ignores letter case. */
  Set<String> groups() {
    return checksums.keySet();
  }

  boolean isSaved(String group) {
    return !UNSAVED.equalsIgnoreCase(checksums.getOrDefault(group, UNSAVED));
  }

  boolean has(String group, Backup backup) {
    return checksumOf(backup).equalsIgnoreCase(checksums.get(group));
  }
}

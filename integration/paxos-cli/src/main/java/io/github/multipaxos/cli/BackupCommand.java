package io.github.multipaxos.cli;

import io.github.multipaxos.Backup;
import io.github.multipaxos.cli.GroupOption.Groups;
import io.github.multipaxos.cli.file.BackupList;
import io.github.multipaxos.cli.file.FileCommands;
import io.github.multipaxos.cli.file.FileCommands.Failure;
import io.github.multipaxos.logging.Progress;
import io.github.multipaxos.operations.json.Json;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.net.http.HttpResponse;
import java.nio.channels.FileChannel;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The subcommand that saves the state of the cluster to a file on this machine. */
@Command(
    name = "backup",
    mixinStandardHelpOptions = true,
    description = {
      "Saves the state of the whole cluster to a file on this machine.",
      "",
      "Any node but a witness can be asked; all of them continue to serve. The backup contains everything that was"
          + " acknowledged before the command began. 'paxos restore' creates a new cluster from"
          + " it.",
      "",
      "A host with several groups needs --group or --all. The backups of two groups are not of the"
          + " same instant.",
      ""
    })
final class BackupCommand implements Callable<Integer> {

  /** As long as the node waits for this command. */
  private static final Duration READ_TIMEOUT = Duration.ofMinutes(1);

  @Spec private CommandSpec spec;
  @Mixin private Endpoint node;
  @Mixin private final GroupOption group = new GroupOption();

  @Option(
      names = "--all",
      description =
          "Save every group. FILE becomes a directory with NAME.backup for each and a list"
              + " of them, but only if all were saved.")
  private boolean isAll;

  @Parameters(paramLabel = "FILE", description = "The file to write. It does not exist yet.")
  private Path file = Path.of("");

  private record Saved(Backup backup, long bytes) {

    Map<String, Object> json(Path file) {
      return Map.of(
          "cluster", backup.cluster().name(),
          "slot", backup.slot(),
          "file", file.toString(),
          "bytes", bytes);
    }

    String text(Path file) {
      return "saved cluster %s through slot %s to %s, %s bytes"
          .formatted(backup.cluster(), backup.slot(), file, bytes);
    }
  }

  @Override
  public Integer call() throws Exception {
    if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)) { // before the node does the work
      throw new FileAlreadyExistsException(file.toString());
    }
    Path directory = file.toAbsolutePath().getParent();
    if (directory == null || !Files.isDirectory(directory) || !Files.isWritable(directory)) {
      throw new IOException(
          directory + " does not exist or cannot be written; choose another directory");
    }
    if (isAll) {
      print(saveAll(directory));
    } else {
      Saved saved = save(group.requiredPrefix(node), file);
      spec.commandLine()
          .getOut()
          .println(node.isJson() ? Json.of(saved.json(file)) : saved.text(file));
    }
    return 0;
  }

  /** The directory gets its name last, so that a part of the groups never looks like all. */
  private SortedMap<String, Saved> saveAll(Path parent)
      throws Failure, IOException, InterruptedException {
    Groups groups = group.all(node);
    Path unfinished = Files.createTempDirectory(parent, file.getFileName() + BackupList.UNFINISHED);
    SortedMap<String, Saved> saved = new TreeMap<>();
    List<String> names = new ArrayList<>(groups.names());
    list(names, saved, unfinished); // first, so that a killed backup shows under any name
    try {
      for (String name : groups.names()) {
        try {
          saved.put(name, save(groups.prefix(name), fileOf(name, unfinished)));
        } catch (Failure e) {
          if (e.exitCode() != Endpoint.REJECTED && e.exitCode() != Endpoint.UNKNOWN) {
            throw e; // the other groups would fail too
          }
          err().println("group " + name + " was not saved: " + e.getMessage());
          err().flush();
        }
      }
      Groups.of(node).names().stream()
          .filter(startedSince -> !groups.names().contains(startedSince))
          .forEach(names::add);
      requireWhole(names.stream().filter(it -> !saved.containsKey(it)).toList());
    } catch (Failure e) {
      if (saved.isEmpty()) {
        Files.delete(unfinished.resolve(BackupList.FILE));
        Files.delete(unfinished);
        throw e;
      }
      list(names, saved, unfinished);
      throw new Failure(
          e.exitCode(),
          "%s. Only %s of %s groups were saved, in %s"
              .formatted(e.getMessage(), saved.size(), names.size(), unfinished));
    }
    list(names, saved, unfinished);
    Files.move(unfinished, file);
    sync(parent);
    return saved;
  }

  private static void list(List<String> groups, Map<String, Saved> saved, Path directory)
      throws IOException {
    Map<String, Backup> backups = new TreeMap<>();
    saved.forEach((group, it) -> backups.put(group, it.backup()));
    BackupList.of(groups, backups).writeTo(directory);
  }

  private static void requireWhole(List<String> missing) throws Failure {
    if (!missing.isEmpty()) {
      throw new Failure(
          Endpoint.REJECTED,
          "the backup lacks the groups ["
              + new Groups(true, missing).list()
              + "]; look at 'paxos status', then repeat the command here or on another host");
    }
  }

  /** Makes the name of the directory survive a power cut. Windows cannot open a directory. */
  private static void sync(Path directory) throws IOException {
    if (File.separatorChar == '/') {
      try (FileChannel channel = FileChannel.open(directory, StandardOpenOption.READ)) {
        channel.force(true);
      }
    }
  }

  private static Path fileOf(String group, Path directory) {
    return directory.resolve(group + BackupList.SUFFIX);
  }

  private void print(SortedMap<String, Saved> all) {
    PrintWriter out = spec.commandLine().getOut();
    if (node.isJson()) {
      Map<String, Object> groups = new TreeMap<>();
      all.forEach((name, saved) -> groups.put(name, saved.json(fileOf(name, file))));
      out.println(Json.of(Map.of("groups", groups)));
    } else {
      all.forEach((name, saved) -> out.println(saved.text(fileOf(name, file))));
    }
  }

  private PrintWriter err() {
    return spec.commandLine().getErr();
  }

  private Saved save(String prefix, Path to) throws Failure, IOException, InterruptedException {
    HttpResponse<InputStream> answer = node.download(prefix + "/backup", () -> node.get("/live"));
    long bytes = answer.headers().firstValueAsLong("Content-Length").orElse(0);
    try (InputStream in = new Download(answer.body(), READ_TIMEOUT)) {
      return new Saved(
          write(Progress.ofBytes("received", bytes, err()::println).count(in), to), bytes);
    }
  }

  private static Backup write(InputStream in, Path to) throws Failure {
    try {
      return Backup.save(in, to);
    } catch (IOException e) {
      throw new Failure(FileCommands.NO_FILE, "the backup was not saved: " + e.getMessage());
    }
  }
}

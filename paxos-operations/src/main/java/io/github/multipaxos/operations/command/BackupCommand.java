package io.github.multipaxos.operations.command;

import io.github.multipaxos.Backup;
import io.github.multipaxos.log.tool.FileCommands;
import io.github.multipaxos.log.tool.FileCommands.Failure;
import io.github.multipaxos.logging.Progress;
import io.github.multipaxos.operations.json.Json;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.net.http.HttpResponse;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The subcommand that saves the state of the cluster to a file on this machine. */
@Command(
    name = "backup",
    mixinStandardHelpOptions = true,
    description = {
      "Saves the state of the whole cluster to a file on this machine.",
      "",
      "Any node can be asked; all of them continue to serve. The backup contains everything that was"
          + " acknowledged before the command began. 'paxos restore' creates a new cluster from"
          + " it.",
      ""
    })
final class BackupCommand implements Callable<Integer> {

  /** As long as the node waits for this command. */
  private static final Duration READ_TIMEOUT = Duration.ofMinutes(1);

  @Spec private CommandSpec spec;
  @Mixin private Endpoint node;

  @Parameters(paramLabel = "FILE", description = "The file to write. It does not exist yet.")
  private Path file = Path.of("");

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
    PrintWriter err = spec.commandLine().getErr();
    HttpResponse<InputStream> answer = node.download("/backup", () -> node.get("/live"));
    long bytes = answer.headers().firstValueAsLong("Content-Length").orElse(0);
    Backup saved;
    try (InputStream in = new Download(answer.body(), READ_TIMEOUT)) {
      saved = save(Progress.ofBytes("received", bytes, err::println).count(in));
    }
    spec.commandLine()
        .getOut()
        .println(
            node.isJson()
                ? Json.of(
                    Map.of(
                        "cluster", saved.cluster().name(),
                        "slot", saved.slot(),
                        "file", file.toString(),
                        "bytes", bytes))
                : "saved cluster "
                    + saved.cluster()
                    + " through slot "
                    + saved.slot()
                    + " to "
                    + file
                    + ", "
                    + bytes
                    + " bytes");
    return 0;
  }

  private Backup save(InputStream in) throws Failure {
    try {
      return Backup.save(in, file);
    } catch (IOException e) {
      throw new Failure(FileCommands.NO_FILE, "the backup was not saved: " + e.getMessage());
    }
  }
}

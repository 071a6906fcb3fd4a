package io.github.multipaxos.cli.file;

import io.github.multipaxos.Snapshot;
import io.github.multipaxos.files.SourceFiles.Stamp;
import io.github.multipaxos.logging.Progress;
import io.github.multipaxos.node.state.Adoption;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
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

/** The subcommand that makes a backup of data that no cluster has had. */
@Command(
    mixinStandardHelpOptions = true,
    name = "adopt",
    description = {
      "Makes a backup from an existing database.",
      "",
      "'paxos restore' then creates a cluster from it, for a plain StateMachine with or without"
          + " sessions or remote clients. The original is only read. Stop the program that writes"
          + " it first. Give --store, --snapshot, or both.",
      ""
    },
    footer = {
      "",
      "Example:",
      "  paxos adopt meta.backup --store /var/lib/old/db",
      "  paxos restore meta.backup --to /var/lib/meta/log --cluster meta"
    })
final class AdoptCommand implements Callable<Integer> {

  @Spec private CommandSpec spec = CommandSpec.create();
  @Mixin private final JsonOption json;

  @Parameters(paramLabel = "FILE", description = "The backup to write. It does not exist yet.")
  private Path file = Path.of("");

  @Option(
      names = "--store",
      paramLabel = "DIRECTORY",
      description = "The files of a store on disk, as restoreFrom() of its DiskState takes them.")
  private @Nullable Path store;

  @Option(
      names = "--snapshot",
      paramLabel = "STREAM",
      description = "A file or a pipe with the bytes that restore() of the state machine reads.")
  private @Nullable Path snapshot;

  @Option(
      names = "--command-version",
      paramLabel = "N",
      description =
          "The command version whose form the data has, and at which the cluster begins. The"
              + " default is 1.")
  private int commandVersion = 1;

  AdoptCommand(JsonOption json) {
    this.json = json;
  }

  @Override
  public Integer call() throws IOException {
    var _ = adoption().writeTo(file, this::progress);
    long bytes = Files.size(file);
    PrintWriter out = spec.commandLine().getOut();
    json.printText(
        out,
        String.format(
            "wrote %1$s, %2$s bytes%nnext: 'paxos restore %1$s --to NEW --cluster NAME'%n",
            file, bytes));
    json.print(out, Map.of("file", file.toString(), "bytes", bytes));
    return 0;
  }

  private Adoption adoption() throws IOException {
    Path stream = snapshot;
    if (store == null && stream == null) {
      throw new ParameterException(spec.commandLine(), "give --store, --snapshot, or both");
    } else if (stream != null && Files.isDirectory(stream)) {
      throw new IOException(stream + " is a directory; give the files of a store with --store");
    }
    try {
      return new Adoption(
          store, stream == null ? Snapshot.NONE : contentOf(stream), commandVersion);
    } catch (IllegalArgumentException e) {
      throw new ParameterException(spec.commandLine(), "--command-version: " + e.getMessage(), e);
    }
  }

  private Snapshot contentOf(Path stream) throws IOException {
    Stamp before = Stamp.of(stream);
    return out -> {
      Files.copy(stream, Progress.ofBytes("copied", before.bytes(), this::progress).count(out));
      if (Files.isRegularFile(stream) && !Stamp.of(stream).equals(before)) {
        throw new IOException(
            stream + " has changed while it was read; stop the program that writes it");
      }
    };
  }

  private void progress(String line) {
    spec.commandLine().getErr().println(line);
  }
}

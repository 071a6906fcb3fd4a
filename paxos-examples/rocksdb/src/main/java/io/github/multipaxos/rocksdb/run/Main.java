package io.github.multipaxos.rocksdb.run;

import io.github.multipaxos.text.parse.Values;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.Spec;
import picocli.CommandLine.TypeConversionException;

/** The program that {@code mvn -Procksdb} runs. */
@Command(
    name = "rocksdb",
    description = "Runs a replicated state machine on RocksDB.",
    subcommands = {Demo.class, Benchmark.class},
    footer = {
      "",
      "Examples:",
      "  mvn -Procksdb",
      "  mvn -Procksdb -Drocksdb.args='benchmark --sizes 200m --directory /a/disk'"
    })
public final class Main implements Callable<Integer> {
  @SuppressWarnings("NullAway.Init") // picocli sets it
  @Spec
  CommandSpec spec;

  @Option(
      names = {"-h", "--help"},
      usageHelp = true,
      scope = ScopeType.INHERIT,
      description = "Shows this help.")
  boolean help;

  private Main() {}

  /** Exits with 0 if all went well, with 1 after a failure, and with 2 for wrong arguments. */
  public static void main(String[] arguments) {
    System.exit(commandLine().execute(arguments));
  }

  static CommandLine commandLine() {
    return new CommandLine(new Main())
        .setExecutionExceptionHandler(
            (error, command, parsed) -> {
              if (!(error instanceof IOException)) {
                throw error;
              }
              // The message of such an exception may be nothing but a path.
              command
                  .getErr()
                  .println(error instanceof FileSystemException ? error : error.getMessage());
              return 1;
            });
  }

  @Override
  public Integer call() {
    throw new ParameterException(spec.commandLine(), "missing subcommand: demo or benchmark");
  }

  /** Fails unless {@code parent} is a directory with that many bytes free. */
  static void requireSpace(Path parent, long bytes) throws IOException {
    if (!Files.isDirectory(parent)) {
      throw new IOException(parent + " is not a directory; create it, or change --directory");
    }
    long free = Files.getFileStore(parent).getUsableSpace();
    if (free < bytes) {
      throw new IOException(
          String.format(
              "this run needs %,d MiB, but %s has %,d MiB free; choose a smaller size, or another"
                  + " --directory",
              bytes >> 20, parent, free >> 20));
    }
  }

  /** Parses a size of at least 1 MiB. */
  static final class Size implements ITypeConverter<Long> {
    @Override
    public Long convert(String text) {
      long bytes;
      try {
        bytes = Values.size(text);
      } catch (IllegalArgumentException e) {
        throw new TypeConversionException(e.getMessage());
      }
      if (bytes < 1 << 20) {
        throw new TypeConversionException(text + " is less than 1 MiB; add a unit, as in 200m");
      }
      return bytes;
    }
  }
}

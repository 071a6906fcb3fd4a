package io.github.multipaxos.cli.file;

import io.github.multipaxos.log.file.ReadOnlyDirectory;
import io.github.multipaxos.log.inspect.LogFormats;
import io.github.multipaxos.log.inspect.LogInspection;
import io.github.multipaxos.log.inspect.LogVisitor;
import io.github.multipaxos.log.legacy.LegacyFormats;
import io.github.multipaxos.log.tool.HostDirectory;
import io.github.multipaxos.log.tool.LockHolder;
import io.github.multipaxos.log.tool.ReadProgress;
import io.github.multipaxos.log.tool.TeeVisitor;
import io.github.multipaxos.log.tool.TextFormat;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The directory argument of the {@code log} subcommands. Opens the log in that directory for
 * inspection.
 */
final class DirectoryArgument {

  private static final Path LOCKS = Path.of("/proc/locks");

  @Parameters(paramLabel = "DIR", description = "The data directory of a node or a host.")
  private Path given = Path.of("");

  @Option(
      names = "--group",
      paramLabel = "GROUP",
      description = "The group of a host to inspect; by default its main group.")
  private @Nullable String group;

  private boolean isLegacy;

  /** Returns the exit code after an inspection. */
  int exitCode(LogStatistics found) {
    return isLegacy && found.exitCode() == 0 ? LogStatistics.UNREADABLE : found.exitCode();
  }

  /** Returns the result of an inspection for JSON output. */
  Map<String, Object> data(LogStatistics found) {
    Map<String, Object> data = found.data();
    if (isLegacy) {
      data.put("needsMigration", true);
    }
    return data;
  }

  /** Passes the content of the log and its snapshots to the visitor. */
  void walk(CommandSpec spec, LogVisitor visitor) throws IOException {
    LogVisitor both =
        new TeeVisitor(
            ReadProgress.of(directory(), "read", spec.commandLine().getErr()::println), visitor);
    inspect(
        spec,
        log -> {
          log.walk(both);
          log.walkSnapshots(both);
        });
  }

  /** Returns the directory of the chosen group. */
  Path directory() throws IOException {
    HostDirectory host = new HostDirectory(given);
    if (group == null || group.equalsIgnoreCase(HostDirectory.MAIN) || !Files.isDirectory(given)) {
      return given;
    }
    String name = host.find(group).orElse(null);
    if (name == null) {
      throw new IOException(
          host.isOfHost()
              ? host.describe()
                  + ", but without "
                  + group
                  + "; name one of them, or leave out --group for main"
              : given + " has no groups; leave out --group, or name the directory of a host");
    }
    return host.of(name);
  }

  /** An operation on the inspected log. */
  interface Inspection {
    void run(LogInspection log) throws IOException;
  }

  /** Opens the log and runs an operation on it. */
  void inspect(CommandSpec spec, Inspection inspect) throws IOException {
    Path directory = directory();
    if (!Files.isDirectory(directory)) {
      throw new IOException(
          directory + (Files.exists(directory) ? " is not a directory" : " does not exist"));
    }
    HostDirectory host = new HostDirectory(directory);
    if (group == null && !host.others().isEmpty()) {
      if (!host.hasMain()) {
        throw new IOException(host.describe() + "; add --group with one of them");
      }
      spec.commandLine()
          .getErr()
          .println(host.describe() + "; only main is read, so repeat with --group for the others");
    }
    LockHolder lockHolder = LockHolder.of(directory.resolve("lock"), LOCKS);
    if (lockHolder.process().isPresent()) {
      String process = lockHolder.process().get();
      spec.commandLine()
          .getErr()
          .println(
              directory
                  + " is in use by process "
                  + process
                  + "; the output may be slightly out of date");
    }
    try {
      ReadOnlyDirectory files = new ReadOnlyDirectory(directory);
      isLegacy = LegacyFormats.isIn(files);
      LogFormats formats = isLegacy ? LegacyFormats.FORMATS : LogFormats.CURRENT;
      inspect.run(LogInspection.of(files, lockHolder.mayBeInUse(), formats));
      if (isLegacy) {
        spec.commandLine().getErr().println(TextFormat.needsMigration(directory));
      }
    } catch (AccessDeniedException e) {
      throw new IOException(e.getFile() + " cannot be read: permission denied", e);
    } catch (NoSuchFileException e) {
      throw new IOException(e.getFile() + " was deleted during the inspection", e);
    }
  }
}

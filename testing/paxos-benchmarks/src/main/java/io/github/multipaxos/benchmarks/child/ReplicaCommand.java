package io.github.multipaxos.benchmarks.child;

import io.github.multipaxos.benchmarks.line.Commands;
import io.github.multipaxos.benchmarks.system.DurabilityMode;
import io.github.multipaxos.benchmarks.system.ReplicaAdapter;
import io.github.multipaxos.benchmarks.system.ReplicaPlacement;
import io.github.multipaxos.benchmarks.system.ReplicatedSystem;
import io.github.multipaxos.testkit.process.Answers;
import io.github.multipaxos.testkit.process.TemporaryDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Runs a replica process. The process exits when its stdin is closed, so it does not outlive the
 * process that started it.
 */
@Command(
    name = "replica",
    sortOptions = false,
    description =
        "Internal command, started by replicate. Runs replicas and reads commands from stdin.")
public final class ReplicaCommand implements Callable<Integer> {

  @Option(
      names = "--system",
      required = true,
      paramLabel = "NAME",
      description = "The system to run.")
  private String system = "";

  @Option(
      names = "--ids",
      required = true,
      split = ",",
      paramLabel = "ID",
      description = "The ids of the replicas that run in this process, or 0 for a remote client.")
  private List<Integer> ids = List.of();

  @Option(
      names = "--ports",
      required = true,
      split = ",",
      paramLabel = "PORT+PORT",
      description = "The ports of each replica of the cluster, ordered by id.")
  private List<String> ports = List.of();

  @Option(
      names = "--directory",
      required = true,
      paramLabel = "DIR",
      description = "The data directory; deleted if the parent process exits first.")
  private @Nullable Path directory;

  @Option(
      names = "--memory",
      required = true,
      paramLabel = "DIR",
      description = "The directory for files in memory; deleted like --directory.")
  private @Nullable Path memory;

  @Option(
      names = "--kept",
      required = true,
      paramLabel = "DIR",
      description = "The directory for files that are reused by later runs.")
  private @Nullable Path kept;

  @Option(
      names = "--durability",
      defaultValue = "fsync",
      paramLabel = "MODE",
      description = "fsync or none. Default: ${DEFAULT-VALUE}.")
  private String durability = "";

  @Option(names = "--help", usageHelp = true, description = "Print this help and exit.")
  private boolean helpRequested;

  /** Runs this command as a child process. */
  public static void main(String[] args) {
    System.exit(Commands.parserOf(new ReplicaCommand()).execute(args));
  }

  @Override
  public Integer call() {
    Answers.serve(this::end, () -> new ReplicaHost(start()));
    return 0;
  }

  /** Deletes all files after the parent process has gone. The last replica deletes shared files. */
  private void end() throws IOException {
    TemporaryDirectory.remove(given(directory));
    TemporaryDirectory.remove(given(memory));
    TemporaryDirectory.remove(given(kept));
    removeIfEmpty(given(memory).getParent());
    removeIfEmpty(given(kept).getParent());
  }

  private static void removeIfEmpty(Path run) throws IOException {
    try (Stream<Path> left = Files.list(run)) {
      if (left.findAny().isEmpty()) {
        Files.delete(run);
      }
    } catch (NoSuchFileException e) {
      // another replica has deleted it
    }
  }

  private SortedMap<Integer, ReplicaAdapter> start() throws Exception {
    ReplicatedSystem started = Systems.named(system);
    SortedMap<Integer, ReplicaAdapter> replicas = new TreeMap<>();
    for (int id : ids) {
      ReplicaPlacement placement = placement(id);
      replicas.put(
          id,
          id == ReplicaPlacement.CLIENT ? started.connect(placement) : started.start(placement));
    }
    return replicas;
  }

  private ReplicaPlacement placement(int id) throws IOException {
    List<List<Integer>> all =
        ports.stream()
            .map(each -> Stream.of(each.split("\\+")).map(Integer::valueOf).toList())
            .toList();
    Path own = given(directory).resolve("replica-" + id);
    Path inMemory = given(memory).resolve("replica-" + id);
    Path lasting = given(kept).resolve(system + "-" + id);
    Files.createDirectories(own);
    Files.createDirectories(inMemory);
    return new ReplicaPlacement(id, all, own, inMemory, lasting, DurabilityMode.parse(durability));
  }

  private static Path given(@Nullable Path path) {
    if (path == null) {
      throw new IllegalStateException("the command line has not been parsed yet");
    }
    return path;
  }
}

package io.github.multipaxos.benchmarks.locks;

import io.github.multipaxos.benchmarks.child.ResourceUsage;
import io.github.multipaxos.benchmarks.lockservice.LockServer;
import io.github.multipaxos.benchmarks.lockservice.LockService;
import io.github.multipaxos.benchmarks.system.DurabilityMode;
import io.github.multipaxos.benchmarks.system.ReplicaPlacement;
import io.github.multipaxos.testkit.process.Answers;
import io.github.multipaxos.testkit.process.Line;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The main class of the processes of a {@link LockCluster}. The first request says whether it is a
 * server or has clients.
 */
final class LockProcess implements Answers {

  private final LockService service;
  private final Path directory;
  private final LockClients clients;
  private LockServer server = () -> false;

  private LockProcess(LockService service, Path directory) {
    this.service = service;
    this.directory = directory;
    this.clients = new LockClients(service);
  }

  /** Takes the name of the service and the directory of the cluster. */
  public static void main(String[] args) {
    Path directory = Path.of(args[1]);
    Answers.serve(directory, () -> new LockProcess(LockServices.named(args[0]), directory));
  }

  @Override
  public Line answer(Line request) throws Exception {
    return switch (request.verb()) {
      case "serve" -> startServer(request.count("id"), numbers(request.text("ports")));
      case "leads" -> Line.of("leads").with("is", server.leads());
      case "usage" -> usage();
      case "measure" ->
          clients
              .measure(
                  numbers(request.text("ports")),
                  Placement.valueOf(request.text("placement")),
                  Cell.valueOf(request.text("cell")),
                  request.text("variant"),
                  Duration.ofNanos(request.number("nanos")))
              .toLine();
      default -> throw new IllegalArgumentException("unknown request '" + request + "'");
    };
  }

  private Line startServer(int id, List<Integer> ports) throws Exception {
    List<List<Integer>> byServer = new ArrayList<>();
    for (int i = 0; i < ports.size(); i += LockService.PORTS) {
      byServer.add(ports.subList(i, i + LockService.PORTS));
    }
    Path own = Files.createDirectories(directory.resolve("server-" + id));
    server = service.start(new ReplicaPlacement(id, byServer, own, own, own, DurabilityMode.FSYNC));
    return Line.of("serving");
  }

  private static Line usage() {
    ResourceUsage own = ResourceUsage.now();
    long childNanos =
        ProcessHandle.current()
            .children()
            .mapToLong(child -> child.info().totalCpuDuration().orElse(Duration.ZERO).toNanos())
            .sum();
    return Line.of("usage")
        .with("cpu", own.cpuNanos() + childNanos)
        .with("compiler", own.compilerNanos());
  }

  private static List<Integer> numbers(String text) {
    return Stream.of(text.split(",")).map(Integer::valueOf).toList();
  }
}

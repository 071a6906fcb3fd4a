package io.github.multipaxos.benchmarks.locks;

import io.github.multipaxos.benchmarks.child.ResourceUsage;
import io.github.multipaxos.benchmarks.line.Line;
import io.github.multipaxos.benchmarks.lockservice.LockServer;
import io.github.multipaxos.benchmarks.lockservice.LockService;
import io.github.multipaxos.benchmarks.system.DurabilityMode;
import io.github.multipaxos.benchmarks.system.ReplicaPlacement;
import io.github.multipaxos.testkit.process.TemporaryDirectory;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The main class of the processes of a {@link LockCluster}. The first request says whether it is a
 * server or has clients. It exits when its stdin is closed, so it does not outlive the benchmark.
 */
final class LockProcess {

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
  public static void main(String[] args) throws IOException {
    PrintStream answers = System.out;
    System.setOut(System.err); // stdout is reserved for replies
    Runtime.getRuntime().addShutdownHook(new Thread(LockProcess::killChildren));
    LockProcess process = new LockProcess(LockServices.named(args[0]), Path.of(args[1]));
    answers.println(Line.of("ready"));
    answers.flush();
    try {
      process.serve(
          new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8)), answers);
    } finally {
      System.exit(0);
    }
  }

  private void serve(BufferedReader requests, PrintStream answers) throws IOException {
    for (String line = requests.readLine(); line != null; line = requests.readLine()) {
      if (line.equals("stop")) {
        return;
      }
      try {
        answers.println(answer(Line.parse(line)));
      } catch (Exception e) {
        answers.println(Line.of("error").with("message", e));
      }
      answers.flush();
    }
    killChildren();
    TemporaryDirectory.remove(directory); // the benchmark was killed and cannot do it
  }

  private Line answer(Line request) throws Exception {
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
      case "hold" ->
          KilledHolder.hold(
              numbers(request.text("ports")), Duration.ofNanos(request.number("nanos")));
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

  private static void killChildren() {
    for (ProcessHandle child : ProcessHandle.current().children().toList()) {
      child.destroyForcibly();
      child.onExit().join();
    }
  }
}

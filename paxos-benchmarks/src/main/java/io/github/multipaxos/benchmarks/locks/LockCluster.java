package io.github.multipaxos.benchmarks.locks;

import io.github.multipaxos.benchmarks.line.Line;
import io.github.multipaxos.benchmarks.lockservice.LockService;
import io.github.multipaxos.benchmarks.replicate.FailedRunException;
import io.github.multipaxos.benchmarks.replicate.ReplicaProcess;
import io.github.multipaxos.testkit.process.Jvm;
import io.github.multipaxos.testkit.process.TemporaryDirectory;
import io.github.multipaxos.transport.netty.Loopback;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Three server processes of a lock service, and the processes of its clients. */
final class LockCluster implements AutoCloseable {

  private static final int SERVERS = 3;
  private static final Duration LEADER_TIMEOUT = Duration.ofSeconds(60);
  private static final long PAUSE_MILLIS = 50;

  private final LockService service;
  private final List<String> jvmOptions;
  private final TemporaryDirectory directory;
  private final List<Integer> ports =
      Stream.generate(Loopback::freePort).limit(SERVERS * LockService.PORTS).toList();
  private final Map<Integer, ReplicaProcess> servers = new TreeMap<>();
  private final List<ReplicaProcess> processes = new CopyOnWriteArrayList<>();
  private final Thread cleaning = new Thread(this::stop, "benchmark-cleaning");

  /**
   * The CPU time of processes since their start.
   *
   * @param compilerNanos the time spent in just-in-time compilation
   */
  record Usage(long cpuNanos, long compilerNanos) {

    Usage since(Usage before) {
      return new Usage(cpuNanos - before.cpuNanos, compilerNanos - before.compilerNanos);
    }
  }

  private LockCluster(LockService service, List<String> jvmOptions, TemporaryDirectory directory) {
    this.service = service;
    this.jvmOptions = jvmOptions;
    this.directory = directory;
  }

  /** Starts the servers in a directory inside {@code parent}, which {@link #close} deletes. */
  static LockCluster start(LockService service, List<String> jvmOptions, Path parent)
      throws IOException, InterruptedException, FailedRunException {
    LockCluster cluster = new LockCluster(service, jvmOptions, TemporaryDirectory.in(parent));
    Runtime.getRuntime().addShutdownHook(cluster.cleaning);
    try {
      for (int id = 1; id <= SERVERS; id++) {
        cluster.startServer(id);
      }
      cluster.awaitLeader();
      return cluster;
    } catch (IOException | InterruptedException | FailedRunException | RuntimeException e) {
      cluster.close();
      throw e;
    }
  }

  /** Starts a server, or starts it again with its files after {@link #kill}. */
  void startServer(int id) throws IOException, InterruptedException, FailedRunException {
    ReplicaProcess server = startProcess("server-" + id);
    server.call(Line.of("serve").with("id", id).with("ports", joined(ports)), "serving");
    servers.put(id, server);
  }

  /** Starts a process that ends with this cluster at the latest. */
  ReplicaProcess startProcess(String role)
      throws IOException, InterruptedException, FailedRunException {
    Jvm jvm = Jvm.with(jvmOptions).main(LockProcess.class).add(service.name(), directory.path());
    String name = service.name() + "-" + role;
    ReplicaProcess process =
        ReplicaProcess.start(name, List.of(), jvm, directory.path().resolve(name + ".err"));
    processes.add(process);
    process.awaitReady();
    return process;
  }

  /** Kills a server with SIGKILL. */
  void kill(int id) throws InterruptedException {
    Objects.requireNonNull(servers.remove(id)).kill();
  }

  /** Waits for a leader and returns its id. */
  int awaitLeader() throws InterruptedException, FailedRunException {
    long startNanos = System.nanoTime();
    while (System.nanoTime() - startNanos < LEADER_TIMEOUT.toNanos()) {
      for (Map.Entry<Integer, ReplicaProcess> server : servers.entrySet()) {
        if (Boolean.parseBoolean(server.getValue().call(Line.of("leads"), "leads").text("is"))) {
          return server.getKey();
        }
      }
      Thread.sleep(PAUSE_MILLIS);
    }
    throw new FailedRunException(
        "no server of "
            + service.name()
            + " became leader within "
            + LEADER_TIMEOUT.toSeconds()
            + " s");
  }

  /** Returns the ports for clients: that of the leader, then those of the followers. */
  List<Integer> clientPorts() throws InterruptedException, FailedRunException {
    int leader = awaitLeader();
    return IntStream.range(0, SERVERS)
        .map(i -> (leader - 1 + i) % SERVERS)
        .mapToObj(index -> ports.get(index * LockService.PORTS + LockService.CLIENT_PORT))
        .toList();
  }

  /**
   * Returns what the running processes have used, both servers and clients. Fails if a server has
   * died.
   */
  Usage usage() throws InterruptedException, FailedRunException {
    long cpuNanos = 0;
    long compilerNanos = 0;
    for (ReplicaProcess process : processes) {
      if (process.isAlive() || servers.containsValue(process)) {
        Line usage = process.call(Line.of("usage"), "usage");
        cpuNanos += usage.number("cpu");
        compilerNanos += usage.number("compiler");
      }
    }
    return new Usage(cpuNanos, compilerNanos);
  }

  static String joined(List<Integer> numbers) {
    return numbers.stream().map(String::valueOf).collect(Collectors.joining(","));
  }

  @Override
  public void close() {
    stop();
    Runtime.getRuntime().removeShutdownHook(cleaning);
  }

  private void stop() {
    processes.forEach(ReplicaProcess::close);
    try {
      directory.close();
    } catch (IOException e) {
      System.err.println("cannot delete " + directory.path() + ": " + e.getMessage());
    }
  }
}

package io.github.multipaxos.benchmarks.locks;

import io.github.multipaxos.benchmarks.lockservice.LockService;
import io.github.multipaxos.testkit.process.FailedRunException;
import io.github.multipaxos.testkit.process.Line;
import io.github.multipaxos.testkit.process.ReplicaProcess;
import io.github.multipaxos.testkit.process.Site;
import io.github.multipaxos.transport.netty.Loopback;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Three server processes of a lock service, and the processes of its clients. */
final class LockCluster implements AutoCloseable {

  private static final int SERVERS = 3;
  private static final Duration LEADER_TIMEOUT = Duration.ofSeconds(60);
  private static final long PAUSE_MILLIS = 50;

  private final LockService service;
  private final Site site;
  private final List<Integer> ports =
      Stream.generate(Loopback::freePort).limit(SERVERS * LockService.PORTS).toList();
  private final Map<Integer, ReplicaProcess> servers = new TreeMap<>();
  private final List<ReplicaProcess> processes = new ArrayList<>();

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

  private LockCluster(LockService service, Site site) {
    this.service = service;
    this.site = site;
  }

  /** Starts the servers in a directory inside {@code parent}, which {@link #close} deletes. */
  static LockCluster start(LockService service, List<String> jvmOptions, Path parent)
      throws IOException, InterruptedException, FailedRunException {
    LockCluster cluster = new LockCluster(service, Site.in(parent, jvmOptions));
    try {
      for (int id = 1; id <= SERVERS; id++) {
        cluster.startServer(id);
      }
      cluster.awaitLeader();
      return cluster;
    } catch (IOException | InterruptedException | RuntimeException e) {
      cluster.close();
      throw e;
    }
  }

  private void startServer(int id) throws IOException, InterruptedException, FailedRunException {
    ReplicaProcess server = startProcess("server-" + id);
    server.call(Line.of("serve").with("id", id).with("ports", joined(ports)), "serving");
    servers.put(id, server);
  }

  /** Starts a process that ends with this cluster at the latest. */
  ReplicaProcess startProcess(String role)
      throws IOException, InterruptedException, FailedRunException {
    String name = service.name() + "-" + role;
    ReplicaProcess process = site.start(name, LockProcess.class, service.name(), site.directory());
    processes.add(process);
    process.awaitReady();
    return process;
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
    site.close();
  }
}

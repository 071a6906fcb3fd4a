package io.github.multipaxos.benchmarks.etcd;

import io.github.multipaxos.benchmarks.lockservice.LockServer;
import io.github.multipaxos.benchmarks.lockservice.LockService;
import io.github.multipaxos.benchmarks.system.ReplicaPlacement;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.Proxy;
import java.net.URI;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Runs etcd as a child of this process, which stays idle and ends it with the benchmark. */
final class EtcdServer implements LockServer {

  private static final int PEER_PORT = 1;
  private static final int TIMEOUT_MILLIS = 1000;

  private final Process process;
  private final URI metrics;

  private EtcdServer(Process process, URI metrics) {
    this.process = process;
    this.metrics = metrics;
  }

  static Optional<Path> program() {
    return Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
        .map(directory -> Path.of(directory, "etcd"))
        .filter(file -> Files.isRegularFile(file) && Files.isExecutable(file))
        .findFirst();
  }

  static String version() {
    try (BufferedReader lines =
        new ProcessBuilder(program().orElseThrow().toString(), "--version")
            .start()
            .inputReader(StandardCharsets.UTF_8)) {
      return lines.lines().findFirst().orElse("etcd").replace(" Version:", "");
    } catch (IOException e) {
      return "etcd of an unknown version";
    }
  }

  static LockServer start(ReplicaPlacement placement) throws IOException {
    String clients = url(placement.port(placement.id(), LockService.CLIENT_PORT));
    String peers = url(placement.port(placement.id(), PEER_PORT));
    String cluster =
        IntStream.rangeClosed(1, placement.replicas())
            .mapToObj(id -> "server-" + id + "=" + url(placement.port(id, PEER_PORT)))
            .collect(Collectors.joining(","));
    ProcessBuilder builder =
        new ProcessBuilder(
            program().orElseThrow().toString(),
            "--name=server-" + placement.id(),
            "--data-dir=" + placement.directory().resolve("data"),
            "--listen-client-urls=" + clients,
            "--advertise-client-urls=" + clients,
            "--listen-peer-urls=" + peers,
            "--initial-advertise-peer-urls=" + peers,
            "--initial-cluster=" + cluster,
            "--enable-grpc-gateway=false",
            "--logger=zap",
            "--log-level=error");
    builder.environment().keySet().removeIf(name -> name.startsWith("ETCD_")); // these are options
    builder.redirectOutput(ProcessBuilder.Redirect.DISCARD);
    builder.redirectError(ProcessBuilder.Redirect.INHERIT);
    return new EtcdServer(builder.start(), URI.create(clients + "/metrics"));
  }

  static String url(int port) {
    return "http://" + ReplicaPlacement.HOST + ":" + port;
  }

  @Override
  public boolean leads() {
    if (!process.isAlive()) {
      System.exit(1); // the benchmark then shows the last lines that etcd has written
    }
    try {
      URLConnection connection = metrics.toURL().openConnection(Proxy.NO_PROXY);
      connection.setConnectTimeout(TIMEOUT_MILLIS);
      connection.setReadTimeout(TIMEOUT_MILLIS);
      try (InputStream in = connection.getInputStream()) {
        return new String(in.readAllBytes(), StandardCharsets.UTF_8)
            .contains("\netcd_server_is_leader 1\n");
      }
    } catch (IOException e) {
      return false; // it serves clients only after it has joined the cluster
    }
  }
}

package io.github.multipaxos.seats.launcher;

import io.github.multipaxos.transport.netty.Loopback;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.springframework.util.FileSystemUtils;

/** The processes of the instances, and their temporary directory. Thread-safe. */
final class Instances implements AutoCloseable {

  static final int COUNT = 3;

  private final String page;
  private final Path root = Files.createTempDirectory("paxos-seats-");
  private final List<Integer> ports = Stream.generate(Loopback::freePort).limit(COUNT).toList();
  private final String members =
      IntStream.rangeClosed(1, COUNT)
          .mapToObj(id -> id + "=127.0.0.1:" + Loopback.freePort())
          .collect(Collectors.joining(","));
  private final Map<Integer, Process> processes = new HashMap<>();
  private boolean isClosed;

  Instances(String page) throws IOException {
    this.page = page;
  }

  Path root() {
    return root;
  }

  String origin(int id) {
    return "http://127.0.0.1:" + ports.get(id - 1);
  }

  Path log(int id) {
    return root.resolve(id + ".log");
  }

  synchronized boolean isRunning(int id) {
    Process process = processes.get(id);
    return process != null && process.isAlive();
  }

  synchronized void start(int id) throws IOException {
    if (isClosed || isRunning(id)) {
      return;
    }
    ProcessBuilder builder =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx256m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-XX:-UsePerfData",
                "-Djava.io.tmpdir=" + root,
                InstanceMain.class.getName(),
                "--server.port=" + ports.get(id - 1),
                "--seats.page=" + page,
                "--paxos.id=" + id,
                "--paxos.members=" + members,
                "--paxos.data=" + root.resolve("data-" + id))
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(log(id).toFile()));
    // Variables that are meant for the visitor's own cluster must not reach this one.
    builder.environment().keySet().removeIf(name -> name.startsWith("PAXOS_"));
    builder.environment().put("CLASSPATH", System.getProperty("java.class.path"));
    processes.put(id, builder.start());
  }

  /** Ends an instance as a crash would. */
  synchronized void kill(int id) {
    Process process = processes.remove(id);
    if (process != null) {
      process.destroyForcibly().onExit().join();
    }
  }

  @Override
  public synchronized void close() {
    isClosed = true;
    List.copyOf(processes.keySet()).forEach(this::kill);
    try {
      FileSystemUtils.deleteRecursively(root);
    } catch (IOException e) {
      System.err.println("seats: cannot delete " + root + ": " + e);
    }
  }
}

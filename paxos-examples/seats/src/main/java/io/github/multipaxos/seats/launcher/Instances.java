package io.github.multipaxos.seats.launcher;

import io.github.multipaxos.testkit.process.Child;
import io.github.multipaxos.testkit.process.Jvm;
import io.github.multipaxos.testkit.process.Site;
import io.github.multipaxos.transport.netty.Loopback;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The processes of the instances, and their temporary directory, until the JVM exits. Thread-safe.
 */
final class Instances {

  static final int COUNT = 3;

  private final String page;
  private final Site site = Site.in(Path.of(System.getProperty("java.io.tmpdir")));
  private final Path root = site.directory();
  private final List<Integer> ports = Stream.generate(Loopback::freePort).limit(COUNT).toList();
  private final String members =
      IntStream.rangeClosed(1, COUNT)
          .mapToObj(id -> id + "=127.0.0.1:" + Loopback.freePort())
          .collect(Collectors.joining(","));
  private final Map<Integer, Child> processes = new HashMap<>();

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
    Child process = processes.get(id);
    return process != null && process.isAlive();
  }

  synchronized void start(int id) throws IOException {
    if (isRunning(id)) {
      return;
    }
    ProcessBuilder builder =
        Jvm.small(256)
            .add("-Djava.io.tmpdir=" + root)
            .main(InstanceMain.class)
            .add("--server.port=" + ports.get(id - 1), "--seats.page=" + page)
            .add("--paxos.id=" + id, "--paxos.members=" + members)
            .add("--paxos.data=" + root.resolve("data-" + id))
            .builder()
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(log(id).toFile()));
    processes.put(id, site.own(() -> Child.start(builder), Child::close));
  }

  /** Ends an instance as a crash would. */
  synchronized void kill(int id) {
    Child process = processes.remove(id);
    if (process != null) {
      process.kill();
    }
  }
}

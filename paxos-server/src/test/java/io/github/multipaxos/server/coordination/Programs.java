package io.github.multipaxos.server.coordination;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.awaitility.core.ConditionFactory;

/** Starts programs in JVMs of their own, and leaves none behind. */
final class Programs implements AutoCloseable {

  static final Duration MAX_WAIT = Duration.ofMinutes(1);

  /** The build directory of a module: {@code target}, unless the build has chosen another. */
  private static final Path BUILD = buildDirectory();

  static final Path SERVER = BUILD.resolve("coordination-server.jar");
  static final Path PAXOS = Path.of("../paxos-operations").resolve(BUILD).resolve("paxos.jar");

  private final Path directory;
  private final List<Program> started = new ArrayList<>();

  /** A process, and the file with both of its output streams. */
  record Program(Process process, Path file) {

    String output() throws IOException {
      return new String(Files.readAllBytes(file), UTF_8);
    }

    Program awaitOutput(String text) {
      eventually().untilAsserted(() -> assertThat(output()).contains(text));
      return this;
    }

    int exitCode() throws IOException, InterruptedException {
      assertThat(process.waitFor(MAX_WAIT.toSeconds(), TimeUnit.SECONDS)).as(output()).isTrue();
      return process.exitValue();
    }

    void signal(String name) throws IOException, InterruptedException {
      assertThat(new ProcessBuilder("kill", "-" + name, "" + process.pid()).start().waitFor())
          .isZero();
    }

    /** Waits for the effect, because the threads of a process run on until one takes the signal. */
    void freeze() throws IOException, InterruptedException {
      signal("STOP");
      eventually().until(() -> state("" + process.pid()).startsWith("T"));
    }

    void kill() {
      process.destroyForcibly().onExit().join();
    }
  }

  Programs(Path directory) {
    this.directory = directory;
  }

  static ConditionFactory eventually() {
    return await().atMost(MAX_WAIT).pollInterval(Duration.ofMillis(20));
  }

  /** Returns the state of a process as ps shows it; empty if there is none. */
  static String state(String pid) throws IOException {
    Process ps = new ProcessBuilder("ps", "-o", "stat=", "-p", pid).start();
    return new String(ps.getInputStream().readAllBytes(), UTF_8).strip();
  }

  private static Path buildDirectory() {
    String classes = Programs.class.getProtectionDomain().getCodeSource().getLocation().toString();
    return Path.of("").toAbsolutePath().relativize(Path.of(URI.create(classes)).getParent());
  }

  /** Starts a JVM with these arguments. */
  Program java(Map<String, String> environment, List<?> arguments) throws IOException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-Xmx192m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));
    arguments.forEach(it -> command.add(it.toString()));
    Path output = directory.resolve("output-" + started.size());
    ProcessBuilder builder =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(output.toFile());
    builder.environment().keySet().removeIf(it -> it.startsWith("PAXOS_"));
    builder.environment().putAll(environment);
    Program program = new Program(builder.start(), output);
    started.add(program);
    return program;
  }

  @Override
  public void close() {
    for (Program program : started) {
      List<ProcessHandle> descendants = program.process().descendants().toList();
      program.kill();
      descendants.forEach(ProcessHandle::destroyForcibly);
    }
  }
}

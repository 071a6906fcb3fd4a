package io.github.multipaxos.server.coordination;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.multipaxos.testkit.process.Child;
import io.github.multipaxos.testkit.process.Jvm;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.awaitility.core.ConditionFactory;

/** Starts programs in JVMs of their own, and leaves none behind. */
final class Programs implements AutoCloseable {

  static final Duration MAX_WAIT = Duration.ofMinutes(1);

  /** The build directory of a module: {@code target}, unless the build has chosen another. */
  private static final Path BUILD = buildDirectory();

  static final Path SERVER = BUILD.resolve("coordination-server.jar");
  static final Path PAXOS = Path.of("../paxos-operations").resolve(BUILD).resolve("paxos.jar");

  private final Path directory;
  private final List<Child> started = new ArrayList<>();

  Programs(Path directory) {
    this.directory = directory;
  }

  static ConditionFactory eventually() {
    return await().atMost(MAX_WAIT).pollInterval(Duration.ofMillis(20));
  }

  static Child awaitOutput(Child program, String text) {
    eventually().untilAsserted(() -> assertThat(program.output()).contains(text));
    return program;
  }

  /** Waits for the effect, because the threads of a process run on until one takes the signal. */
  static void freeze(Child program) {
    program.signal("STOP");
    eventually().until(() -> state("" + program.process().pid()).startsWith("T"));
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
  Child java(Map<String, String> environment, List<?> arguments) throws IOException {
    Path output = directory.resolve("output-" + started.size());
    Child program = Jvm.small(192).addAll(arguments).environment(environment).start(output);
    started.add(program);
    return program;
  }

  @Override
  public void close() {
    started.forEach(Child::close);
  }
}

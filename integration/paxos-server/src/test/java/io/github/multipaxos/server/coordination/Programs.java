package io.github.multipaxos.server.coordination;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;

import io.github.multipaxos.testkit.process.Child;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import org.awaitility.core.ConditionFactory;

/** The packaged programs, and the states of their processes. */
final class Programs {

  static final Duration MAX_WAIT = Duration.ofMinutes(1);

  /** The build directory of a module: {@code target}, unless the build has chosen another. */
  private static final Path BUILD = buildDirectory();

  static final Path SERVER = BUILD.resolve("coordination-server.jar");
  static final Path PAXOS = Path.of("../paxos-cli").resolve(BUILD).resolve("paxos.jar");

  private Programs() {}

  static ConditionFactory eventually() {
    return await().atMost(MAX_WAIT).pollInterval(Duration.ofMillis(20));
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
}

package io.github.multipaxos.system.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.multipaxos.testkit.process.Child;
import io.github.multipaxos.testkit.process.Jvm;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Runs the packaged programs, and leaves none behind. */
final class Jars implements AutoCloseable {

  private static final Pattern READY =
      Pattern.compile("ready id=\\d+ port=(\\d+) status=(\\S+)\\R");

  /** The build directory of a module: {@code target}, unless the build has chosen another. */
  private static final Path BUILD =
      Path.of("").toAbsolutePath().relativize(ExportedApi.locationOf(Jars.class).getParent());

  private final Path directory;
  private final List<Child> processes = new ArrayList<>();

  Jars(Path directory) {
    this.directory = directory;
  }

  /** Returns the file for a documented path. */
  static Path built(String jar) {
    return Path.of("..", jar.replace("/target/", "/" + BUILD + "/"));
  }

  Child start(String jar, Map<String, String> environment, String... arguments) throws IOException {
    Jvm jvm = Jvm.small(192).jar(built(jar)).addAll(List.of(arguments)).environment(environment);
    Child process = jvm.start(directory.resolve("output-" + processes.size()));
    processes.add(process);
    return process;
  }

  /** Returns the line that a server prints, whose groups are the port and the status page. */
  Matcher awaitReady(Child server) {
    await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> !server.isAlive() || READY.matcher(server.output()).find());
    Matcher ready = READY.matcher(server.output());
    assertThat(ready.find()).as("'%s' in:%n%s", READY, server.output()).isTrue();
    return ready;
  }

  @Override
  public void close() {
    processes.forEach(Child::close);
  }
}

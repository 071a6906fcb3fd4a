package io.github.multipaxos.examples.compatibility;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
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
  private final List<Process> processes = new ArrayList<>();

  Jars(Path directory) {
    this.directory = directory;
  }

  /** Returns the file for a documented path. */
  static Path built(String jar) {
    return Path.of("..", jar.replace("/target/", "/" + BUILD + "/"));
  }

  Process start(String jar, Map<String, String> environment, String... arguments)
      throws IOException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-Xmx192m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));
    command.addAll(List.of("-jar", built(jar).toString()));
    command.addAll(List.of(arguments));
    ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
    builder.environment().keySet().removeIf(it -> it.startsWith("PAXOS_") || it.startsWith("KV_"));
    builder.environment().putAll(environment);
    Process process = builder.redirectOutput(output(processes.size()).toFile()).start();
    processes.add(process);
    return process;
  }

  /** Returns the line that a server prints, whose groups are the port and the status page. */
  Matcher awaitReady(Process server) throws IOException {
    await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> !server.isAlive() || READY.matcher(outputOf(server)).find());
    Matcher ready = READY.matcher(outputOf(server));
    assertThat(ready.find()).as("'%s' in:%n%s", READY, outputOf(server)).isTrue();
    return ready;
  }

  int exitCode(Process process) throws IOException, InterruptedException {
    boolean hasEnded = process.waitFor(1, TimeUnit.MINUTES);
    assertThat(hasEnded).as("the process ends:%n%s", outputOf(process)).isTrue();
    return process.exitValue();
  }

  private Path output(int index) {
    return directory.resolve("output-" + index);
  }

  private String outputOf(Process process) throws IOException {
    return new String(Files.readAllBytes(output(processes.indexOf(process))), UTF_8);
  }

  @Override
  public void close() {
    processes.forEach(it -> it.destroyForcibly().onExit().join());
  }
}

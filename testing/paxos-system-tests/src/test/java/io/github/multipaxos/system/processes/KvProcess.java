package io.github.multipaxos.system.processes;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.model.Members;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.testkit.process.Child;
import io.github.multipaxos.testkit.process.Jvm;
import io.github.multipaxos.testkit.process.Wait;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Runs one node of a cluster in its own JVM from {@code kv-server.jar}. Can be restarted. */
final class KvProcess {

  static final Path JAR =
      Path.of(System.getProperty("kv.server", "../../paxos-examples/target/kv-server.jar"))
          .toAbsolutePath();

  /** A founder listens for five times this, instead of 2.5 seconds. */
  static final Map<String, String> QUICK_FOUNDING = Map.of("PAXOS_MAX_RECONNECT", "100ms");

  private final int id;
  private final int port;
  private final String members;
  private final Path data;
  private final Path output;
  private final Path errors;
  private final List<String> arguments;
  private Path release = JAR;
  private List<String> options;
  private volatile Child process;
  private volatile int life;
  private volatile boolean isDisturbed; // the test pauses or ends the process

  /**
   * Creates a process that has not started. What it prints is in files beside {@code data}.
   *
   * @param members a member list, or only the address of a node that joins without a list
   */
  KvProcess(int id, int port, String members, Path data, List<String> options) {
    this.id = id;
    this.port = port;
    this.members = members;
    this.output = data.resolveSibling("out-" + id + ".txt");
    this.errors = data.resolveSibling("err-" + id + ".txt");
    this.arguments =
        List.of(
            "--id",
            Integer.toString(id),
            members.contains("=") ? "--members" : "--join-as",
            members,
            "--data",
            data.toString(),
            "--port",
            Integer.toString(port));
    this.options = options;
    this.data = data;
  }

  /** Sets the release that the next start runs, and its options. */
  void use(Path jar, String... itsOptions) {
    release = jar;
    options = List.of(itsOptions);
  }

  Path data() {
    return data;
  }

  /** Returns the number of log lines that contain the text. */
  long logged(String text) {
    return log().stream().filter(line -> line.contains(text)).count();
  }

  /** Returns all log lines of the node since its first start. */
  List<String> log() {
    try (Stream<String> lines = Files.lines(errors)) {
      return lines.toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  int id() {
    return id;
  }

  int port() {
    return port;
  }

  /** Returns the address at which other members reach this node. */
  String peerAddress() {
    return members.contains("=")
        ? Members.parse(members).get(NodeId.of(id)).orElseThrow().address()
        : members;
  }

  boolean isUp() {
    return process != null && process.isAlive();
  }

  /** Returns a number that changes when the process is started, stopped, paused or resumed. */
  int life() {
    return life;
  }

  /** Returns whether the process has started completely, and is neither dead nor paused. */
  boolean isServing() {
    try {
      return isUp() && !isDisturbed && Files.readString(output).contains("ready id=");
    } catch (IOException e) {
      return false; // it has just been started
    }
  }

  /** Starts the process. Use {@link #awaitReady} to wait until it is ready for clients. */
  void start() {
    start(ClassArchive.optionsFor(release));
  }

  void start(List<String> jvmOptions) {
    life++;
    try {
      Files.deleteIfExists(output);
      process =
          Child.start(
              Jvm.small(192)
                  .addAll(jvmOptions)
                  .environment(QUICK_FOUNDING)
                  .jar(release)
                  .addAll(arguments)
                  .addAll(options)
                  .builder()
                  .redirectOutput(output.toFile())
                  .redirectError(ProcessBuilder.Redirect.appendTo(errors.toFile())));
      isDisturbed = false;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  void awaitReady() {
    Wait.await("node " + id + " to be ready")
        .pollInterval(Duration.ofMillis(50))
        .until(
            () -> {
              assertThat(process.isAlive())
                  .as("node %s is alive; its log:%n%s", id, lastErrors())
                  .isTrue();
              return Files.readString(output).contains("ready id=" + id + " port=" + port);
            });
  }

  /** Returns the address of the status page, of a node with the option {@code --status-port}. */
  URI statusPage() {
    try {
      String ready = Files.readString(output);
      return URI.create(ready.substring(ready.indexOf("status=") + "status=".length()).strip());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Sends SIGKILL and waits for the end of the process. */
  void kill() {
    life++;
    isDisturbed = true;
    process.kill();
  }

  /** Sends SIGTERM, waits for the end of the process and returns its exit code. */
  int terminate() {
    life++;
    isDisturbed = true;
    return process.terminate();
  }

  int awaitExit() {
    return process.awaitExit();
  }

  /** Suspends the process with SIGSTOP. */
  void pause() {
    isDisturbed = true;
    life++;
    process.signal("STOP");
  }

  /** Resumes the process with SIGCONT. */
  void resume() {
    process.signal("CONT");
    isDisturbed = false;
    life++;
  }

  /** Returns the last 40 log lines of the process. */
  String lastErrors() {
    return process == null ? "" : String.join("\n", process.lastErrors(40));
  }
}

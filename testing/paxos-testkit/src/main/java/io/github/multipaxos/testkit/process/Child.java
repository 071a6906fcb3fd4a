package io.github.multipaxos.testkit.process;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A process, and the files that it prints to. {@link Wait} looks for progress in those files, and
 * {@link KeepLogsOfFailures} keeps them. Thread-safe.
 */
public final class Child implements AutoCloseable {

  private static final Set<Child> STARTED = ConcurrentHashMap.newKeySet();

  private final Process process;
  private final @Nullable File output;
  private final @Nullable File errors;

  private Child(ProcessBuilder builder) throws IOException {
    output = builder.redirectOutput().file();
    errors = builder.redirectErrorStream() ? output : builder.redirectError().file();
    process = builder.start();
  }

  /** Starts a process. Only the streams that the builder sends to files can be read here. */
  public static Child start(ProcessBuilder builder) throws IOException {
    Child child = new Child(builder);
    child.logs().forEach(KeptLogs::add);
    STARTED.removeIf(it -> !it.isAlive());
    STARTED.add(child);
    return child;
  }

  static List<Path> logsOfRunning() {
    return STARTED.stream().filter(Child::isAlive).flatMap(Child::logs).toList();
  }

  private Stream<Path> logs() {
    return Stream.of(output, errors)
        .filter(Objects::nonNull)
        .filter(File::isFile)
        .map(File::toPath)
        .distinct();
  }

  public Process process() {
    return process;
  }

  public boolean isAlive() {
    return process.isAlive();
  }

  /** Returns the content of the file for stdout. */
  public String output() {
    return read(output);
  }

  /** Returns the content of the file for stderr. */
  public String errors() {
    return read(errors);
  }

  /** Returns the last lines of {@link #errors}, for the message of a failure. */
  public List<String> lastErrors(int count) {
    List<String> lines = errors().lines().toList();
    return lines.subList(Math.max(0, lines.size() - count), lines.size());
  }

  private static String read(@Nullable File file) {
    if (file == null) {
      throw new IllegalStateException("this stream of the process does not go to a file");
    }
    try {
      return new String(Files.readAllBytes(file.toPath()), UTF_8); // may end within a character
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Waits until the output has this text. Fails if the process ends without it. */
  public Child awaitOutput(String text) {
    awaitMatch(Pattern.compile(text, Pattern.LITERAL));
    return this;
  }

  /**
   * Waits until the output has a match, and returns the first. Fails if the process ends without.
   */
  public MatchResult awaitMatch(Pattern pattern) {
    Wait.await("'" + pattern + "' from " + this)
        .pollInterval(Duration.ofMillis(50))
        .until(() -> !isAlive() || pattern.matcher(output()).find());
    return pattern
        .matcher(output())
        .results()
        .findFirst()
        .orElseThrow(
            () -> new AssertionError(this + " has ended without '" + pattern + "':\n" + printed()));
  }

  /** Waits for the end, and returns the exit code. Kills the process and fails if it hangs. */
  public int awaitExit() {
    try {
      if (isAlive()) {
        Wait.await("the end of " + this)
            .pollInterval(Duration.ZERO)
            .until(() -> process.waitFor(1, TimeUnit.SECONDS));
      }
      return process.exitValue();
    } finally {
      close();
    }
  }

  /** Waits for the end, and returns the output. Fails unless the exit code is 0. */
  public String awaitSuccess() {
    int code = awaitExit();
    if (code != 0) {
      throw new AssertionError(this + " has ended with the code " + code + ":\n" + printed());
    }
    return output();
  }

  private String printed() {
    return errors == null || errors.equals(output) ? output() : output() + errors();
  }

  /** Sends SIGTERM, and returns the exit code. */
  public int terminate() {
    process.destroy();
    return awaitExit();
  }

  /** Sends SIGKILL, and waits for the end. Processes that this one has started run on. */
  public void kill() {
    process.destroyForcibly().onExit().join();
  }

  /** Sends a signal, such as {@code STOP}. */
  public void signal(String name) {
    try {
      Process kill = new ProcessBuilder("kill", "-" + name, "" + process.pid()).start();
      if (kill.onExit().join().exitValue() != 0) {
        throw new IOException("cannot send SIG" + name + " to process " + process.pid());
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public String toString() {
    return "process " + process.pid() + " " + logs().map(Path::getFileName).toList();
  }

  /** Kills the process, and those that it has started. */
  @Override
  public void close() {
    if (process.isAlive()) { // afterwards its id may belong to another process
      List<ProcessHandle> descendants = process.descendants().toList();
      kill();
      descendants.forEach(ProcessHandle::destroyForcibly);
    }
  }
}

package io.github.multipaxos.testkit.process;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A process, and the files that it prints to. Thread-safe. */
public final class Child implements AutoCloseable {

  private static final Duration MAX_WAIT = Duration.ofMinutes(2);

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
    return new Child(builder);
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

  /** Waits for the end, and returns the exit code. Kills the process and fails if it hangs. */
  public int awaitExit() {
    try {
      if (process.waitFor(MAX_WAIT.toSeconds(), TimeUnit.SECONDS)) {
        return process.exitValue();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    close();
    throw new IllegalStateException(
        "process " + process.pid() + " has not ended:\n" + String.join("\n", lastErrors(40)));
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

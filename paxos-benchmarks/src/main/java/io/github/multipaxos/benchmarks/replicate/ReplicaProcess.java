package io.github.multipaxos.benchmarks.replicate;

import io.github.multipaxos.benchmarks.line.Line;
import io.github.multipaxos.testkit.process.Child;
import io.github.multipaxos.testkit.process.Jvm;
import io.github.multipaxos.testkit.process.ProcessSuspension;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Starts and controls a process that runs replicas. */
public final class ReplicaProcess implements AutoCloseable {

  /** The first start of hundreds of groups takes minutes on a slow machine. */
  private static final Duration START_TIMEOUT = Duration.ofMinutes(5);

  private static final Duration REPLY_TIMEOUT = Duration.ofSeconds(90);
  private static final long CLOSE_SECONDS = 5;
  private static final int LAST_LINES = 5;

  private final String name;
  private final List<Integer> ids;
  private final Child child;
  private final Process process;
  private final PrintStream requests;
  private final BlockingQueue<Optional<String>> answers = new LinkedBlockingQueue<>();
  private @Nullable ProcessSuspension suspension;

  private ReplicaProcess(String name, List<Integer> ids, Child child) {
    this.name = name;
    this.ids = List.copyOf(ids);
    this.child = child;
    this.process = child.process();
    this.requests = new PrintStream(process.getOutputStream(), false, StandardCharsets.UTF_8);
  }

  /** Starts a process. Use {@link #awaitReady} to wait until its replicas accept connections. */
  public static ReplicaProcess start(String name, List<Integer> ids, Jvm jvm, Path errors)
      throws IOException {
    Child child = Child.start(jvm.builder().redirectError(errors.toFile()));
    ReplicaProcess replica = new ReplicaProcess(name, ids, child);
    Thread reader = new Thread(replica::read, "benchmark-answers-" + name);
    reader.setDaemon(true);
    reader.start();
    return replica;
  }

  private void read() {
    try (BufferedReader lines = process.inputReader(StandardCharsets.UTF_8)) {
      String line = lines.readLine();
      while (line != null) {
        answers.add(Optional.of(line));
        line = lines.readLine();
      }
    } catch (IOException e) {
      // same as the end of the stream: the process has exited
    }
    answers.add(Optional.empty());
  }

  boolean hosts(int id) {
    return ids.contains(id);
  }

  public long pid() {
    return process.pid();
  }

  public boolean isAlive() {
    return process.isAlive();
  }

  public void awaitReady() throws FailedRunException, InterruptedException {
    expect("ready", START_TIMEOUT);
  }

  /** Sends a request and waits for the reply, which must have the expected verb. */
  public Line call(Line request, String expected) throws FailedRunException, InterruptedException {
    send(request);
    return expect(expected, REPLY_TIMEOUT);
  }

  private void send(Line request) {
    requests.println(request);
    requests.flush();
  }

  private Line expect(String verb, Duration timeout)
      throws FailedRunException, InterruptedException {
    Optional<String> answer = answers.poll(timeout.toMillis(), TimeUnit.MILLISECONDS);
    if (answer == null) {
      throw new FailedRunException(
          name + " did not reply within " + timeout.toSeconds() + " s" + lastErrors());
    }
    if (answer.isEmpty()) {
      process.waitFor(CLOSE_SECONDS, TimeUnit.SECONDS);
      throw new FailedRunException(name + " exited unexpectedly" + lastErrors());
    }
    Line line = Line.parse(answer.get());
    if (line.verb().equals("error")) {
      throw new FailedRunException(name + " failed: " + line.text("message"));
    }
    if (!line.verb().equals(verb)) {
      throw new FailedRunException(name + " replied '" + line + "', expected " + verb);
    }
    return line;
  }

  /** Returns the last lines of the process's stderr, to append to an error message. */
  private String lastErrors() {
    try {
      List<String> lines = child.lastErrors(LAST_LINES);
      return lines.isEmpty()
          ? "; its stderr is empty"
          : "; last lines of its stderr: " + String.join(" / ", lines);
    } catch (UncheckedIOException e) {
      return "; its stderr cannot be read: " + e.getMessage();
    }
  }

  /** Suspends the process. It replies to pending requests after {@link #resume}. */
  public void suspend() throws IOException {
    suspension = ProcessSuspension.of(process.toHandle());
  }

  /** Resumes the process if it is suspended. */
  public void resume() throws IOException {
    ProcessSuspension ended = suspension;
    suspension = null;
    if (ended != null) {
      ended.close();
    }
  }

  /** Kills the process with SIGKILL. */
  public void kill() throws InterruptedException {
    process.destroyForcibly();
    process.waitFor(CLOSE_SECONDS, TimeUnit.SECONDS);
  }

  /** Asks the process to exit and kills it after a timeout. */
  @Override
  public void close() {
    try {
      resume(); // a suspended process cannot read the stop request
    } catch (IOException e) {
      process.destroyForcibly();
    }
    requests.println("stop");
    requests.flush();
    try {
      if (!process.waitFor(CLOSE_SECONDS, TimeUnit.SECONDS)) {
        kill();
      }
    } catch (InterruptedException e) {
      process.destroyForcibly();
      Thread.currentThread().interrupt();
    }
  }
}

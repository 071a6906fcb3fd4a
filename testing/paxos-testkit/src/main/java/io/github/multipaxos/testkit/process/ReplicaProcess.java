package io.github.multipaxos.testkit.process;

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

/** A process of a {@link Site} that takes requests. Its program is an {@link Answers}. */
public final class ReplicaProcess {

  /** The first start of hundreds of groups takes minutes on a slow machine. */
  private static final Duration START_TIMEOUT = Duration.ofMinutes(5);

  private static final Duration REPLY_TIMEOUT = Duration.ofSeconds(90);
  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(5);
  private static final int LAST_LINES = 5;
  private static final int EXIT_BY_SIGINT = 130;

  private final String name;
  private final Child child;
  private final Process process;
  private final PrintStream requests;
  private final BlockingQueue<Optional<String>> answers = new LinkedBlockingQueue<>();
  private volatile @Nullable ProcessSuspension suspension;
  private boolean isPatient;

  private ReplicaProcess(String name, Child child) {
    this.name = name;
    this.child = child;
    this.process = child.process();
    this.requests = new PrintStream(process.getOutputStream(), true, StandardCharsets.UTF_8);
  }

  static ReplicaProcess start(String name, Jvm jvm, Path errors) throws IOException {
    Child child = Child.start(jvm.builder().redirectError(errors.toFile()));
    ReplicaProcess replica = new ReplicaProcess(name, child);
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

  /** Lifts the time limits, for a program whose work grows with its data. */
  public void bePatient() {
    isPatient = true;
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
    requests.println(request);
    return expect(expected, REPLY_TIMEOUT);
  }

  private long millis(Duration timeout) {
    return isPatient ? Long.MAX_VALUE : timeout.toMillis();
  }

  private Line expect(String verb, Duration timeout)
      throws FailedRunException, InterruptedException {
    Optional<String> answer = answers.poll(millis(timeout), TimeUnit.MILLISECONDS);
    if (Optional.empty().equals(answer)
        && process.waitFor(CLOSE_TIMEOUT.toSeconds(), TimeUnit.SECONDS)
        && process.exitValue() == EXIT_BY_SIGINT) {
      Thread.sleep(1000); // Ctrl-C reaches the whole group, and this JVM may be the slower one
    }
    Site.blockIfExiting();
    if (answer == null) {
      throw new FailedRunException(
          name + " did not reply within " + timeout.toSeconds() + " s" + lastErrors());
    }
    if (answer.isEmpty()) {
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
  public String lastErrors() {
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
  public void kill() {
    child.kill();
  }

  /** Kills the process with those that it has started, and ends the shell that has frozen it. */
  void discard() throws IOException {
    child.close();
    resume();
  }

  /** Asks the process to exit, and kills it after a timeout. Returns whether it ended cleanly. */
  public boolean stop() {
    try {
      resume(); // a suspended process cannot read the request
      requests.println("stop");
      process.waitFor(millis(CLOSE_TIMEOUT), TimeUnit.MILLISECONDS);
    } catch (IOException e) {
      // it is killed instead
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    child.close();
    Site.blockIfExiting();
    return process.exitValue() == 0;
  }
}

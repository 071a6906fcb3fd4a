package io.github.multipaxos.system.groups;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.github.multipaxos.testkit.process.Child;
import io.github.multipaxos.testkit.process.Jvm;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** One run of a {@link ListHost}, from its start until it is killed. Thread-safe. */
final class HostProcess implements AutoCloseable {

  private static final Reply GONE = new Reply("unknown", "the process has ended");

  private final int id;
  private final Child child;
  private final PrintStream requests;
  private final Map<String, CompletableFuture<Reply>> waiting = new HashMap<>();
  private long lastNumber;
  private volatile boolean hasEnded;

  record Reply(String outcome, String text) {
    boolean isOk() {
      return outcome.equals("ok");
    }
  }

  HostProcess(int id, Path files, String mode, String members) throws IOException {
    this(
        id,
        Jvm.small(256)
            .add("-Djdk.net.hosts.file=" + files.resolve("hosts"), "-XX:+ExitOnOutOfMemoryError")
            .main(ListHost.class)
            .add(id, files, mode, members),
        files.resolve(mode + ".log"));
  }

  /** Starts a program that calls {@link ListHost#serve}. */
  HostProcess(int id, Jvm program, Path log) throws IOException {
    this.id = id;
    child = Child.start(program.builder().redirectError(log.toFile()));
    requests = new PrintStream(child.process().getOutputStream(), true, UTF_8);
    Thread reader = new Thread(this::readReplies, "replies-" + id);
    reader.setDaemon(true);
    reader.start();
  }

  int id() {
    return id;
  }

  Child child() {
    return child;
  }

  boolean hasEnded() {
    return hasEnded;
  }

  /** Does not block while the process is frozen: all clients' requests fit into the pipe. */
  CompletableFuture<Reply> ask(String request) {
    CompletableFuture<Reply> reply = new CompletableFuture<>();
    String number;
    synchronized (waiting) {
      if (hasEnded) {
        return CompletableFuture.completedFuture(GONE);
      }
      number = Long.toString(++lastNumber);
      waiting.put(number, reply);
    }
    requests.println(number + " " + request);
    return reply;
  }

  private void readReplies() {
    try (BufferedReader lines = child.process().inputReader(UTF_8)) {
      // A kill can cut the last line short, which would look like a stale read.
      StringBuilder line = new StringBuilder();
      for (int next = lines.read(); next >= 0; next = lines.read()) {
        if (next == '\n') {
          complete(line.toString().split(" ", 3));
          line.setLength(0);
        } else {
          line.append((char) next);
        }
      }
    } catch (IOException e) {
      // the process was killed
    } finally {
      List<CompletableFuture<Reply>> left;
      synchronized (waiting) {
        hasEnded = true;
        left = List.copyOf(waiting.values());
      }
      left.forEach(reply -> reply.complete(GONE));
    }
  }

  private void complete(String[] words) {
    CompletableFuture<Reply> reply;
    synchronized (waiting) {
      reply = waiting.remove(words[0]);
    }
    if (reply == null) {
      System.err.println("host " + id + " has printed " + String.join(" ", words));
    } else {
      reply.complete(new Reply(words[1], words[2]));
    }
  }

  @Override
  public String toString() {
    return "host " + id + ", whose log ends with\n  " + String.join("\n  ", child.lastErrors(15));
  }

  /** Kills the process. */
  @Override
  public void close() {
    child.close();
  }
}

package io.github.multipaxos.system.kubernetes;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.stream.IntStream;

/**
 * Sends commands through every pod that runs, also if it is not ready: a second cluster would show
 * there first.
 */
final class Load implements AutoCloseable {

  private static final int MAX_PODS = 5;

  /** The client of one program. Thread-safe. */
  interface Client {

    /** Returns whether a command was acknowledged. Fails if an answer contradicts another. */
    boolean write(Pod pod);

    /** Returns whether the pod answers. Fails if it lacks a command that was acknowledged. */
    boolean verify(Pod pod);
  }

  private final Release release;
  private final Client client;
  private final AtomicLongArray acknowledged = new AtomicLongArray(MAX_PODS);
  private final List<Loop> loops;
  private long last = System.nanoTime();
  private long longestPause;

  Load(Release release, Client client) {
    this.release = release;
    this.client = client;
    loops =
        IntStream.range(0, MAX_PODS)
            .mapToObj(it -> new Loop("client of kv-" + it, 300, () -> write(it)))
            .toList();
  }

  private void write(int ordinal) {
    Optional<Pod> pod = release.find(ordinal).filter(Pod::isRunning);
    if (pod.isPresent() && client.write(pod.get())) {
      acknowledged.incrementAndGet(ordinal);
      endPause();
    }
  }

  private synchronized void endPause() {
    long now = System.nanoTime();
    longestPause = Math.max(longestPause, now - last);
    last = now;
  }

  private synchronized Duration takeLongestPause() {
    Duration pause = Duration.ofNanos(longestPause);
    longestPause = 0;
    return pause;
  }

  long acknowledged() {
    loops.forEach(Loop::check);
    return IntStream.range(0, MAX_PODS).mapToLong(acknowledged::get).sum();
  }

  /** Waits until so many pods vote, and checks that each takes commands and has lost none. */
  void check(int pods) {
    release.awaitVoters(pods);
    for (int ordinal = 0; ordinal < pods; ordinal++) {
      int asked = ordinal;
      long before = acknowledged.get(ordinal);
      Waits.until(
          "commands through kv-" + ordinal,
          () -> acknowledged() > 0 && acknowledged.get(asked) > before);
      Waits.until("an answer of kv-" + ordinal, () -> client.verify(release.pod(asked)));
    }
    System.out.println(acknowledged() + " commands; longest pause " + takeLongestPause());
  }

  @Override
  public void close() {
    loops.forEach(Loop::close);
    loops.forEach(Loop::check);
  }
}

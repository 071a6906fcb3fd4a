package io.github.multipaxos.operations.jvm;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Notices SIGQUIT, for which the JVM allows no handler. Its thread for signals writes only to
 * answer that one with a thread dump, and Linux counts what each thread writes. Tools such as jcmd
 * attach by the same signal, but cause no dump.
 */
final class ThreadDumps {

  private static final long POLL_MILLIS = 100;

  private ThreadDumps() {}

  /** Runs an action after each dump. Does nothing on other systems. */
  static void watch(Runnable action) {
    Thread watcher = new Thread(() -> poll(action), "paxos-quit");
    watcher.setDaemon(true);
    watcher.start();
  }

  private static void poll(Runnable action) {
    try {
      Optional<Path> counters = counters();
      String reported = "wchar: 0";
      String previous = reported;
      while (counters.isPresent()) {
        Thread.sleep(POLL_MILLIS);
        String written =
            Files.readAllLines(counters.get()).stream()
                .filter(it -> it.startsWith("wchar:"))
                .findFirst()
                .orElse(reported);
        if (written.equals(previous) && !written.equals(reported)) { // a dump is many writes
          reported = written;
          action.run();
        }
        previous = written;
      }
    } catch (IOException | UncheckedIOException | InterruptedException e) {
      // this system does not count
    }
  }

  private static Optional<Path> counters() throws IOException {
    try (Stream<Path> threads = Files.list(Path.of("/proc/self/task"))) {
      return threads.filter(ThreadDumps::takesSignals).findFirst().map(it -> it.resolve("io"));
    }
  }

  private static boolean takesSignals(Path thread) {
    try {
      return Files.readString(thread.resolve("comm"), ISO_8859_1).startsWith("Signal Dispatch");
    } catch (IOException e) {
      return false; // it has ended
    }
  }
}

package io.github.multipaxos.testkit.process;

import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The logs of the processes that one test, or one class outside its tests, has started. It holds
 * the files open, so it can copy them even after the test has deleted their directory. Tests that
 * run at the same time also get each other's logs. Thread-safe.
 */
final class KeptLogs {

  private record Log(Path path, FileChannel content) {}

  /** By the id of the test or class. Its lock guards all instances. */
  private static final Map<String, KeptLogs> OPEN = new HashMap<>();

  private final @Nullable KeptLogs parent;
  private final Map<Object, Log> logs = new LinkedHashMap<>();

  private KeptLogs(@Nullable KeptLogs parent) {
    this.parent = parent;
  }

  static void begin(String id, String parentId) {
    synchronized (OPEN) {
      OPEN.put(id, new KeptLogs(OPEN.get(parentId)));
    }
  }

  /** Gives a log to each running test, and to each running class that is between its tests. */
  static void add(Path path) {
    synchronized (OPEN) {
      for (KeptLogs each : OPEN.values()) {
        if (OPEN.values().stream().noneMatch(it -> each.equals(it.parent))) {
          each.hold(path);
        }
      }
    }
  }

  private void hold(Path path) {
    try {
      // A process that restarts may go on in the same file, or in a new one of the same name.
      Object file = Files.readAttributes(path, BasicFileAttributes.class).fileKey();
      Object key = Objects.requireNonNullElse(file, path);
      if (!logs.containsKey(key)) {
        logs.put(key, new Log(path, FileChannel.open(path)));
      }
    } catch (IOException e) {
      System.err.println("cannot keep the log " + path + ": " + e);
    }
  }

  /**
   * Copies the logs of a test and of its class into a new directory, numbered in the order of their
   * starts. Returns that directory, or nothing if there are no logs.
   */
  static Optional<Path> copy(String id, Path reports, String name) throws IOException {
    synchronized (OPEN) {
      List<Log> all = new ArrayList<>();
      for (KeptLogs each = OPEN.get(id); each != null; each = each.parent) {
        all.addAll(0, each.logs.values());
      }
      if (all.isEmpty()) {
        return Optional.empty();
      }
      Path directory = Files.createDirectories(reports).resolve(name + "-logs");
      for (int number = 2; Files.exists(directory); number++) {
        directory = reports.resolve(name + "-logs-" + number);
      }
      Files.createDirectory(directory);
      boolean wasInterrupted = Thread.interrupted(); // An interrupt would close the channels.
      try {
        int number = 0;
        for (Log log : all) {
          Path copy = directory.resolve(++number + "-" + log.path().getFileName());
          Files.copy(Channels.newInputStream(log.content().position(0)), copy);
        }
      } finally {
        if (wasInterrupted) {
          Thread.currentThread().interrupt();
        }
      }
      return Optional.of(directory);
    }
  }

  static void end(String id) throws IOException {
    synchronized (OPEN) {
      KeptLogs ended = OPEN.remove(id);
      if (ended != null) {
        for (Log log : ended.logs.values()) {
          log.content().close();
        }
      }
    }
  }
}

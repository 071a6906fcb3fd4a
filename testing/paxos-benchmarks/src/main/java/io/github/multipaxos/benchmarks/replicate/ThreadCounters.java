package io.github.multipaxos.benchmarks.replicate;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads what Linux counts for each thread of some processes, from outside them. A thread that has
 * ended keeps its last reading. Thread-safe.
 */
public final class ThreadCounters {

  /**
   * How often to call {@link #compilerSeconds}. HotSpot ends a compiler thread that has been idle
   * for at least twice as long, so none of its time is missed.
   */
  public static final long PERIOD_MILLIS = 250;

  /** Finds the user and system time in the file {@code stat} of a compiler thread. */
  private static final Pattern COMPILER_TICKS =
      Pattern.compile("\\(C[12] Compiler[^)]*\\) (?:\\S+ ){11}(\\d+) (\\d+) ");

  private static final Pattern WAKE_UPS = Pattern.compile("\nvoluntary_ctxt_switches:\\s*(\\d+)");
  private static final double TICKS_PER_SECOND = 100;

  private final List<Path> processes = new ArrayList<>();
  private final Set<Path> others = new HashSet<>();
  private final Set<Path> optimizers = new HashSet<>();
  private final Map<Path, Long> ticks = new HashMap<>();
  private final Map<Path, Long> wakeUps = new HashMap<>();

  /** Adds a process by its directory, such as {@code /proc/17}. */
  public synchronized void add(Path process) {
    processes.add(process);
  }

  /** Returns the CPU time of the just-in-time compilers so far, or NaN if none was seen. */
  public synchronized double compilerSeconds() {
    for (Path thread : threads()) {
      if (!others.contains(thread)) {
        String stat = read(thread.resolve("stat"));
        Matcher times = COMPILER_TICKS.matcher(stat);
        if (times.find()) {
          ticks.put(thread, Long.parseLong(times.group(1)) + Long.parseLong(times.group(2)));
          if (stat.contains("(C2 ")) {
            optimizers.add(thread);
          }
        } else if (!stat.contains("(java)")) { // the name of a thread that has not yet set its own
          others.add(thread);
        }
      }
    }
    return sum(ticks) / TICKS_PER_SECOND;
  }

  /** Returns the part of {@link #compilerSeconds} that the optimizing compiler took. */
  synchronized double optimizerSeconds() {
    return Double.isNaN(compilerSeconds())
        ? Double.NaN
        : optimizers.stream().mapToDouble(it -> ticks.getOrDefault(it, 0L)).sum()
            / TICKS_PER_SECOND;
  }

  /** Returns the voluntary context switches of all threads so far, or NaN if none was seen. */
  synchronized double wakeUps() {
    for (Path thread : threads()) {
      Matcher count = WAKE_UPS.matcher(read(thread.resolve("status")));
      if (count.find()) {
        wakeUps.put(thread, Long.parseLong(count.group(1)));
      }
    }
    return sum(wakeUps);
  }

  private List<Path> threads() {
    List<Path> threads = new ArrayList<>();
    for (Path process : processes) {
      File[] listed = process.resolve("task").toFile().listFiles();
      for (int i = 0; listed != null && i < listed.length; i++) {
        threads.add(listed[i].toPath());
      }
    }
    return threads;
  }

  private static String read(Path file) {
    try {
      return Files.readString(file, StandardCharsets.ISO_8859_1);
    } catch (IOException e) {
      return ""; // the thread has ended
    }
  }

  private static double sum(Map<Path, Long> counts) {
    return counts.isEmpty() ? Double.NaN : counts.values().stream().mapToDouble(it -> it).sum();
  }
}

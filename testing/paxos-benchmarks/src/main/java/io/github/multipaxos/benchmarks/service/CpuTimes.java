package io.github.multipaxos.benchmarks.service;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Tells how many cores some processes have kept busy since this object was created. */
final class CpuTimes {

  /** Reading many processes takes a while, so each reading has its own time. */
  private record Reading(long cpuNanos, long atNanos) {}

  private final List<Long> pids;
  private final Map<Long, Reading> first;

  CpuTimes(List<Long> pids) {
    this.pids = pids;
    first = read(pids);
  }

  /** Leaves out a process that has ended. Returns NaN if the system reports none. */
  double cores() {
    Map<Long, Reading> last = read(pids);
    double cores = 0;
    for (Map.Entry<Long, Reading> each : last.entrySet()) {
      Reading before = first.get(each.getKey());
      Reading after = each.getValue();
      if (before != null) {
        cores +=
            (double) (after.cpuNanos() - before.cpuNanos()) / (after.atNanos() - before.atNanos());
      }
    }
    return last.isEmpty() ? Double.NaN : cores;
  }

  private static Map<Long, Reading> read(List<Long> pids) {
    Map<Long, Reading> readings = new HashMap<>();
    for (long pid : pids) {
      ProcessHandle.of(pid)
          .flatMap(it -> it.info().totalCpuDuration())
          .ifPresent(it -> readings.put(pid, new Reading(it.toNanos(), System.nanoTime())));
    }
    return readings;
  }
}

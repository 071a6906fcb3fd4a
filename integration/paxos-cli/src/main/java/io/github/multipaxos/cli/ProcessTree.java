package io.github.multipaxos.cli;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/**
 * A process and its descendants. The system forgets whose child a process was when its parent ends.
 * So this remembers those that it has seen, and on Linux knows others by a mark in the environment
 * that they inherit. Thread-safe.
 */
final class ProcessTree {

  /** Not PAXOS_…, which a program might take for a setting. */
  private static final String MARKS = "MULTIPAXOS_JOBS";

  // Fields of /proc/PID/stat, counted from the one after the name.
  private static final int STATE = 0;
  private static final int GROUP = 2;
  private static final int THREADS = 17;
  private static final int STARTED = 19;
  private static final int IGNORED = 30;

  private final String mark = UUID.randomUUID().toString();
  private final Set<ProcessHandle> known = new LinkedHashSet<>(); // parents before their children

  String mark() {
    return mark;
  }

  /** Adds the mark to those of the jobs within which this one runs. */
  void mark(Map<String, String> environment) {
    environment.put(MARKS, (System.getenv().getOrDefault(MARKS, "") + " " + mark).strip());
  }

  synchronized void add(ProcessHandle root) {
    known.add(root);
  }

  /** Looks for new children, and returns all known processes that still run. */
  synchronized List<ProcessHandle> running() {
    known.removeIf(it -> !runs(it));
    for (ProcessHandle process : List.copyOf(known)) {
      if (process.parent().filter(known::contains).isEmpty()) {
        process.descendants().filter(ProcessTree::runs).forEach(known::add);
      }
    }
    return List.copyOf(known);
  }

  /** Works like {@link #running}, and also looks for the mark. */
  List<ProcessHandle> search() {
    List<ProcessHandle> found = searchOnce();
    return found.isEmpty() ? searchOnce() : found; // one may have forked and ended meanwhile
  }

  private List<ProcessHandle> searchOnce() {
    List<String> own = stat(ProcessHandle.current());
    if (!own.isEmpty()) {
      long since = Long.parseLong(own.get(STARTED));
      ProcessHandle.allProcesses().filter(it -> isMarked(it, since)).forEach(this::add);
    }
    return running();
  }

  private boolean isMarked(ProcessHandle process, long since) {
    List<String> stat = stat(process);
    return !stat.isEmpty()
        && Long.parseLong(stat.get(STARTED)) >= since
        && read(process, "environ").contains(mark);
  }

  /**
   * To the JDK, a process is alive until its parent asks for the exit code, which some never do. To
   * Linux, it is a zombie as soon as its first thread has ended.
   */
  static boolean runs(ProcessHandle process) {
    List<String> stat = stat(process);
    boolean isZombie =
        !stat.isEmpty() && stat.get(STATE).equals("Z") && Long.parseLong(stat.get(THREADS)) <= 1;
    return !isZombie && process.isAlive();
  }

  /** Returns true also if the system does not tell. */
  static boolean isInOurGroup(ProcessHandle process) {
    List<String> stat = stat(process);
    List<String> own = stat(ProcessHandle.current());
    return stat.isEmpty() || own.isEmpty() || stat.get(GROUP).equals(own.get(GROUP));
  }

  /** Returns true also if the system does not tell. */
  static boolean ignores(ProcessHandle process, int signal) {
    List<String> stat = stat(process);
    return stat.isEmpty() || (Long.parseUnsignedLong(stat.get(IGNORED)) >> (signal - 1) & 1) != 0;
  }

  private static List<String> stat(ProcessHandle process) {
    String line = read(process, "stat");
    List<String> fields = List.of(line.substring(line.lastIndexOf(')') + 1).strip().split(" ", -1));
    return fields.size() > IGNORED ? fields : List.of();
  }

  private static String read(ProcessHandle process, String file) {
    try {
      return Files.readString(Path.of("/proc", "" + process.pid(), file), ISO_8859_1);
    } catch (IOException e) {
      return "";
    }
  }
}

package io.github.multipaxos.operations.command;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * A process and its descendants. It remembers those that it has seen, because the system forgets
 * whose child a process was when its parent ends.
 */
final class ProcessTree {

  private final Set<ProcessHandle> known = new LinkedHashSet<>(); // parents before their children

  ProcessTree(ProcessHandle root) {
    known.add(root);
  }

  /** Looks for new descendants, and returns all processes that still run. */
  List<ProcessHandle> running() {
    known.removeIf(it -> !runs(it));
    for (ProcessHandle process : List.copyOf(known)) {
      if (process.parent().filter(known::contains).isEmpty()) {
        process.descendants().filter(ProcessTree::runs).forEach(known::add);
      }
    }
    return List.copyOf(known);
  }

  /**
   * To the JDK, a process is alive until its parent asks for the exit code, which some never do.
   */
  static boolean runs(ProcessHandle process) {
    try {
      String stat = Files.readString(Path.of("/proc", "" + process.pid(), "stat"), ISO_8859_1);
      return !stat.startsWith(") Z", stat.lastIndexOf(')')) && process.isAlive();
    } catch (IOException e) {
      return process.isAlive();
    }
  }
}

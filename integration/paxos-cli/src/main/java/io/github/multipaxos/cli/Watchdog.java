package io.github.multipaxos.cli;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Kills processes if this JVM dies without running its hooks, as after {@code kill -9}. A shell
 * reads their ids from a pipe, which the system closes then, and finds the latest by their mark. It
 * reads no clock. Does nothing where there is no shell.
 */
final class Watchdog implements AutoCloseable {

  private static final String SCRIPT =
      "trap '' HUP INT QUIT TERM USR1 USR2 ALRM TSTP TTIN TTOU; ids=;"
          + " while read -r line; do [ \"$line\" = dismissed ] && exit; ids=$line; done;"
          + " kill -KILL $ids; for round in 1 2 3; do"
          + " for file in $(grep -ls \"$1\" /proc/[0-9]*/environ); do"
          + " file=${file%/*}; kill -KILL ${file#/proc/}; done; done";

  private final List<String> words;
  private @Nullable Process shell;
  private String sent = "";

  /** Guards the processes with the mark of a tree. */
  Watchdog(ProcessTree tree) {
    words = Shell.script(SCRIPT, "watchdog", List.of(tree.mark()));
    shell = start();
  }

  /** In a process group of its own, so that it outlives SIGKILL to this one. */
  private @Nullable Process start() {
    for (List<String> attempt : List.of(Shell.concat(List.of("setsid"), words), words)) {
      try {
        return new ProcessBuilder(attempt)
            .redirectOutput(Redirect.DISCARD)
            .redirectError(Redirect.DISCARD)
            .start();
      } catch (IOException e) {
        // this system lacks the program
      }
    }
    return null;
  }

  /** Replaces the processes to kill, and the shell if somebody has killed it. */
  void watch(List<ProcessHandle> processes) {
    if (shell != null && !shell.isAlive()) {
      shell = start();
      sent = "";
    }
    String ids = processes.stream().map(it -> "" + it.pid()).collect(joining(" "));
    if (!ids.equals(sent)) {
      send(ids);
    }
  }

  /** Lets the processes live. */
  void dismiss() {
    send("dismissed");
  }

  private void send(String line) {
    sent = line;
    try {
      if (shell != null) {
        shell.getOutputStream().write((line + "\n").getBytes(US_ASCII));
        shell.getOutputStream().flush();
      }
    } catch (IOException e) {
      // the next call replaces the shell
    }
  }

  /** Ends the shell, which kills the processes unless it was dismissed. */
  @Override
  public void close() {
    try {
      if (shell != null) {
        shell.getOutputStream().close();
      }
    } catch (IOException e) {
      // the shell has ended already
    }
  }
}

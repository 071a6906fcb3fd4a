package io.github.multipaxos.operations.command;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.io.OutputStream;
import java.lang.ProcessBuilder.Redirect;
import java.util.List;

/**
 * Kills processes if this JVM dies without running its hooks, as after {@code kill -9}. A shell
 * reads their ids from a pipe, which the system closes then. Does nothing where there is no shell.
 */
final class Watchdog implements AutoCloseable {

  private static final String SCRIPT =
      "trap '' HUP INT QUIT TERM; ids=; while read -r line; do ids=$line; done;"
          + " [ -z \"$ids\" ] || kill -KILL $ids";

  private final OutputStream pipe = start();
  private String sent = "";

  private static OutputStream start() {
    try {
      return new ProcessBuilder("/bin/sh", "-c", SCRIPT, "paxos-watchdog")
          .redirectOutput(Redirect.DISCARD)
          .redirectError(Redirect.DISCARD)
          .start()
          .getOutputStream();
    } catch (IOException e) {
      return OutputStream.nullOutputStream();
    }
  }

  /** Replaces the processes to kill. */
  void watch(List<ProcessHandle> processes) {
    String ids = processes.stream().map(it -> "" + it.pid()).collect(joining(" "));
    if (!ids.equals(sent)) {
      sent = ids;
      try {
        pipe.write((ids + "\n").getBytes(US_ASCII));
        pipe.flush();
      } catch (IOException e) {
        // somebody has killed the shell; this JVM still guards the processes
      }
    }
  }

  /** Ends the shell, which then kills nothing. */
  @Override
  public void close() {
    watch(List.of());
    try {
      pipe.close();
    } catch (IOException e) {
      // the shell has ended already
    }
  }
}

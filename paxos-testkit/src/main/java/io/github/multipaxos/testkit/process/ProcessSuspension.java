package io.github.multipaxos.testkit.process;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;

/**
 * Suspends a process until this object is closed or this JVM exits. A shell sends SIGSTOP to the
 * process, and SIGCONT when the stdin of the shell is closed. Without the shell, the process would
 * stay suspended after a crash of this JVM.
 */
public final class ProcessSuspension implements AutoCloseable {

  private static final String STOPPED = "stopped";
  private static final String SCRIPT =
      "trap '' HUP INT TERM; kill -STOP \"$1\" && echo "
          + STOPPED
          + " && { read -r line; kill -CONT \"$1\"; }";
  private static final long CLOSE_SECONDS = 5;

  private final Process shell;

  private ProcessSuspension(Process shell) {
    this.shell = shell;
  }

  /** Suspends a process. Returns after the signal has been sent. */
  public static ProcessSuspension of(ProcessHandle process) throws IOException {
    Process shell =
        new ProcessBuilder("/bin/sh", "-c", SCRIPT, "sh", String.valueOf(process.pid()))
            .redirectErrorStream(true)
            .start();
    ProcessSuspension suspension = new ProcessSuspension(shell);
    BufferedReader said = shell.inputReader(StandardCharsets.UTF_8);
    String answer = said.readLine();
    if (!STOPPED.equals(answer)) {
      suspension.close();
      throw new IOException("cannot suspend process " + process.pid() + ": " + answer);
    }
    return suspension;
  }

  /** Resumes the process. Returns after the signal has been sent. */
  @Override
  public void close() throws IOException {
    shell.getOutputStream().close();
    try {
      if (!shell.waitFor(CLOSE_SECONDS, TimeUnit.SECONDS)) {
        throw new IOException("timeout while resuming a suspended process");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt(); // the shell still resumes the process
    }
  }
}

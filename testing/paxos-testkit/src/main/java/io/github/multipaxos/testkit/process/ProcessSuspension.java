package io.github.multipaxos.testkit.process;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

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
  private static final long POLL_NANOS = 1_000_000;

  private final Process shell;

  private ProcessSuspension(Process shell) {
    this.shell = shell;
  }

  /** Suspends a process. Returns after the signal has been sent, and on Linux has taken effect. */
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
    // The other threads of the process run on until the one that got the signal is scheduled.
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(CLOSE_SECONDS);
    while (hasRunningThread(process) && System.nanoTime() - deadline < 0) {
      LockSupport.parkNanos(POLL_NANOS);
    }
    return suspension;
  }

  private static boolean hasRunningThread(ProcessHandle process) {
    Path threads = Path.of("/proc", String.valueOf(process.pid()), "task");
    try (DirectoryStream<Path> all = Files.newDirectoryStream(threads)) {
      for (Path thread : all) {
        String stat = Files.readString(thread.resolve("stat"), StandardCharsets.ISO_8859_1);
        if ("RSD".indexOf(stat.charAt(stat.lastIndexOf(')') + 2)) >= 0) {
          return true;
        }
      }
      return false;
    } catch (IOException | DirectoryIteratorException | IndexOutOfBoundsException e) {
      return Files.isDirectory(threads); // a thread has ended meanwhile, or there is no /proc
    }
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

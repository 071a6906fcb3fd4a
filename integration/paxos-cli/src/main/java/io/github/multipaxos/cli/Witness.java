package io.github.multipaxos.cli;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.BufferedReader;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Tells which signals went to the whole process group or service, as those of a terminal and of
 * systemd do. A JVM does not learn who sent a signal; but a shell beside it gets only those.
 */
final class Witness implements AutoCloseable {

  /** A signal makes {@code read} fail as the end of the input does. */
  private static final String SCRIPT =
      "trap '' TSTP TTIN TTOU; for s in HUP INT QUIT TERM USR1 USR2 ALRM WINCH; do"
          + " trap \"got=1; echo $s\" $s; done; while :; do got=;"
          + " if read -r line; then echo; elif [ -z \"$got\" ]; then exit; fi; done";

  private final @Nullable Process shell = start();

  /** Returns when the shell listens. */
  Witness() {
    var _ = takeSignals();
  }

  /** Its name lacks "paxos", or {@code pkill -f paxos} would look like a signal to the group. */
  private static @Nullable Process start() {
    try {
      return new ProcessBuilder(Shell.script(SCRIPT, "witness", List.of()))
          .redirectError(Redirect.DISCARD)
          .start();
    } catch (IOException e) {
      return null;
    }
  }

  /** Returns the signals since the last call; none if there is no shell. */
  Set<String> takeSignals() {
    Set<String> names = new HashSet<>();
    if (shell != null) {
      try {
        BufferedReader answers = shell.inputReader(US_ASCII);
        shell.getOutputStream().write('\n');
        shell.getOutputStream().flush();
        for (String it = answers.readLine(); it != null && !it.isEmpty(); it = answers.readLine()) {
          names.add(it);
        }
      } catch (IOException e) {
        // Somebody has killed the shell. A signal may then be repeated, but none is lost.
      }
    }
    return names;
  }

  @Override
  public void close() {
    if (shell != null) {
      shell.toHandle().destroyForcibly();
    }
  }
}

package io.github.multipaxos.testkit.simulation;

import java.time.Duration;
import java.util.List;

/**
 * A run that failed, with everything that is needed to repeat it.
 *
 * @param line the run
 * @param failure the violated invariant
 * @param faults the faults of the run
 * @param at when it failed, in virtual time
 * @param phase the phase in which it failed
 * @param lastCommands the last commands applied, with their results
 * @param lastLines the last events, in the format of scenario files
 */
public record Finding(
    SeedLine line,
    SimulationFailure failure,
    String faults,
    Duration at,
    String phase,
    List<String> lastCommands,
    List<String> lastLines) {

  private static final int SHOWN = 60;
  private static final int SHOWN_COMMANDS = 10;

  /** Copies the lists. */
  public Finding {
    lastCommands = List.copyOf(lastCommands);
    lastLines = List.copyOf(lastLines);
  }

  static Finding of(Run<?, ?> run, SeedLine line, SimulationFailure failure) {
    failure.setLogged(run.logged());
    return new Finding(
        line,
        failure,
        run.report().faults(),
        run.now(),
        run.phase().toString(),
        run.commands(SHOWN_COMMANDS),
        run.trace().tail(SHOWN));
  }

  /**
   * Returns the finding as text. The run is printed on a line of its own, between {@code
   * replayPrefix} and {@code replaySuffix}.
   */
  public String describe(String replayPrefix, String replaySuffix) {
    return failure.getMessage()
        + "\n  after "
        + at.toMillis()
        + " ms of virtual time, "
        + phase
        + ", with "
        + faults
        + "\n  replay it with\n"
        + replayPrefix
        + line
        + replaySuffix
        + "\n  the last commands applied before:\n"
        + String.join("\n", lastCommands)
        + (failure.logged().isEmpty()
            ? ""
            : "\n  the last warnings of the nodes, which injected faults cause too:\n"
                + failure.logged())
        + "\n  what happened last:\n"
        + String.join("\n", lastLines);
  }
}

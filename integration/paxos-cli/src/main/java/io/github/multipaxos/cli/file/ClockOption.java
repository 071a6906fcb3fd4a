package io.github.multipaxos.cli.file;

import io.github.multipaxos.log.tool.RestoredCluster;
import java.io.IOException;
import java.time.Instant;
import picocli.CommandLine.Option;

/** The option {@code --trust-clock} of the subcommands that write a new cluster. */
final class ClockOption {

  @Option(
      names = "--trust-clock",
      description =
          "Confirms that the clock of this machine is right, although the data has a later time."
              + " With a wrong clock, ids, fencing tokens and the keys of outboxes can repeat.")
  private boolean isTrusted;

  /** Refuses data that was written after the present time, unless the option is given. */
  void check(Instant written) throws IOException {
    if (!isTrusted) {
      RestoredCluster.requireClock(written, Instant.now());
    }
  }
}

package io.github.multipaxos.system.quickstart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.multipaxos.system.quickstart.QuickStart.Program;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Starts the programs of the README with the command that it gives. */
@Tag("full")
class ThreeTerminalsIT {

  private static final Duration LONGER_THAN_A_PROPOSAL_WAITS = Duration.ofSeconds(6);

  @ParameterizedTest
  @EnumSource(Program.class)
  void theFirstNodeWaitsForTheOthersAndARestartKeepsTheTotal(
      Program program, @TempDir Path directory) throws IOException {
    String[] words = QuickStart.blocks("README.md", "sh").get(1).strip().split(" ", -1);
    assertThat(words).hasSize(6).startsWith("java").endsWith(Program.COUNTER.file(), "1");
    String[] arguments = {
      words[1], words[2], QuickStart.root().resolve(words[3]).toString(), program.file()
    };

    try (QuickStart nodes = new QuickStart(program, directory)) {
      nodes.start(arguments);
      nodes.awaitOutput(1, "peer=2");
      await().during(LONGER_THAN_A_PROPOSAL_WAITS).until(() -> nodes.isRunning(1));
      nodes.start(arguments);
      nodes.start(arguments);
      nodes.awaitTotal(15);

      nodes.killAll();
      for (int id = 1; id <= 3; id++) {
        nodes.start(arguments);
      }
      nodes.awaitTotal(30);
    }
  }
}

package io.github.multipaxos.system.quickstart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Starts the quick start with the command that the README gives. */
@Tag("full")
class ThreeTerminalsIT {

  private static final Duration LONGER_THAN_A_PROPOSAL_WAITS = Duration.ofSeconds(6);

  @Test
  void theFirstNodeWaitsForTheOthers(@TempDir Path directory) throws IOException {
    String[] words = QuickStart.blocks("README.md", "sh").get(1).strip().split(" ", -1);
    assertThat(words).hasSize(5).startsWith("java").endsWith("1");
    String[] arguments = {words[1], QuickStart.root().resolve(words[2]).toString(), words[3]};

    try (QuickStart nodes = new QuickStart(directory)) {
      nodes.start(arguments);
      nodes.awaitOutput(1, "waits for peer=2");
      await().during(LONGER_THAN_A_PROPOSAL_WAITS).until(() -> nodes.isRunning(1));
      nodes.start(arguments);
      nodes.start(arguments);

      nodes.awaitSums();
    }
  }
}

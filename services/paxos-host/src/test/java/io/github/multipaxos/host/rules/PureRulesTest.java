package io.github.multipaxos.host.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The exploration can only trust the rules if their arguments are all that they depend on. */
class PureRulesTest {

  @Test
  void readNoFileNoClockAndNoRandomNumber() throws IOException {
    try (Stream<Path> files =
        Files.list(Path.of("src/main/java/io/github/multipaxos/host/rules"))) {
      for (Path file : files.toList()) {
        assertThat(Files.readString(file))
            .doesNotContain("java.io.", "java.nio.", "host.disk.", "System.", "Random", "Logger");
      }
    }
  }
}

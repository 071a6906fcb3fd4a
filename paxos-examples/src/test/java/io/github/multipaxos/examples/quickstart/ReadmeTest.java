package io.github.multipaxos.examples.quickstart;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks the class in the README without starting it, which {@link ThreeTerminalsIT} does. */
class ReadmeTest {

  private static final Path EXAMPLE =
      Path.of("src/main/java/io/github/multipaxos/examples/counter/Counter.java");

  @Test
  void compilesAsItIs(@TempDir Path directory) throws IOException {
    try (QuickStart source = new QuickStart(directory)) {
      source.compile();
    }

    assertThat(directory.resolve("Counter.class")).exists();
  }

  @Test
  void hasTheStateMachineOfTheExampleWordForWord() throws IOException {
    String example = Files.readString(EXAMPLE);

    assertThat(QuickStart.block("java"))
        .contains(example.substring(example.indexOf("/**"), example.lastIndexOf('}')));
  }
}

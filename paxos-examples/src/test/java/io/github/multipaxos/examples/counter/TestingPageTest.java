package io.github.multipaxos.examples.counter;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/**
 * Checks that the page on the plain interface shows a test that is run, word for word, except for
 * the package declaration.
 */
class TestingPageTest {

  private static final Path PAGE = Path.of("..", "docs", "use", "plain.md");
  private static final Path SOURCES =
      Path.of("src/test/java/io/github/multipaxos/examples/counter");
  private static final Pattern PRINTED =
      Pattern.compile("TestingPageTest -->\\n```java\\n(.*?)```", Pattern.DOTALL);

  @Test
  void printsTestsThatAreRun() throws IOException {
    List<String> printed = new ArrayList<>();
    Matcher matcher = PRINTED.matcher(Files.readString(PAGE));
    while (matcher.find()) {
      printed.add(matcher.group(1).strip());
    }

    assertThat(printed).containsExactly(source(SOURCES.resolve("CounterSimulationTest.java")));
  }

  private static String source(Path file) throws IOException {
    String source = Files.readString(file);
    return source.substring(source.indexOf(";") + 1).strip();
  }
}

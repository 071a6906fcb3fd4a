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
 * Checks that the page "Testing your application" shows the tests of this package word for word,
 * except for the package declaration.
 */
class TestingPageTest {

  private static final Path PAGE = Path.of("..", "docs", "use", "testing-your-application.md");
  private static final Path SOURCES =
      Path.of("src/test/java/io/github/multipaxos/examples/counter");
  private static final Pattern PRINTED = Pattern.compile("```java\\n(.*?)```", Pattern.DOTALL);

  @Test
  void printsTestsThatAreRun() throws IOException {
    List<String> printed = new ArrayList<>();
    Matcher matcher = PRINTED.matcher(Files.readString(PAGE));
    while (matcher.find()) {
      printed.add(matcher.group(1).strip());
    }

    assertThat(printed)
        .containsExactly(source("CounterClusterTest"), source("CounterSimulationTest"));
  }

  private static String source(String name) throws IOException {
    String source = Files.readString(SOURCES.resolve(name + ".java"));
    return source.substring(source.indexOf(";") + 1).strip();
  }
}

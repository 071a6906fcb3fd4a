package io.github.multipaxos.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Checks the commands of the page on benchmarks. */
class BenchmarksPageTest {

  private static final Path PAGE = Path.of("../..", "docs", "benchmarks.md");
  private static final Pattern WORD = Pattern.compile("'([^']*)'|\\S+");

  @Test
  void showsOnlyCommandsThatTheBenchmarksAccept() throws IOException {
    List<String> commands =
        Files.readString(PAGE)
            .replace("\\\n", "")
            .lines()
            .map(it -> it.replaceFirst("^\\| `(bench [^`]*)`.*", "$1"))
            .filter(it -> it.startsWith("bench "))
            .toList();

    assertThat(commands).isNotEmpty();
    for (String command : commands) {
      String[] arguments =
          WORD.matcher(command)
              .results()
              .skip(1)
              .map(it -> it.group(1) == null ? it.group() : it.group(1))
              .toArray(String[]::new);
      assertThatCode(() -> Benchmarks.commandLine().parseArgs(arguments))
          .as(command)
          .doesNotThrowAnyException();
    }
  }
}

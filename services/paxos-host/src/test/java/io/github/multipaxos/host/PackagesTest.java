package io.github.multipaxos.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Keeps the packages of this module in layers. */
class PackagesTest {

  private static final Path ROOT = Path.of("src/main/java/io/github/multipaxos/host");

  /** From the bottom up. The last one is the exported package. */
  private static final List<String> LAYERS =
      List.of(
          "warning",
          "options",
          "disk",
          "report",
          "rules",
          "platform",
          "group",
          "inquiry",
          "upkeep",
          "");

  private static final Pattern REFERENCE =
      Pattern.compile("io\\.github\\.multipaxos\\.host\\.([a-z]*)\\.?[A-Z]");

  private static List<Path> sourcesIn(Path folder) throws IOException {
    try (Stream<Path> files = Files.walk(folder)) {
      return files.filter(Files::isRegularFile).toList();
    }
  }

  @Test
  void noPackageRefersToOneAboveIt() throws IOException {
    assertThat(sourcesIn(ROOT)).isNotEmpty();
    for (Path file : sourcesIn(ROOT)) {
      String own = ROOT.relativize(file.getParent()).toString();
      assertThat(LAYERS).contains(own);
      assertThat(REFERENCE.matcher(Files.readString(file)).results().map(it -> it.group(1)))
          .as("the packages to which %s refers", file)
          .isSubsetOf(LAYERS.subList(0, LAYERS.indexOf(own) + 1));
    }
  }

  /** The exploration can only trust the rules if their arguments are all that they depend on. */
  @Test
  void theRulesReadNoFileNoClockAndNoRandomNumber() throws IOException {
    for (Path file : sourcesIn(ROOT.resolve("rules"))) {
      assertThat(Files.readString(file))
          .doesNotContain("java.io.", "java.nio.", "host.disk.", "System.", "Random", "Logger");
    }
  }
}

package io.github.multipaxos.replica;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Keeps the packages of this module in layers, and the exported one small. */
class PackagesTest {

  private static final Path ROOT = Path.of("src/main/java/io/github/multipaxos");
  private static final String EXPORTED = "replica";

  /** The internal packages, from the bottom up. */
  private static final List<String> LAYERS =
      List.of(
          "table.tree",
          "table.heap",
          "table.store",
          "replica.keys",
          "replica.types",
          "replica.capacity",
          "replica.bounds",
          "replica.migration",
          "replica.outbox",
          "replica.run",
          "replica.http",
          "replica.replay",
          "replica.check");

  private static final Pattern REFERENCE =
      Pattern.compile("io\\.github\\.multipaxos\\.([a-z.]+)\\.[A-Z*]");

  private static List<Path> sources() throws IOException {
    try (Stream<Path> files = Files.walk(ROOT)) {
      return files.filter(it -> it.toString().endsWith(".java")).toList();
    }
  }

  private static String packageOf(Path file) {
    return ROOT.relativize(file.getParent()).toString().replaceAll("[/\\\\]", ".");
  }

  /** The packages below {@code replica} may use its exported types. The store may not. */
  @Test
  void noPackageRefersToOneAboveIt() throws IOException {
    List<Path> internal = sources().stream().filter(it -> !packageOf(it).equals(EXPORTED)).toList();

    assertThat(internal.stream().map(PackagesTest::packageOf).distinct())
        .containsExactlyInAnyOrderElementsOf(LAYERS);
    for (Path file : internal) {
      String own = packageOf(file);
      assertThat(REFERENCE.matcher(Files.readString(file)).results().map(it -> it.group(1)))
          .as("the packages to which %s refers", file)
          .noneMatch(it -> LAYERS.indexOf(it) > LAYERS.indexOf(own))
          .noneMatch(it -> it.equals(EXPORTED) && !own.startsWith(EXPORTED));
    }
  }

  @Test
  void theExportedPackageHasItsTypesAndLittleElse() throws IOException {
    assertThat(
            sources().stream()
                .filter(it -> packageOf(it).equals(EXPORTED))
                .map(it -> it.getFileName().toString().replace(".java", "")))
        .as("an internal class belongs into one of the packages below; see architecture.md")
        .containsExactlyInAnyOrder(
            "package-info",
            "Delivery",
            "FurtherGroup",
            "Migration",
            "RecordMachine",
            "Replay",
            "ReplayError",
            "ReplayOptions",
            "Replica",
            "TableMachine",
            "TestCluster",
            // These three are not public.
            "Bridge",
            "WitnessHost");
  }
}

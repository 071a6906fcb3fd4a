package io.github.multipaxos.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/**
 * Checks that the modules of the library are published, and no others. A module of the library is
 * one with a {@code module-info.java}.
 */
class PublishedModulesTest {

  private static final Pattern MANAGED =
      Pattern.compile("<artifactId>(.+)</artifactId>\\s*<version>\\$\\{project\\.version}");
  private static final Path BOM = Path.of("../integration/paxos-bom");

  private static List<String> find(Pattern pattern, Path pom) {
    return pattern.matcher(Sources.read(pom)).results().map(it -> it.group(1)).toList();
  }

  private static boolean isLibrary(Path module) {
    return Files.exists(module.resolve("src/main/java/module-info.java"));
  }

  @Test
  void theBomContainsTheModulesOfTheLibrary() {
    List<String> library =
        Sources.modules().stream()
            .filter(PublishedModulesTest::isLibrary)
            .map(it -> it.getFileName().toString())
            .toList();

    assertThat(library).contains("paxos-core");
    assertThat(find(MANAGED, BOM.resolve("pom.xml"))).containsExactlyInAnyOrderElementsOf(library);
  }

  /** No thread of the library may wait for an appender. Applications may do as they like. */
  @Test
  void theLibraryGetsItsLoggersFromAsyncLogger() {
    assertThat(
            Sources.modules().stream()
                .filter(PublishedModulesTest::isLibrary)
                .flatMap(module -> Sources.of(module.resolve(Sources.MAIN)).stream())
                .filter(file -> Sources.read(file).contains("org.slf4j.LoggerFactory"))
                .map(file -> file.getFileName().toString()))
        .containsExactly("AsyncLogger.java");
  }

  @Test
  void otherModulesAreNotPublished() {
    List<Path> others =
        Sources.modules().stream()
            .filter(module -> !isLibrary(module) && !module.equals(BOM))
            .toList();

    assertThat(others)
        .isNotEmpty()
        .allSatisfy(
            module ->
                assertThat(Sources.read(module.resolve("pom.xml")))
                    .contains("<maven.deploy.skip>true</maven.deploy.skip>"));
  }
}

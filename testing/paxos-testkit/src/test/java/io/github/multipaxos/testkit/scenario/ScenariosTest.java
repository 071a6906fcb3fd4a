package io.github.multipaxos.testkit.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.text.parse.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/**
 * Every scenario in {@code src/test/resources/scenarios}. Run with {@code -Dscenarios.rewrite=true}
 * it writes what happens into the files instead; read the change before believing it.
 */
class ScenariosTest {

  private static final Path DIRECTORY = Path.of("src/test/resources/scenarios");

  private final ScenarioFiles files = new ScenarioFiles(DIRECTORY);

  @TestFactory
  Stream<DynamicTest> goesAsTheFileSays() throws IOException {
    return files.list().stream()
        .map(
            file ->
                DynamicTest.dynamicTest(
                    file.toString(), DIRECTORY.resolve(file).toUri(), () -> files.run(file)));
  }

  @Test
  void eachBeginsWithItsStory() throws IOException {
    List<Path> silent = new ArrayList<>();

    for (Path file : files.list()) {
      if (!TextFile.read(DIRECTORY.resolve(file)).startsWith("# ")) {
        silent.add(file);
      }
    }

    assertThat(silent).isEmpty();
  }

  @Test
  void eachMembershipRuleHasAFileThatIsNamedAfterItAndCitesIt() throws IOException {
    List<String> rules =
        Pattern.compile("(?m)^\\*\\*(M\\d+)\\*\\*")
            .matcher(Files.readString(Path.of("../../docs/internals/protocol.md")))
            .results()
            .map(heading -> heading.group(1))
            .toList();
    List<String> shown = new ArrayList<>();

    for (Path file : new ScenarioFiles(DIRECTORY.resolve("membership")).list()) {
      String rule = file.toString().split("-", 2)[0].toUpperCase(Locale.ROOT);
      String text = TextFile.read(DIRECTORY.resolve("membership").resolve(file));
      assertThat(text).as("%s", file).contains("(rule " + rule + ")");
      shown.add(rule);
    }

    assertThat(shown)
        .as("rules with a file in scenarios/membership")
        .isNotEmpty()
        .hasSameElementsAs(rules);
  }

  @Test
  void theDocumentationShowsOneAsItIs() throws IOException {
    String shown = Files.readString(DIRECTORY.resolve("storage/vows-wait-for-the-disk.txt"));

    assertThat(Path.of("../../docs/contribute/scenarios.md"))
        .content()
        .contains("```text\n" + shown + "```");
  }

  @Test
  void thereAreScenariosOfEveryKind() throws IOException {
    List<Path> all = files.list();

    assertThat(all.stream().map(file -> file.getName(0).toString()).distinct())
        .containsExactly(
            "clients",
            "election",
            "healing",
            "learning",
            "lessons",
            "membership",
            "proposal",
            "reads",
            "recovery",
            "snapshot",
            "storage");
  }
}

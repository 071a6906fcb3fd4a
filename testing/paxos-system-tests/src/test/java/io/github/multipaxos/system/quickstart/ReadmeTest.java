package io.github.multipaxos.system.quickstart;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.system.quickstart.QuickStart.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Checks the README without starting its programs, which {@link ThreeTerminalsIT} does. */
class ReadmeTest {

  private static final Path EXAMPLE =
      Path.of(
          "../../paxos-examples/src/main/java/io/github/multipaxos/examples/counter/Counter.java");

  @Test
  void beginsWithTheCounter() throws IOException {
    assertThat(QuickStart.block("java")).isEqualTo(Program.COUNTER.source());
  }

  @ParameterizedTest
  @EnumSource(Program.class)
  void hasAtMostTwentySevenLinesBesideItsImports(Program program) throws IOException {
    String source = program.source();

    assertThat(source.substring(source.indexOf("class ")).lines()).hasSizeLessThanOrEqualTo(27);
  }

  /** GitHub clips longer lines on a screen of 1,366 pixels. */
  @ParameterizedTest
  @EnumSource(Program.class)
  void hasNoLineOfMoreThanNinetyColumns(Program program) throws IOException {
    assertThat(program.source().lines()).allMatch(it -> it.length() <= 90);
  }

  @ParameterizedTest
  @EnumSource(Program.class)
  void compilesAsItIs(Program program, @TempDir Path directory) throws IOException {
    try (QuickStart source = new QuickStart(program, directory)) {
      source.compile();
    }

    assertThat(directory.resolve(program.className() + ".class")).exists();
  }

  @ParameterizedTest
  @EnumSource(Program.class)
  void quotesTheLineThatThreeNodesLeadTo(Program program) throws IOException {
    assertThat(read("README.md")).contains("`" + program.line(15) + "`");
  }

  @Test
  void listsEveryModuleOnce() throws IOException {
    String poms =
        read("pom.xml")
            + read("services/pom.xml")
            + read("integration/pom.xml")
            + read("testing/pom.xml");
    List<String> modules =
        find("<module>paxos-([\\w-]+)</module>", poms).stream().distinct().toList();

    assertThat(modules).contains("core");
    assertThat(find("(?:\\| |<br>)`([\\w-]+)`: ", read("README.md")))
        .containsExactlyInAnyOrderElementsOf(modules);
  }

  /** Maven only warns of a profile that does not exist, and then runs the default goal. */
  @Test
  void namesOnlyProfilesThatTheBuildHas() throws IOException {
    String pages = read("README.md") + read("docs/benchmarks.md");
    List<String> profiles =
        Pattern.compile("mvn -P([\\w,-]+)")
            .matcher(pages)
            .results()
            .flatMap(it -> Stream.of(it.group(1).split(",", -1)))
            .toList();

    assertThat(profiles).contains("demo", "peers");
    String poms = read("pom.xml") + read("testing/paxos-benchmarks/pom.xml");
    assertThat(profiles).allMatch(it -> poms.contains("<id>" + it + "</id>"));
  }

  @Test
  void hasADependencyThatTheTutorialBuildsWith() throws IOException {
    assertThat(QuickStart.block("docs/use/tutorial.md", "xml"))
        .containsIgnoringWhitespaces(QuickStart.block("xml"));
  }

  /** The page on the plain interface continues the README's counter with parts of the example. */
  @Test
  void theCounterHasOnlyLinesOfTheExample() throws IOException {
    String source = Program.COUNTER.source();
    String machine = source.substring(source.indexOf("class "), source.indexOf("public static"));

    assertThat(Files.readString(EXAMPLE))
        .contains(machine.lines().map(it -> it.replaceFirst("//.*", "").strip()).toList());
  }

  private static List<String> find(String pattern, String text) {
    return Pattern.compile(pattern).matcher(text).results().map(it -> it.group(1)).toList();
  }

  private static String read(String file) throws IOException {
    return Files.readString(QuickStart.root().resolve(file));
  }
}

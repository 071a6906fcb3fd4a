package io.github.multipaxos.system.quickstart;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks the class in the README without starting it, which {@link ThreeTerminalsIT} does. */
class ReadmeTest {

  private static final String PLAIN = "docs/use/plain.md";
  private static final Path EXAMPLE =
      Path.of("../paxos-examples/src/main/java/io/github/multipaxos/examples/counter/Counter.java");

  @Test
  void hasAtMostTwentyLinesBesideItsImports() throws IOException {
    String source = QuickStart.block("java");

    assertThat(source.substring(source.indexOf("class ")).lines()).hasSizeLessThanOrEqualTo(20);
  }

  /** GitHub clips longer lines on a screen of 1,366 pixels. */
  @Test
  void hasNoLineOfMoreThanNinetyColumns() throws IOException {
    assertThat(QuickStart.block("java").lines()).allMatch(it -> it.length() <= 90);
  }

  @Test
  void compilesAsItIs(@TempDir Path directory) throws IOException {
    try (QuickStart source = new QuickStart(directory)) {
      source.compile();
    }

    assertThat(directory.resolve("Bank.class")).exists();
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
    String poms = read("pom.xml") + read("paxos-benchmarks/pom.xml");
    assertThat(profiles).allMatch(it -> poms.contains("<id>" + it + "</id>"));
  }

  @Test
  void hasADependencyThatTheTutorialBuildsWith() throws IOException {
    assertThat(QuickStart.block("docs/use/tutorial.md", "xml"))
        .containsIgnoringWhitespaces(QuickStart.block("xml"));
  }

  @Test
  void thePlainInterfaceCompilesAsItIs(@TempDir Path directory) throws IOException {
    Files.writeString(directory.resolve("Counter.java"), QuickStart.block(PLAIN, "java"));
    QuickStart.compile(directory, "Counter.java");

    assertThat(directory.resolve("Counter.class")).exists();
  }

  @Test
  void thePlainInterfaceHasTheStateMachineOfTheExampleWordForWord() throws IOException {
    String example = Files.readString(EXAMPLE);

    assertThat(QuickStart.block(PLAIN, "java"))
        .contains(example.substring(example.indexOf("/**"), example.lastIndexOf('}')));
  }

  private static String read(String file) throws IOException {
    return Files.readString(QuickStart.root().resolve(file));
  }
}

package io.github.multipaxos.architecture;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks that the rules of the protocol and the code that cites them stay consistent: each cited
 * rule exists, each rule is cited, and each package says where its rules are.
 */
class RulesTest {

  private static final Path[] DOCUMENTS =
      Stream.of("protocol.md", "identity.md", "tables.md", "bounds.md", "releases.md", "hosts.md")
          .map(Path.of("..", "docs", "internals")::resolve)
          .toArray(Path[]::new);

  /** A rule is headed by its number in bold, at the beginning of a line. */
  private static final Pattern HEADING = Pattern.compile("(?m)^\\*\\*([A-Z]+\\d+)\\*\\*");

  /** As in "rule A1", "Rules P3, P4 and P8". Of a range, only the two ends count as cited. */
  private static final Pattern CITATION =
      Pattern.compile("\\b[Rr]ules? ([A-Z]+\\d+(?:(?:, | and |, and | or | to )[A-Z]+\\d+)*)");

  private static final Pattern NUMBER = Pattern.compile("[A-Z]+\\d+");

  /** A citation may be broken over two lines of a comment. */
  private static final Pattern LINE_BREAK = Pattern.compile("\\s*\\R\\s*(?:\\*|//)?\\s*");

  private static SortedSet<String> rules(Path... documents) {
    SortedSet<String> rules = new TreeSet<>();
    for (Path document : documents) {
      if (!Files.exists(document)) {
        throw new AssertionError(
            document.toAbsolutePath().normalize()
                + " is missing: the rules that the code cites are numbered there");
      }
      Matcher matcher = HEADING.matcher(Sources.read(document));
      while (matcher.find()) {
        if (!rules.add(matcher.group(1))) {
          throw new AssertionError("rule " + matcher.group(1) + " is defined twice in " + document);
        }
      }
    }
    return rules;
  }

  private static SortedSet<String> citations(String text) {
    SortedSet<String> cited = new TreeSet<>();
    Matcher citation = CITATION.matcher(LINE_BREAK.matcher(text).replaceAll(" "));
    while (citation.find()) {
      Matcher number = NUMBER.matcher(citation.group(1));
      while (number.find()) {
        cited.add(number.group());
      }
    }
    return cited;
  }

  private static SortedSet<String> citations(List<Path> files) {
    SortedSet<String> cited = new TreeSet<>();
    files.forEach(file -> cited.addAll(citations(Sources.read(file))));
    return cited;
  }

  @Test
  void existForEveryCitation() {
    SortedSet<String> rules = rules(DOCUMENTS);

    for (Path file : Sources.ofAllModules(Sources.MAIN)) {
      assertThat(rules).as("cited in %s", file).containsAll(citations(Sources.read(file)));
    }
  }

  @Test
  void areAllCited() {
    SortedSet<String> cited = citations(Sources.ofAllModules(Sources.MAIN));
    cited.addAll(citations(Sources.ofAllModules(Sources.TEST)));

    assertThat(rules(DOCUMENTS)).isNotEmpty().filteredOn(it -> !cited.contains(it)).isEmpty();
  }

  @Test
  void areLinkedFromEachPackageThatCitesThem() {
    Map<String, Path> pages = new HashMap<>();
    for (Path document : DOCUMENTS) {
      rules(document).forEach(rule -> pages.put(rule, document));
    }
    SortedSet<String> missing = new TreeSet<>();

    for (Path file : Sources.ofAllModules(Sources.MAIN)) {
      Path info = file.resolveSibling("package-info.java");
      for (String rule : citations(Sources.read(file))) {
        Path page = pages.get(rule); // existForEveryCitation reports a rule without a page
        if (page != null && !Sources.read(info).contains("docs/internals/" + page.getFileName())) {
          missing.add(info + " must name docs/internals/" + page.getFileName());
        }
      }
    }

    assertThat(missing).isEmpty();
  }

  @Test
  void areFoundAtTheirHeadingsOnly(@TempDir Path folder) throws Exception {
    Path document =
        Files.writeString(
            folder.resolve("protocol.md"),
            "**A1** One.\nas **A2**\n\n**P10** Ten.\n\n**TB2** Two.\n");

    assertThat(rules(document)).containsExactly("A1", "P10", "TB2");
  }

  @Test
  void areReportedIfMissingOrDuplicated(@TempDir Path folder) throws Exception {
    Path missing = folder.resolve("protocol.md");
    assertThatThrownBy(() -> rules(missing))
        .isInstanceOf(AssertionError.class)
        .hasMessageContaining("protocol.md is missing");

    Path doubled = Files.writeString(folder.resolve("doubled.md"), "**A1** One.\n\n**A1** One.\n");
    assertThatThrownBy(() -> rules(doubled)).hasMessageContaining("A1 is defined twice");
  }

  @Test
  void areFoundWhereverTheyAreCited() {
    assertThat(citations("/** Rule" + " A1. Promises. */")).containsExactly("A1");
    assertThat(citations("// see rule" + " P5, as above")).containsExactly("P5");
    assertThat(citations("Rules" + " P3, P4 and P8. Proposes")).containsExactly("P3", "P4", "P8");
    assertThat(citations("(rule\n   * L4). From here")).containsExactly("L4");
    assertThat(citations("rules" + " C1 and\n   // C3")).containsExactly("C1", "C3");
    assertThat(citations("rules" + " BD1 and L10")).containsExactly("BD1", "L10");
    assertThat(citations("rules" + " TB1 to TB3")).containsExactly("TB1", "TB3");
    assertThat(citations("the ruler A1 and P1")).isEmpty();
  }
}

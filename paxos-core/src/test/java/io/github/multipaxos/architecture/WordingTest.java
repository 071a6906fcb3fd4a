package io.github.multipaxos.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks that the main sources of all modules, the documentation and the headers of mutants use the
 * terms of the field, and that one name means one thing. The glossary has the terms to use instead.
 */
class WordingTest {

  private static final Pattern COMMENT = Pattern.compile("/\\*.*?\\*/|//[^\n]*", Pattern.DOTALL);

  private static final Pattern AVOIDED =
      Pattern.compile(
          "\\b(whoever|lets? go of|hears? of|canvass\\w*|hand(s|ed|ing)? over|vouch\\w*|disown\\w*"
              + "|he|him|his|somebody|nobody|for good|anew|patience)\\b",
          Pattern.CASE_INSENSITIVE);

  private static final Pattern LITERAL_OR_COMMENT =
      Pattern.compile(
          "\"\"\".*?\"\"\"|'(?:\\\\.|[^'])'|\"(?:\\\\.|[^\"\\\\])*+\"|" + COMMENT.pattern(),
          Pattern.DOTALL);

  private static final Pattern TYPE =
      Pattern.compile("\\b(?:class|record|enum|interface) ([A-Z]\\w*)");

  /** Everyday words that stood for technical terms, as in {@code look} or {@code isHeard}. */
  private static final Pattern AVOIDED_NAME =
      Pattern.compile(
          "\\b(look|met|shown|judge|turn|wakes)\\b|\\b(ask|asked|tell|told|heard)(?![a-z])"
              + "|(Asked|Told|Heard|Anew)(?![a-z])|QUESTION|PATIENCE");

  /** Names of nested types that mean the same in each class that has one. */
  private static final Set<String> SHARED_NAMES =
      Set.of("Append", "Builder", "Delete", "Kind", "Link", "Number", "Rejected");

  private static List<Path> exceptTests() {
    List<Path> sources = new ArrayList<>(Sources.ofAllModules());
    sources.removeAll(Sources.ofAllModules(Sources.TEST));
    sources.removeAll(Sources.ofAllModules(Sources.IT));
    return sources;
  }

  private static String codeOf(Path source) {
    return LITERAL_OR_COMMENT.matcher(Sources.read(source)).replaceAll(" ");
  }

  private static List<String> avoidedIn(String source) {
    return LITERAL_OR_COMMENT
        .matcher(source)
        .results()
        .map(MatchResult::group)
        .map(comment -> comment.replaceAll("\\s*\n\\s*\\*? ?", " "))
        .flatMap(comment -> AVOIDED.matcher(comment).results().map(MatchResult::group))
        .filter(word -> !word.equals("NOBODY")) // the name of a constant
        .toList();
  }

  /** Returns the avoided terms outside code spans, also those that a line break divides. */
  private static List<String> avoidedInProse(String text) {
    String prose = text.replaceAll("`[^`\n]*`", "``").replaceAll("\\s+", " ");
    return AVOIDED.matcher(prose).results().map(MatchResult::group).toList();
  }

  /** Returns the files with one of the suffixes in the folder and its subfolders. */
  private static List<Path> filesIn(Path folder, String... suffixes) throws IOException {
    try (Stream<Path> files = Files.walk(folder)) {
      return files.filter(file -> Stream.of(suffixes).anyMatch(file.toString()::endsWith)).toList();
    }
  }

  /** Returns the description that precedes the differences in a patch. */
  private static String headerOf(Path patch) {
    return Sources.read(patch).split("(?m)^(diff --git|---) ", 2)[0];
  }

  @Test
  void commentsAndMessagesUseTheTermsOfTheField() {
    List<Path> sources = Sources.ofAllModules(Sources.MAIN);

    assertThat(sources).hasSizeGreaterThan(400);
    for (Path source : sources) {
      assertThat(avoidedIn(Sources.read(source))).as(source.toString()).isEmpty();
    }
  }

  @Test
  void theDocumentationUsesTheTermsOfTheField() throws IOException {
    List<Path> pages = new ArrayList<>(filesIn(Path.of("..", "docs"), ".md", ".tla"));
    pages.add(Path.of("..", "README.md"));

    assertThat(pages)
        .hasSizeGreaterThan(60)
        .contains(Path.of("..", "docs", "spec", "MultiPaxos.tla"))
        .allSatisfy(page -> assertThat(avoidedInProse(Sources.read(page))).isEmpty());
  }

  @Test
  void theHeadersOfMutantsUseTheTermsOfTheField() throws IOException {
    assertThat(filesIn(Path.of("..", "paxos-testkit", "src", "test", "mutants"), ".patch"))
        .hasSizeGreaterThan(50)
        .allSatisfy(patch -> assertThat(avoidedInProse(headerOf(patch))).isEmpty());
  }

  @Test
  void eachClassHasANameOfItsOwn() {
    Map<String, List<Path>> byName = new TreeMap<>();
    for (Path source : exceptTests()) {
      TYPE.matcher(codeOf(source))
          .results()
          .map(type -> type.group(1))
          .filter(name -> !SHARED_NAMES.contains(name) || source.endsWith(name + ".java"))
          .forEach(name -> byName.computeIfAbsent(name, it -> new ArrayList<>()).add(source));
    }

    assertThat(byName).containsKeys("Message", "Accept");
    byName.values().removeIf(sources -> sources.size() == 1);
    assertThat(byName).isEmpty();
  }

  @Test
  void identifiersUseTheTermsOfTheField() {
    List<Path> sources = Sources.ofAllModules(Sources.MAIN);

    assertThat(sources).hasSizeGreaterThan(300);
    for (Path source : sources) {
      assertThat(AVOIDED_NAME.matcher(codeOf(source)).results().map(MatchResult::group))
          .as(source.toString())
          .isEmpty();
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "/** Whoever leads. */",
        "// it hands over",
        "log(\"lost for good\")",
        "/* lets go\n * of it */"
      })
  void findsAnAvoidedTerm(String source) {
    assertThat(avoidedIn(source)).hasSize(1);
  }

  @Test
  void findsAnAvoidedTermAcrossALineBreak() {
    assertThat(avoidedInProse("lost for\n  good")).containsExactly("for good");
  }

  @Test
  void ignoresCode() {
    assertThat(avoidedInProse("the user `nobody`")).isEmpty();
    assertThat(avoidedIn("NodeId nobody = NodeId.NOBODY; // the usual term")).isEmpty();
  }
}

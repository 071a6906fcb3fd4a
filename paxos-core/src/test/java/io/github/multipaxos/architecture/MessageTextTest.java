package io.github.multipaxos.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks that no main code decides on the words of a message, so that anybody may reword one. The
 * check reads the sources, and goes by the usual names of messages and by phrases in comparisons.
 */
class MessageTextTest {

  /** The files that read such a text, and how often. A comment in each says why. */
  private static final Map<String, Long> ALLOWED =
      Map.ofEntries(
          // Foreign texts, for which the JDK, the operating system or a database has no type.
          Map.entry("BackgroundErrors.java", 1L),
          Map.entry("CloseReason.java", 1L),
          Map.entry("PathErrors.java", 1L),
          Map.entry("PostgresProcess.java", 1L),
          Map.entry("Shortages.java", 2L),
          Map.entry("Stalls.java", 2L),
          Map.entry("TlsAlert.java", 1L),
          Map.entry("TlsFailure.java", 1L),
          // Words of released servers, which are part of the wire format.
          Map.entry("ApplyFailure.java", 1L),
          Map.entry("Messages.java", 1L),
          Map.entry("ProgressText.java", 2L),
          // Format 1 of a saved release marks a failed command only by these words.
          Map.entry("ResultTexts.java", 1L),
          // A benchmark times a line of the log, and its test fails if that line changes.
          Map.entry("MemberProcess.java", 1L),
          // Puts the name of a flag before a message that begins with the name of its setting.
          Map.entry("ServerProcess.java", 1L));

  private static final String TEXT =
      "(?:\\b(?:get(?:Localized)?Message|getReason|message|reason|detail|failure)\\(\\)"
          + "|\\b(?:message|reason|why|problem|warning|detail|cause)\\b|\\btextOf\\(\\w+\\)"
          + "|\\b(?:e|cause|error|failure|thrown)\\.toString\\(\\))";
  private static final String CONVERSIONS =
      "\\)?(?:\\s*\\.(?:toLowerCase|strip|orElse|orElseThrow|get)\\([^()]*\\))*\\s*";
  private static final String SEARCH = "(?:contains|startsWith|endsWith|matches|indexOf)";
  private static final String EQUALS = "equals(?:IgnoreCase)?";

  /** Two words, of which the second is in lower case; unlike the labels of PEM, for example. */
  private static final String PHRASE = "\"[^\"\\n]*[A-Za-z] [a-z][^\"\\n]*\"";

  /** Spares most statements the slow pattern below. */
  private static final Pattern CALL =
      Pattern.compile("\\.(?:" + SEARCH + "|equals|matcher|getMessage)");

  private static final Pattern DECISION =
      Pattern.compile(
          String.join(
              "|",
              TEXT + CONVERSIONS + "\\." + SEARCH + "\\((?!\\))",
              TEXT + CONVERSIONS + "\\." + EQUALS + "\\(\\s*(?:\"|[A-Z_]+\\))",
              "(?:\"|\\b[A-Z_]+)\\.(?:" + EQUALS + "|matcher)\\([\\w.(]*\\.getMessage\\(\\)",
              "switch \\([\\w.(]*\\.getMessage\\(\\)",
              "\\.(?:" + SEARCH + "|" + EQUALS + ")\\(\\s*" + PHRASE));

  private static long decisionsIn(String source) {
    return Stream.of(source.split(";\n", -1))
        .filter(statement -> CALL.matcher(statement).find())
        .flatMap(statement -> DECISION.matcher(statement).results())
        .count();
  }

  /** Counts the constants that are phrases, and for which the source searches. */
  private static long constantsIn(String source) {
    return Pattern.compile("String ([A-Z_]+) =\\s*" + PHRASE + ";")
        .matcher(source)
        .results()
        .filter(
            constant ->
                Stream.of("contains", "startsWith", "endsWith")
                    .anyMatch(it -> source.contains("." + it + "(" + constant.group(1) + ")")))
        .count();
  }

  @Test
  void onlyTheListedFilesDecideOnAText() {
    Map<String, Long> found = new TreeMap<>();
    for (Path file : Sources.ofAllModules(Sources.MAIN)) {
      String source = Sources.read(file);
      long count = decisionsIn(source) + constantsIn(source);
      if (count > 0) {
        found.merge(String.valueOf(file.getFileName()), count, Long::sum);
      }
    }

    assertThat(found)
        .as("carry the fact in a type, a field or a code, and not in the words of a message")
        .containsExactlyInAnyOrderEntriesOf(ALLOWED);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "String.valueOf(e.getMessage()).contains(word)",
        "e.getMessage()\n    .toLowerCase(Locale.ROOT)\n    .startsWith(key)",
        "down.reason().equals(\"paused\")",
        "why.contains(\"Converter\")",
        "FULL.equals(failure.getMessage())",
        "FORM.matcher(e.getMessage())",
        "switch (e.getMessage()) {",
        "e.toString().endsWith(\"reset\")",
        "it -> it.startsWith(\"waits to \")",
        "String WAIT = \"waits to found\"; it.startsWith(WAIT)"
      })
  void findsADecision(String source) {
    assertThat(decisionsIn(source) + constantsIn(source)).isOne();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "LOG.warn(\"it has failed: \" + e.getMessage())",
        "switch (rejected.reason()) {",
        "reason.equals(lastReason)",
        "FORM.matcher(reason).matches()",
        "name.startsWith(\"segment-\")"
      })
  void letsOtherCodePass(String source) {
    assertThat(decisionsIn(source) + constantsIn(source)).isZero();
  }
}

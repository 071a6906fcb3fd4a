package io.github.multipaxos.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Keeps out of the tests of all modules what lets them fail by chance, or hides that they do. */
class RacesTest {

  /**
   * An election timeout under a second: in a call, in a constant for that call, or as a setting.
   */
  private static final Pattern SHORT_TIMEOUT =
      Pattern.compile(
          "electionTimeout\\(\\s*[\\w.]*[mM]illis\\(\\d{1,3}\\)"
              + "|Duration (\\w+) =\\s+Duration.ofMillis\\(\\d{1,3}\\)(?s:.*)electionTimeout\\(\\s*\\1\\b"
              + "|(?i:election[-_.]timeout)[\"=:,\\s]+\\d{1,3} ?ms");

  /** Never add a file, and delete one that no longer needs its line. */
  private static final List<String> MAY_HAVE_SHORT_TIMEOUTS =
      List.of(
          "multipaxos/PaxosConfigTest.java", // starts no node
          "host/HostOptionsTest.java", // starts no node
          "node/Cluster.java"); // a fixture whose nodes never run on real time

  private static List<String> testsWith(Pattern pattern) {
    return Stream.of(Sources.TEST, Sources.IT)
        .flatMap(part -> Sources.ofAllModules(part).stream())
        .filter(file -> !file.endsWith("RacesTest.java"))
        .filter(file -> pattern.matcher(Sources.read(file)).find())
        .map(file -> file.getParent().getFileName() + "/" + file.getFileName())
        .toList();
  }

  @Test
  void noElectionTimeoutIsShort() {
    assertThat(testsWith(SHORT_TIMEOUT))
        .as("a pause of the machine causes an election; use the default, or that of a fixture")
        .containsExactlyInAnyOrderElementsOf(MAY_HAVE_SHORT_TIMEOUTS);
  }

  @Test
  void noWaitIgnoresEveryException() {
    assertThat(testsWith(Pattern.compile("ignoreExceptions(ByDefault)?\\(\\)")))
        .as("that hides wrong answers too; ignore only what the manual calls retryable")
        .isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "it.electionTimeout(Duration.ofMillis(%d))",
        "Duration QUICK = Duration.ofMillis(%d);\n it.electionTimeout(QUICK)",
        "\"paxos.election-timeout=%dms\"",
        "\"election-timeout\", \"%dms\""
      })
  void findsAShortTimeout(String source) {
    assertThat(source.formatted(999)).containsPattern(SHORT_TIMEOUT);
    assertThat(source.formatted(1000)).doesNotContainPattern(SHORT_TIMEOUT);
  }
}

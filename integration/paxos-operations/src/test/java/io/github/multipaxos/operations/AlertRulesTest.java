package io.github.multipaxos.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The alert rules fire when they should, and only then. */
class AlertRulesTest {

  private static final Path RULES = Path.of("../../deploy/alerts.yml");
  private static final Path TESTS = RULES.resolveSibling("alerts-test.yml");
  private static final Pattern ALERT = Pattern.compile("- alert: (\\w+)");

  @Test
  void haveACaseThatFiresAndOneThatDoesNot() throws IOException {
    String tests = Files.readString(TESTS);

    assertThat(ALERT.matcher(Files.readString(RULES)).results().map(it -> it.group(1)))
        .isNotEmpty()
        .allMatch(alert -> tests.contains("- alertname: " + alert + "\n"), "fires in a test")
        .allMatch(alert -> tests.contains("- {alertname: " + alert + ","), "is silent in a test");
  }

  @Test
  @Tag("full")
  void passTheirTestsInPromtool(@TempDir Path scratch) throws Exception {
    assumeTrue(
        Stream.of(System.getenv("PATH").split(File.pathSeparator))
            .anyMatch(directory -> Files.isExecutable(Path.of(directory, "promtool"))),
        "the alert rules are not tested: there is no promtool in the PATH");
    Path output = scratch.resolve("output");
    ProcessBuilder command = new ProcessBuilder("promtool", "test", "rules", TESTS.toString());
    command.environment().put("TMPDIR", scratch.toString());

    Process promtool = command.redirectErrorStream(true).redirectOutput(output.toFile()).start();
    try {
      assertThat(promtool.waitFor(5, TimeUnit.MINUTES)).as("promtool has ended").isTrue();
      assertThat(promtool.exitValue()).as("%s", Files.readString(output)).isZero();
    } finally {
      promtool.destroyForcibly();
    }
  }
}

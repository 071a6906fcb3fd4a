package io.github.multipaxos.benchmarks.zones;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.benchmarks.Benchmarks;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ZonesCommandTest {

  @ParameterizedTest
  @CsvSource({"--round-trips, 0", "--round-trips, 301", "--seconds, 0", "--failovers, -1"})
  void refusesAValueOutOfRange(String option, String value) {
    StringWriter err = new StringWriter();

    int code =
        Benchmarks.commandLine().setErr(new PrintWriter(err)).execute("zones", option, value);

    assertThat(code).isEqualTo(2);
    assertThat(err.toString()).contains(option + " must be", "was " + value);
  }

  @Test
  void acceptsTheCommandOfItsPage() throws IOException {
    String page = Files.readString(Path.of("../../docs/benchmarks.md"));
    String[] words = page.replaceFirst("(?s).*\nbench (zones [^\n]+)\n.*", "$1").split(" ", -1);

    var parsed = Benchmarks.commandLine().parseArgs(words);

    assertThat(parsed.subcommand().hasMatchedOption("--round-trips")).isTrue();
  }

  @Test
  @Tag("full")
  void findsTheRoundTripsThatEachCallNeeds() {
    StringWriter out = new StringWriter();

    int code =
        Benchmarks.commandLine()
            .setOut(new PrintWriter(out))
            .execute("zones", "--round-trips=30", "--seconds=1", "--failovers=1");

    assertThat(code).isZero();
    assertThat(out.toString())
        .contains(
            "| three places | leader | 31 |",
            "| two near, one far | leader | 3 | 2 | 0 | 0 |",
            "| two near, far witness | leader, follower down | 31 |",
            "| two near, one far | far follower | 33 | 32 | 30 | 0 |",
            "| three near, far learner | leader | 3 | 2 | 0 | 0 |")
        .containsPattern("\\| none \\| [12]\\d\\d \\|")
        .containsPattern("\\| 1,000 ms \\| 1,\\d{3} \\| [12],\\d{3} \\|");
  }
}

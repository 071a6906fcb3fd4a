package io.github.multipaxos.benchmarks.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.benchmarks.Benchmarks;
import io.github.multipaxos.testkit.process.Jvm;
import io.github.multipaxos.testkit.process.Line;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StateCommandTest {

  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();

  private int run(String... args) {
    return Benchmarks.commandLine()
        .setOut(new PrintWriter(out))
        .setErr(new PrintWriter(err))
        .execute(args);
  }

  private static Line figures(int copies, long cpuMillis, long pausedMillis) {
    return Line.of("figures")
        .with("copies", copies)
        .with("cpu", cpuMillis * 1_000_000)
        .with("paused", pausedMillis * 1_000_000);
  }

  @Test
  void reportsTheDifferenceAsAShareAndForEachMillionEntries() throws IOException {
    var lines = StateCommand.report(500_000, 100, figures(4, 5000, 80), figures(0, 3000, 0));

    assertThat(String.join("\n", lines).replaceAll(" +", " "))
        .contains("| cost, % of one core | 2.00 |")
        .contains("| CPU s of a comparison, per million entries | 1.00 |")
        .contains("| pause of a copy, ms per million entries | 40.00 |");
  }

  @Test
  void reportsNoCostOfARunWithoutAComparison() {
    assertThatThrownBy(() -> StateCommand.report(500_000, 4, figures(0, 1, 1), figures(0, 1, 1)))
        .hasMessageContaining("use more --seconds");
  }

  @Test
  void refusesASmallState() {
    assertThat(run("state", "--entries=10")).isEqualTo(2);
    assertThat(err.toString()).contains("--entries must be 20000 to");
  }

  @Tag("full")
  @Test
  void seesCopiesOnlyWhereStatesAreCompared(@TempDir Path directory) {
    String jvm = "--jvm=" + String.join(" ", Jvm.smallOptions(256));

    int code =
        run(
            "state",
            "--entries=20000",
            "--warmup=1",
            "--seconds=8",
            jvm,
            "--directory=" + directory);

    assertThat(code).as(err.toString()).isZero();
    assertThat(out.toString()).containsPattern("copies of the state +\\| +[1-9][0-9]? \\| +0 \\|");
    assertThat(directory).isEmptyDirectory();
  }
}

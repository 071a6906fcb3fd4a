package io.github.multipaxos.benchmarks.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.benchmarks.Benchmarks;
import io.github.multipaxos.testkit.process.Jvm;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FailoverCommandTest {

  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();

  @TempDir private Path directory;

  private int run(String words) {
    List<String> args = new ArrayList<>(List.of(words.split(" ")));
    args.add("--jvm=" + String.join(" ", Jvm.smallOptions(256)));
    args.add("--directory=" + directory);
    return Benchmarks.commandLine()
        .setOut(new PrintWriter(out))
        .setErr(new PrintWriter(err))
        .execute(args.toArray(String[]::new));
  }

  @ParameterizedTest
  @CsvSource({
    "failover --repeat=0, --repeat must be",
    "failover --systems=raft, unknown system 'raft'",
    "failover --systems=limit, elects no leader"
  })
  void refusesABadOption(String words, String message) {
    assertThat(run(words)).isEqualTo(2);
    assertThat(err.toString()).contains(message);
  }

  @Test
  void comparesTheMediansOfKillsAndFreezes() {
    var samples =
        new FailoverCommand.Samples(
            "paxos", List.of(900.0, 100.0, 200.0), List.of(1000.0), List.of());

    assertThat(samples.cells())
        .containsExactly("paxos", "3", "200 (100..900)", "1,000 (1,000..1,000)", "0.20", "");
  }

  @Tag("full")
  @EnabledOnOs({OS.LINUX, OS.MAC})
  @Test
  void fillsARowAndLeavesNoFiles() {
    int code = run("failover --systems=paxos --repeat=1 --warmup=0");

    assertThat(code).as(err.toString()).isZero();
    assertThat(out.toString()).containsPattern("paxos +\\| +1 (\\| +[0-9][^|]+){4}\\|");
    assertThat(directory).isEmptyDirectory();
  }
}

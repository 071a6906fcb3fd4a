package io.github.multipaxos.benchmarks.lag;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.benchmarks.Benchmarks;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LagCommandTest {

  @ParameterizedTest
  @CsvSource({"--commands, 0", "--warmup, NaN"})
  void refusesAValueOutOfRange(String option, String value) {
    StringWriter err = new StringWriter();

    int code = Benchmarks.commandLine().setErr(new PrintWriter(err)).execute("lag", option, value);

    assertThat(code).isEqualTo(2);
    assertThat(err.toString()).contains(option + " must be", "was " + value);
  }

  @Test
  void reportsPercentilesOfLagsThatMayBeNegative() {
    List<Long> lags = LongStream.range(0, 200).map(i -> (90 - i) * 1000).boxed().toList();

    assertThat(LagCommand.row(100, lags)).isEqualTo("| 100 | -10 | 88 | 90 |");
  }

  @Tag("full")
  @Test
  void measuresARealClusterAndLeavesNoFiles(@TempDir Path directory) {
    StringWriter out = new StringWriter();

    int code =
        Benchmarks.commandLine()
            .setOut(new PrintWriter(out))
            .execute("lag", "--commands=3", "--warmup=0.1", "--directory=" + directory);

    assertThat(code).isZero();
    assertThat(out.toString()).containsPattern("\\| 3( \\| -?[0-9,]+){3} \\|");
    assertThat(directory).isEmptyDirectory();
  }
}

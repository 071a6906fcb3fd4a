package io.github.multipaxos.benchmarks.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.benchmarks.Benchmarks;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TransferCommandTest {

  @ParameterizedTest
  @CsvSource({"--megabits, 0", "--round-trips, 1001", "--seconds, NaN"})
  void refusesAValueOutOfRange(String option, String value) {
    StringWriter err = new StringWriter();

    int code =
        Benchmarks.commandLine().setErr(new PrintWriter(err)).execute("transfer", option, value);

    assertThat(code).isEqualTo(2);
    assertThat(err.toString()).contains(option + " must be", "was " + value);
  }

  @Tag("full")
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theDataCrossesTheLineNoFasterThanItCarries(boolean isSnapshot, @TempDir Path directory)
      throws Exception {
    Transfer.Result result =
        new Transfer(isSnapshot, 4 << 20, Duration.ofMillis(10), 2 << 20).run(directory);

    assertThat(result.carriedBytes()).isGreaterThan(2 << 20);
    assertThat(result.nanos()).isGreaterThan(Duration.ofMillis(500).toNanos());
    assertThat(directory).isEmptyDirectory();
  }
}

package io.github.multipaxos.benchmarks.commit;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.benchmarks.Benchmarks;
import io.github.multipaxos.benchmarks.bank.Bank;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CommitCommandTest {

  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();

  @TempDir private Path directory;

  private int run(String words) {
    List<String> args = new ArrayList<>(List.of(words.split(" ")));
    args.addAll(List.of("--jvm=" + String.join(" ", Bank.SMALL_JVMS), "--directory=" + directory));
    return Benchmarks.commandLine()
        .setOut(new PrintWriter(out))
        .setErr(new PrintWriter(err))
        .execute(args.toArray(String[]::new));
  }

  @ParameterizedTest
  @CsvSource({
    "commit --seconds=NaN, --seconds must be",
    "commit --kills=-1, --kills must be 0 to 20",
    "commit --database=jdbc:postgresql:a, give --database twice"
  })
  void refusesABadOption(String words, String message) {
    assertThat(run(words)).isEqualTo(2);
    assertThat(err.toString()).contains(message);
  }

  @Tag("full")
  @Timeout(value = 10, unit = TimeUnit.MINUTES) // it starts ten JVMs
  @Test
  void measuresEveryCoordinatorAndLeavesNoFiles() {
    int code = run("commit --warmup=0 --seconds=0.05 --repeat=1 --kills=1 --ttl=2");

    assertThat(code).as(err.toString()).isZero();
    assertThat(out.toString().lines())
        .filteredOn(line -> line.matches("\\| [a-z ,]+\\|( +[0-9,.]+ \\([0-9,.]+\\) \\|){4}"))
        .hasSize(5);
    assertThat(out.toString()).containsPattern("All rows are free [0-9.]+ ");
    assertThat(directory).isEmptyDirectory();
  }
}

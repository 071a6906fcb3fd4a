package io.github.multipaxos.benchmarks.overload;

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
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OverloadCommandTest {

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
    "overload --seconds=0, --seconds must be 1 to 600",
    "overload --loads=0, --loads must be",
    "overload --rows=flood, client-queries"
  })
  void refusesABadOption(String words, String message) {
    assertThat(run(words)).isEqualTo(2);
    assertThat(err.toString()).contains(message);
  }

  @Tag("full")
  @Test
  void fillsARowAndLeavesNoFiles() {
    int code = run("overload --rows=client --loads=2 --seconds=1 --warmup=0");

    assertThat(code).as(err.toString()).isZero();
    assertThat(out.toString()).containsPattern("client \\| +2 \\| +[0-9.]+ \\| +[1-9].* (yes|no) ");
    assertThat(directory).isEmptyDirectory();
  }
}

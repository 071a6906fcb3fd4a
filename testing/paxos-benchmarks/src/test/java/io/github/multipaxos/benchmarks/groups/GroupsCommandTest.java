package io.github.multipaxos.benchmarks.groups;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.benchmarks.Benchmarks;
import io.github.multipaxos.testkit.process.Jvm;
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

class GroupsCommandTest {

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
    "groups --seconds=NaN, --seconds must be",
    "groups --groups=-1, --groups must be 0 to 1000",
    "groups --groups=0 --fault-groups=0, are both 0",
    "groups --systems=raft, unknown system 'raft'"
  })
  void refusesABadOption(String words, String message) {
    assertThat(run(words)).isEqualTo(2);
    assertThat(err.toString()).contains(message);
  }

  @Tag("full")
  @Timeout(value = 10, unit = TimeUnit.MINUTES) // it starts seven JVMs
  @Test
  void fillsBothTablesAndLeavesNoFiles() {
    int code = run("groups --systems=paxos --groups=2 --fault-groups=2 --warmup=0 --seconds=0.05");

    assertThat(code).as(err.toString()).isZero();
    assertThat(out.toString())
        .containsPattern("commands per second, 16 outstanding \\| [0-9]")
        .containsPattern("idle CPU s per minute \\(of which JIT\\) \\| [0-9]")
        .containsPattern("until all groups have leaders \\| [0-9]")
        .containsPattern("new leaders, flooded with 16,384 B \\| \\d")
        .containsPattern("live heap MiB, flooded with 16,384 B \\| [1-9]");
    assertThat(directory).isEmptyDirectory();
  }
}

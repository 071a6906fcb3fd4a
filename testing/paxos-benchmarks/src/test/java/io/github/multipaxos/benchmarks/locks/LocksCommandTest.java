package io.github.multipaxos.benchmarks.locks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.github.multipaxos.benchmarks.Benchmarks;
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

/** Runs {@code locks} for a moment, with real processes. */
class LocksCommandTest {

  private static final String JVM = "--jvm=-Xmx128m -XX:+UseSerialGC -XX:TieredStopAtLevel=1";
  private static final String FIGURE = " +[0-9,.]+ \\([0-9,.]+\\) \\|";

  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();

  @TempDir private Path directory;

  private int run(String words) {
    List<String> args = new ArrayList<>(List.of(words.split(" ")));
    args.addAll(List.of(JVM, "--directory=" + directory));
    return Benchmarks.commandLine()
        .setOut(new PrintWriter(out))
        .setErr(new PrintWriter(err))
        .execute(args.toArray(String[]::new));
  }

  @ParameterizedTest
  @CsvSource({
    "locks --seconds=NaN, --seconds must be",
    "locks --repeat=0, --repeat must be 1 to 100",
    "locks --systems=chubby, unknown system 'chubby'; this build supports paxos"
  })
  void refusesABadOption(String words, String message) {
    assertThat(run(words)).isEqualTo(2);
    assertThat(err.toString()).contains(message);
  }

  @Test
  @Tag("full")
  void measuresBothWaysToLockAndLeavesNoFiles() {
    int code = run("locks --systems=paxos --warmup=0 --seconds=0.05 --repeat=1");

    assertThat(code).as(err.toString()).isZero();
    assertThat(out.toString())
        .containsPattern("\\| paxos, Permit +\\|(" + FIGURE + "){5}")
        .containsPattern("\\| paxos, FencedLock +\\|(" + FIGURE + "){3} +\\| +\\|");
    assertThat(directory).isEmptyDirectory();
  }

  @Tag("full")
  @ParameterizedTest
  @CsvSource({"zookeeper", "etcd"})
  void measuresAPeer(String peer) {
    assumeTrue(
        LockServices.all().stream()
            .anyMatch(it -> it.name().equals(peer) && it.missing().isEmpty()),
        "needs -Ppeers, and etcd in the PATH");

    int code = run("locks --systems=" + peer + " --warmup=0 --seconds=0.05 --repeat=1");

    assertThat(code).as(err.toString()).isZero();
    assertThat(out.toString()).containsPattern("\\| " + peer + " +\\|(" + FIGURE + "){5}");
    assertThat(directory).isEmptyDirectory();
  }
}

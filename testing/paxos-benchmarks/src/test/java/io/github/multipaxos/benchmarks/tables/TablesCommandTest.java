package io.github.multipaxos.benchmarks.tables;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.github.multipaxos.NodeEvent;
import io.github.multipaxos.benchmarks.Benchmarks;
import io.github.multipaxos.benchmarks.paxos.Order;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.testkit.process.Jvm;
import io.github.multipaxos.testkit.process.Line;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TablesCommandTest {

  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();

  private int run(String... args) {
    return Benchmarks.commandLine()
        .setOut(new PrintWriter(out))
        .setErr(new PrintWriter(err))
        .execute(args);
  }

  @Test
  void bothCodecsHaveTheSameBytes() {
    assertThat(CodecProcess.order()).isEqualTo(Order.ofSize(128));
    CodecProcess.requireSameBytes(CodecProcess.order());
    CodecProcess.requireSameBytes(new Order.Place(Long.MIN_VALUE, "é", 200, -1, "n".repeat(300)));
  }

  @Test
  void reportsTheRatioOfTheMediansAndTheRangeOfTheTurns() {
    Report report = new Report();
    report.add("time", 10, "map", 10);
    report.add("time", 20, "map", 5);
    report.add("time", 60, "map", 20);

    assertThat(String.join("\n", report.lines()).replaceAll(" +", " "))
        .contains("| time | map | 20.0 | 10.0 | 2.00 (1.00 to 4.00) |");
  }

  @Test
  void countsNoElectionThatAChangeOfTheMembersNeeds() {
    Elections elections = new Elections();
    long nextEpoch = Ballot.lowestOf(1).counter();
    elections.onEvent(elected(1, 1));
    assertThat(elections.take()).isOne();

    elections.onEvent(elected(nextEpoch + 1, 1));
    assertThat(elections.take()).isZero();

    elections.onEvent(elected(nextEpoch + 2, 1));
    elections.onEvent(elected(2 * nextEpoch + 1, 2));
    assertThat(elections.take()).isEqualTo(2);
  }

  private static NodeEvent elected(long counter, int id) {
    return new NodeEvent.LeaderChanged(
        Optional.of(NodeId.of(id)), new Ballot(counter, NodeId.of(id)));
  }

  @Test
  void refusesAnUnknownPart() {
    assertThat(run("tables", "--parts=rows,chairs")).isEqualTo(2);
    assertThat(err.toString()).contains("--parts must be among");
  }

  @Test
  void refusesABaselineThatIsNotBuilt(@TempDir Path directory) {
    assertThat(run("tables", "--parts=disk", "--baseline=" + directory)).isEqualTo(2);
    assertThat(err.toString()).contains("is no file; name the benchmarks.jar");
  }

  @Test
  void noticesLostRowsAndLostOrRepeatedCommands() throws IOException {
    Line good = Line.of("figures").with("intact", 10).with("updates", 5);
    DiskClusterPart.requireNothingLost(Set.of(good), 10, 5, 1);

    for (Set<Line> bad :
        List.of(
            Set.of(good.with("intact", 9)),
            Set.of(good.with("updates", 4)),
            Set.of(good.with("updates", 7)),
            Set.of(good, good.with("updates", 6)))) {
      assertThatIOException().isThrownBy(() -> DiskClusterPart.requireNothingLost(bad, 10, 5, 1));
    }
  }

  @Tag("full")
  @Test
  void runsThePartsOnDisk(@TempDir Path directory) {
    int code =
        run(
            "tables",
            "--parts=disk,keys,disk-cluster",
            "--rows=100",
            "--large-rows=1000",
            "--state=2",
            "--operations=100",
            "--seconds=0.1",
            "--warmup=0",
            "--repeat=1",
            "--jvm=" + String.join(" ", Jvm.smallOptions(256)),
            "--directory=" + directory);

    assertThat(code).as(err.toString()).isZero();
    assertThat(out.toString())
        .contains(
            "timers, 500 rows: warm transaction",
            "100 on disk",
            "1000 keys, disk, erase: snapshot",
            "cold page cache",
            "until it votes",
            "member 4: peak memory",
            "none of them lost");
    assertThat(directory).isEmptyDirectory();
  }

  @Tag("full")
  @Test
  void comparesTwoBuilds(@TempDir Path directory) {
    int code =
        run(
            "tables",
            "--parts=stores,transfers",
            "--rows=100",
            "--large-rows=1000",
            "--operations=100",
            "--seconds=0.1",
            "--warmup=0",
            "--repeat=1",
            "--jvm=" + String.join(" ", Jvm.smallOptions(256)),
            "--directory=" + directory);

    assertThat(code).as(err.toString()).isZero();
    assertThat(out.toString())
        .containsPattern("scans, 1000 rows: transaction, CPU ns +\\| baseline \\| +[1-9]")
        .containsPattern("inserts, 1000 rows: bytes of a row +\\| baseline \\| +[1-9]")
        .containsPattern(
            "1000 rows: transfer with a key, CPU ns of one thread +\\| baseline \\| +[1-9]");
    assertThat(directory).isEmptyDirectory();
  }

  @Tag("full")
  @Test
  void runsEveryDefaultPart(@TempDir Path directory) {
    int code =
        run(
            "tables",
            "--rows=100",
            "--large-rows=2000",
            "--jobs=1000",
            "--operations=100",
            "--seconds=0.1",
            "--warmup=0",
            "--repeat=1",
            "--jvm=" + String.join(" ", Jvm.smallOptions(256)),
            "--directory=" + directory);

    assertThat(code).as(err.toString()).isZero();
    assertThat(out.toString())
        .contains(
            "transaction",
            "round trips",
            "restore",
            "beside failing ones",
            "elections",
            "no index",
            "with a key",
            "during a migration",
            "delivered rows");
    assertThat(directory).isEmptyDirectory();
  }
}

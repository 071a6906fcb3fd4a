package io.github.multipaxos.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.awaitility.Awaitility.await;

import io.github.multipaxos.Moment;
import io.github.multipaxos.NodeWarning;
import io.github.multipaxos.coordination.Coordination;
import io.github.multipaxos.log.FileLog;
import io.github.multipaxos.log.tool.SimulatedCommands;
import io.github.multipaxos.model.ClusterId;
import io.github.multipaxos.table.Table;
import io.github.multipaxos.testkit.cluster.ClusterFixture;
import io.github.multipaxos.text.Settings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks rule RL12 as a developer meets it: with tables, threads and a real directory. */
class DevelopmentTest {

  @TempDir private Path root;

  abstract static class Named<S> extends TableMachine<S, String, Long> {
    @Override
    public String name() {
      return "visits";
    }
  }

  static class Visits extends Named<Visits.State> {
    record State(Table<String, Long> counts) {}

    private final long step;

    Visits(long step) {
      this.step = step;
    }

    @Override
    public Long apply(String name, Moment at) {
      return state().counts().merge(name, step, Long::sum);
    }
  }

  /** Changes the type of the rows, and raises the command version in the same edit. */
  static class Retyped extends Named<Retyped.State> {
    record State(Table<String, List<String>> counts) {}

    @Override
    public int newestCommandVersion() {
      return 2;
    }

    @Override
    public Long apply(String name, Moment at) {
      return 0L;
    }
  }

  private <S> Replica<S, String, Long> start(Named<S> machine, String directory)
      throws IOException {
    Map<String, Object> variables =
        Map.of(
            "PAXOS_DEVELOPMENT", "TRUE",
            "PAXOS_DATA", root.resolve(directory),
            "PAXOS_SEGMENT_BYTES", "64k",
            "PAXOS_OPERATION_TIMEOUT", "1m",
            "PAXOS_CLOSE_TIMEOUT", "1m");
    return Replica.start(machine, Settings.of(variables, "paxos"));
  }

  private long visit(long step, String directory) throws IOException {
    try (var replica = start(new Visits(step), directory)) {
      return replica.propose("ann").join();
    }
  }

  @Test
  void keepsItsRowsThroughEditsWithLocksAndBesideAnotherProject() throws IOException {
    try (var other = start(new Visits(7), "other")) {
      for (long step : List.of(1L, 10L)) {
        try (var replica = start(new Visits(step), "data");
            var locks = Coordination.start(replica.host().group("coordination"))) {
          assertThat(replica.propose("ann").join()).isEqualTo(step == 1 ? 1 : 11);
          assertThat(locks.lock("job" + step).acquire(Duration.ofMinutes(1)).join()).isPresent();
        }
      }

      assertThat(other.propose("ann").join()).isEqualTo(7);
    }
  }

  @Test
  void onlyWarnsOfADifferingReplayAfterAKill() throws IOException {
    try (var replica = start(new Visits(1), "data")) {
      replica.propose("ann").join();
      Path agreed = root.resolve("data/fact-agreed");
      await().atMost(Duration.ofMinutes(1)).until(() -> Files.exists(agreed));
      byte[] maybeEarlier = Files.readAllBytes(agreed);
      await()
          .atMost(Duration.ofMinutes(1))
          .until(
              () -> {
                replica.propose("bob").join();
                return !Arrays.equals(Files.readAllBytes(agreed), maybeEarlier);
              });
      copyAsAfterAKill(root.resolve("data"), root.resolve("killed"));
    }

    try (var replica = start(new Visits(10), "killed")) {
      assertThat(replica.propose("ann").join()).isEqualTo(20);
      assertThat(replica.node().details().warnings())
          .filteredOn(it -> it.code().equals(NodeWarning.UNSAFE_STATE))
          .singleElement()
          .matches(it -> it.message().contains("delete the data directory"));
    }
    try (var replica = start(new Visits(100), "killed")) {
      assertThat(replica.propose("ann").join()).isEqualTo(120);
      assertThat(replica.node().details().warnings())
          .extracting(NodeWarning::code)
          .containsExactly(NodeWarning.OPTIONS);
    }
  }

  /** Leaves out the locks, which this process would release by closing their files. */
  private static void copyAsAfterAKill(Path from, Path to) throws IOException {
    try (Stream<Path> files = Files.walk(from)) {
      for (Path file : files.filter(it -> !it.toString().matches(".*(lock|\\.tmp)")).toList()) {
        Files.copy(file, to.resolve(from.relativize(file)));
      }
    }
  }

  @Test
  void refusesRowsOfAnotherTypeAndLetsTheEditBeUndone() throws IOException {
    visit(1, "data");

    assertThatIOException()
        .isThrownBy(() -> start(new Retyped(), "data"))
        .withMessageContaining("undo the edit, or delete the data directory");

    assertThat(visit(1, "data")).isEqualTo(2);
  }

  @Test
  void opensTheDirectoryOfANodeWithoutAHostOnlyAsItWasFounded() throws IOException {
    Path data = root.resolve("data");
    try (var replica =
        Replica.builder(new Visits(1)).node(it -> it.development().log(FileLog.in(data))).start()) {
      replica.propose("ann", Duration.ofMinutes(1)).join();
    }

    assertThatIOException()
        .isThrownBy(
            () ->
                Replica.builder(new Visits(1))
                    .node(it -> ClusterFixture.alone(it).log(FileLog.in(data)))
                    .start())
        .withMessageContaining("was founded with development=true");
    assertThatIllegalArgumentException()
        .isThrownBy(
            () ->
                Replica.builder(new Visits(1))
                    .node(it -> ClusterFixture.alone(it).development())
                    .start())
        .withMessageContaining("contradicts self(…), members(…)");
    assertThat(visit(10, "data")).isEqualTo(11);
  }

  @Test
  void isAnOrdinaryClusterAfterARestoreUnderAnotherName() throws IOException {
    Path backup = root.resolve("backup");
    try (var replica = start(new Visits(1), "data")) {
      replica.propose("ann").join();
      replica.node().backup(backup).join();
    }

    Path restored = root.resolve("restored");
    SimulatedCommands.restoreInRealTime(backup, new ClusterId("visits"), restored);

    assertThatIOException()
        .isThrownBy(() -> start(new Visits(1), "restored"))
        .withMessageContaining("was founded without development=true");
    try (var replica =
        Replica.builder(new Visits(1))
            .node(
                it ->
                    ClusterFixture.alone(it)
                        .self(2)
                        .members("2=127.0.0.1:7001")
                        .log(FileLog.in(restored))
                        .existing())
            .start()) {
      assertThat(replica.propose("ann", Duration.ofMinutes(1)).join()).isEqualTo(2);
      assertThat(replica.node().warnings()).isEmpty();
    }
  }
}

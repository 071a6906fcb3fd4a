package io.github.multipaxos.replica.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.NodeWarning;
import io.github.multipaxos.replica.simulation.shop.Release;
import io.github.multipaxos.replica.simulation.shop.Requests.Job;
import io.github.multipaxos.testkit.process.Jvm;
import io.github.multipaxos.testkit.simulation.Coverage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Searches the seeds of {@link ServiceSimulation}. Its properties are sim.first and sim.seeds. */
@Tag("search")
class ServiceSimulationTest {

  private static final long FIRST = Long.getLong("sim.first", 1);
  private static final int SEEDS =
      Integer.getInteger("sim.seeds", Boolean.getBoolean("tests.full") ? 2000 : 3);

  /** Each of these must occur within so many seeds, or the search has a gap. */
  private static final int ENOUGH_SEEDS = 500;

  private static final List<String> ACTIONS =
      List.of(
          "rolls back",
          "finalizes",
          "erases",
          "takes a backup",
          "restores a backup",
          "moves a member",
          "replaces a lost member",
          "switches a store",
          "deletes snapshots",
          "raises a heap",
          "follows STATE_FULL",
          "follows LARGE_STATE",
          "follows MIGRATION_STALLED",
          "follows TIMERS_PARKED",
          "follows UNSAFE_STATE");

  private static final List<String> WARNINGS =
      List.of(
          NodeWarning.APPLY_FAILED,
          NodeWarning.DELIVERY_FAILED,
          NodeWarning.LARGE_STATE,
          NodeWarning.MIGRATION_STALLED,
          NodeWarning.NOT_COMPARED,
          NodeWarning.NOT_ERASED,
          NodeWarning.SNAPSHOT_FAILED,
          NodeWarning.STATE_DISPUTED,
          NodeWarning.STATE_FULL,
          NodeWarning.TIMERS_OVERDUE,
          NodeWarning.TIMERS_PARKED,
          NodeWarning.UNSAFE_STATE);

  private static final List<String> CODES =
      List.of(
          "APPLY_FAILED",
          "DEADLINE",
          "DUPLICATE",
          "KEY_USED",
          "OVERLOADED",
          "RESULT_LOST",
          "STATE_FULL",
          "UNREADABLE_COMMAND");

  @Test
  @Timeout(value = 85, unit = TimeUnit.MINUTES)
  void findsNoViolationAndLeavesOutNothing() {
    Coverage all = new Coverage();
    Coverage early = new Coverage();
    List<String> failures = new ArrayList<>();
    AtomicInteger finished = new AtomicInteger();
    LongStream.range(FIRST, FIRST + SEEDS)
        .parallel()
        .mapToObj(seed -> ServiceSimulation.run(seed, line -> {}))
        .forEach(
            it -> {
              synchronized (failures) {
                it.failure().ifPresent(failures::add);
                it.failure().ifPresent(System.out::println);
                if (finished.incrementAndGet() % 100 == 0) {
                  System.out.printf(
                      "%s of %d seeds, %d failed%n", finished, SEEDS, failures.size());
                }
                all.add(it.report().coverage());
                early.add(
                    it.report().seed() < FIRST + ENOUGH_SEEDS
                        ? it.report().coverage()
                        : new Coverage());
              }
            });

    System.out.println(SEEDS + " runs of the service: " + all);
    assertThat(failures).isEmpty();
    assertThat(all.counts())
        .containsKeys("a query", "a batch of commands", "a batch of the outbox", "an audit");
    if (SEEDS >= ENOUGH_SEEDS) {
      assertThat(early.counts().keySet()).containsAll(expectedEvents());
    }
  }

  private static List<String> expectedEvents() {
    Stream<Object> releases =
        Stream.concat(
            Stream.of(Release.Stage.values()), Stream.of(Release.Mistake.values()).skip(1));
    return Stream.of(
            ACTIONS.stream().map(it -> "the operator " + it),
            releases.map(it -> "the operator deploys " + it),
            Stream.of(Mishaps.Kind.values()).map(it -> "fault " + it),
            Stream.of(Job.Kind.values()).map(it -> "jobs " + it),
            Stream.of("reports", "a majority refuses a mistake", "ten seconds with late timers"),
            CODES.stream().map(it -> "code " + it),
            WARNINGS.stream().map(it -> "warning " + it))
        .flatMap(it -> it)
        .toList();
  }

  @ParameterizedTest
  @Tag("full")
  @ValueSource(longs = {2, 3, 4})
  void givesTheSameRunInAnotherJvm(long seed, @TempDir Path directory)
      throws IOException, InterruptedException {
    Path output = directory.resolve("output");
    Process other =
        Jvm.small(512)
            .add("-Dseed=" + seed)
            .main(ServiceSearch.class)
            .builder()
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    try {
      long hash = ServiceSimulation.run(seed, line -> {}).report().traceHash();

      assertThat(other.waitFor()).isZero();
      assertThat(Files.readString(output)).contains("with the hash %016x".formatted(hash));
    } finally {
      other.destroyForcibly();
    }
  }
}

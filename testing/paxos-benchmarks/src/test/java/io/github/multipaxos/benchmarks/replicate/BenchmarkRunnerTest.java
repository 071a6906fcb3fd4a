package io.github.multipaxos.benchmarks.replicate;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.benchmarks.paxos.Paxos;
import io.github.multipaxos.benchmarks.report.BenchmarkRun;
import io.github.multipaxos.benchmarks.report.BenchmarkRun.Figures;
import io.github.multipaxos.benchmarks.report.LoadParameters;
import io.github.multipaxos.logging.Progress;
import io.github.multipaxos.testkit.process.FailedRunException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class BenchmarkRunnerTest {

  private static final int FAILS = 0;

  private final List<String> events = new ArrayList<>();
  private final Queue<Integer> rates = new ArrayDeque<>();
  private List<BenchmarkRun> written = List.of();

  /** Reports the next of the rates, whichever system it stands for. */
  private final class Scripted implements MeasuredSystem {
    private final String name;
    private boolean isStarted;

    Scripted(String name) {
      this.name = name;
    }

    @Override
    public void prepare(LoadParameters load) {
      if (!isStarted) {
        events.add("+" + name);
      }
      isStarted = true;
    }

    @Override
    public Figures measure(LoadParameters load) throws FailedRunException {
      events.add(name + "/" + load.window());
      int rate = rates.remove();
      if (rate == FAILS) {
        throw new FailedRunException("scripted");
      }
      return new Figures(rate, 0, 1, 1, 1, 1, 0, 0, 0, 0, 0, 0, 0, 0);
    }

    @Override
    public void close() {
      events.add("-" + name);
    }
  }

  /** Returns the fractions of all runs but those of limit. */
  private List<Double> run(String arguments, Integer... measured) throws Exception {
    rates.addAll(List.of(measured));
    BenchmarkPlan plan =
        CommandLine.populateCommand(new ReplicateOptions(), arguments.split(" "))
            .plan(Path.of("unused"), Path.of("unused"));
    List<BenchmarkRun> runs =
        new BenchmarkRunner(
                plan,
                Progress.of(plan.measurements(), "measurements", line -> {}),
                system -> new Scripted(system.name()),
                soFar -> written = List.copyOf(soFar))
            .run();
    assertThat(written).isEqualTo(runs);
    return runs.stream()
        .filter(run -> !run.system().equals("limit"))
        .map(BenchmarkRun::ofLimit)
        .toList();
  }

  @Test
  void comparesEachMeasurementWithTheLimitBeforeIt() throws Exception {
    List<Double> fractions =
        run("--systems paxos,limit,paxos-tls --loads 8x1 --repeat 2", 10, 5, 20, 5, 40, 4, 50, 40);

    assertThat(fractions).containsExactly(0.5, 0.25, 0.1, 0.8);
    assertThat(String.join(" ", events))
        .isEqualTo(
            "+paxos +limit limit/1 paxos/1 limit/1 paxos/1 -paxos"
                + " +paxos-tls limit/1 paxos-tls/1 limit/1 paxos-tls/1 -paxos-tls -limit");
  }

  @Test
  void measuresLimitOnlyWhileNoSystemSpins() throws Exception {
    List<Double> fractions =
        run("--systems limit,paxos-spin --loads 8x1,8x2 --repeat 1", 10, 100, 5, 100, 30, 300);

    assertThat(fractions).containsExactly(0.25, 0.5);
    assertThat(String.join(" ", events))
        .isEqualTo(
            "+limit limit/1 limit/2 +paxos-spin paxos-spin/1 paxos-spin/2 -paxos-spin"
                + " limit/1 limit/2 -limit");
  }

  @Test
  void alternatesBetweenPaxosAndTheBaseline(@TempDir Path jars) throws Exception {
    Path jar = Files.createFile(jars.resolve("benchmarks.jar"));

    run("--systems paxos --loads 8x1 --repeat 2 --baseline " + jar, 1, 2, 3, 4);

    assertThat(String.join(" ", events))
        .isEqualTo("+baseline +paxos baseline/1 paxos/1 baseline/1 paxos/1 -baseline -paxos");
  }

  @Test
  void letsThePathsTakeTurnsWithPaxosAfterOneWarmUpEach() throws Exception {
    run("--systems paxos-exec,paxos,paxos-tls --window 1,2 --repeat 1", 1, 2, 3, 4, 5, 6);

    assertThat(String.join(" ", events))
        .isEqualTo(
            "+paxos +paxos-exec paxos/1 paxos-exec/1 paxos/2 paxos-exec/2 -paxos -paxos-exec"
                + " +paxos-tls paxos-tls/1 paxos-tls/2 -paxos-tls");
  }

  @Test
  void letsThePathsTakeTurnsWithTheTable() throws Exception {
    run("--systems paxos-exec,paxos-replica --window 1 --repeat 1", 1, 2);

    assertThat(events)
        .startsWith("+paxos-replica", "+paxos-exec", "paxos-replica/1", "paxos-exec/1");
  }

  @Test
  void letsASpinningSystemTakeTurnsUnlessAFaultForbidsItsSuspension() throws Exception {
    assertThat(eventsBesideASpinningPath("--repeat=2"))
        .isEqualTo("+paxos +spin paxos/1 spin/1 paxos/1 spin/1 -paxos -spin");
    assertThat(eventsBesideASpinningPath("--repeat=2", "--slow-follower=stopped"))
        .isEqualTo("+paxos paxos/1 paxos/1 -paxos +spin spin/1 spin/1 -spin");
  }

  private String eventsBesideASpinningPath(String... arguments) throws Exception {
    Paxos spinning =
        new Paxos() {
          @Override
          public String name() {
            return "spin";
          }

          @Override
          public boolean spins() {
            return true;
          }

          @Override
          public boolean isComparedWithPaxos() {
            return true;
          }

          @Override
          public List<String> suspensionJvmOptions() {
            return List.of("-Dtimeout=1d");
          }
        };
    BenchmarkPlan given =
        CommandLine.populateCommand(new ReplicateOptions(), arguments)
            .plan(Path.of("unused"), Path.of("unused"));
    BenchmarkPlan plan =
        new BenchmarkPlan(
            List.of(new Paxos(), spinning),
            List.of(new LoadParameters(8, 1)),
            given.repeats(),
            given.setting());
    events.clear();
    rates.addAll(List.of(1, 2, 3, 4));
    Progress progress = Progress.of(plan.measurements(), "measurements", line -> {});
    new BenchmarkRunner(plan, progress, it -> new Scripted(it.name()), soFar -> {}).run();
    return String.join(" ", events);
  }

  @Test
  void measuresAPathWithoutPaxos() throws Exception {
    run("--systems paxos-exec --window 1 --repeat 1", 1);

    assertThat(events).containsExactly("+paxos-exec", "paxos-exec/1", "-paxos-exec");
  }

  @Test
  void continuesAfterAFailure() throws Exception {
    assertThat(run("--loads 8x1 --repeat 3", FAILS, 5, 10, FAILS, 20, 5))
        .containsExactly(Double.NaN, 0.25);
  }

  @Test
  void measuresLimitAlone() throws Exception {
    run("--systems limit --window 1,2 --repeat 1", 10, 20);

    assertThat(events).containsExactly("+limit", "limit/1", "limit/2", "-limit");
  }

  private static String result(double compilerShare, long failed) {
    return BenchmarkRunner.result(
        new Figures(1000, 0, 1, 99, 1, 1, compilerShare, 0, 0, 0, 0, failed, 0, 0));
  }

  @Test
  void reportsAHighCompilerShare() {
    assertThat(result(0.25, 0))
        .isEqualTo(
            "1,000/s, p99 99 µs; JIT compilation took 25 % of the CPU time, use a longer --warmup");
  }

  @Test
  void omitsALowOrUnknownCompilerShare() {
    assertThat(result(0.04, 0)).isEqualTo("1,000/s, p99 99 µs");
    assertThat(result(Double.NaN, 3)).isEqualTo("1,000/s, p99 99 µs, 3 failed");
  }

  @Test
  void letsThePathsTakeTurnsWithTheHandWrittenBank() throws Exception {
    run("--systems paxos-replica,paxos-bank --window 1 --repeat 1", 1, 2);

    assertThat(events)
        .startsWith("+paxos-bank", "+paxos-replica", "paxos-bank/1", "paxos-replica/1");
  }
}

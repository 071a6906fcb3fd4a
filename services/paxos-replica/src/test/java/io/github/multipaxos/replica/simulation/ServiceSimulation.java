package io.github.multipaxos.replica.simulation;

import io.github.multipaxos.testkit.simulation.Coverage;
import io.github.multipaxos.testkit.simulation.RandomSource;
import io.github.multipaxos.testkit.simulation.Report;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongFunction;

/**
 * Runs real replicas of a shop through a chain of releases, with customers, faults and an operator,
 * and judges the run by the invariants V1 to V7 of docs/contribute/simulation.md.
 */
public final class ServiceSimulation implements LongFunction<Optional<String>> {

  /** What a run has left. */
  record Outcome(Story story, Report report) {

    /** Returns the violation with the events before it, and the command that repeats the run. */
    Optional<String> failure() {
      return story
          .violation()
          .map(
              it ->
                  "%s%n%s%nrepeat it with: mvn -Psimulate -Dprofile=service -Dseed=%d"
                      .formatted(
                          it,
                          String.join(System.lineSeparator(), story.lastLines()),
                          report.seed()));
    }
  }

  /** Returns the violation that a seed finds, for the search for mutants. */
  @Override
  public Optional<String> apply(long seed) {
    return run(seed, line -> {}).story.violation();
  }

  /** Runs a seed, and passes a line about each event to {@code trace}. */
  static Outcome run(long seed, Consumer<String> trace) {
    RandomSource random = new RandomSource(seed);
    Cluster cluster = new Cluster(Plan.draw(random.fork()), trace);
    cluster.story.tell("a run", cluster.plan);
    cluster.driver.delays().seed(random.nextLong());
    Waits waits = new Waits(cluster);
    Lateness lateness = new Lateness(cluster);
    cluster.every(
        Duration.ofSeconds(1),
        () -> {
          cluster.look();
          cluster.rates.check();
          waits.check();
          lateness.check();
        });
    try {
      new Operator(cluster, random).run();
    } catch (Hands.End e) {
      // The story says why.
    } catch (IOException | RuntimeException | AssertionError e) {
      cluster.story.setJudged(true);
      cluster.story.violate("error", "the library or the simulator has thrown " + stackOf(e));
    }
    cluster.story.setJudged(false);
    cluster.abandon();
    return new Outcome(cluster.story, reportOf(seed, cluster));
  }

  private static Report reportOf(long seed, Cluster cluster) {
    Coverage coverage = new Coverage();
    cluster.story.counts().forEach(coverage::mark);
    Duration time = Duration.ofNanos(cluster.nanos());
    Answers.Totals totals = cluster.answers.totals();
    return new Report(
        seed,
        cluster.plan.size(),
        "",
        time,
        time,
        cluster.driver.timeline().done(),
        totals.slots,
        totals.sent,
        totals.answered,
        totals.rejected,
        totals.sent - totals.answered - totals.rejected,
        cluster.story.hash(),
        coverage);
  }

  private static String stackOf(Throwable thrown) {
    StringWriter text = new StringWriter();
    thrown.printStackTrace(new PrintWriter(text));
    return text.toString();
  }
}

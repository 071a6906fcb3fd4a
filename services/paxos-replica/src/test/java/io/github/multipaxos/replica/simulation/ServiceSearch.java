package io.github.multipaxos.replica.simulation;

import io.github.multipaxos.testkit.simulation.Report;
import io.github.multipaxos.testkit.simulation.suite.Simulate;
import io.github.multipaxos.text.parse.Values;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The program behind {@code mvn -Psimulate -Dprofile=service}. It has the settings of {@link
 * Simulate}. With the system property {@code seed}, it tells the story of that one run instead.
 */
final class ServiceSearch {

  /** The beginnings of the events that the line about a run lists. */
  private static final List<String> LISTED =
      List.of("the operator ", "fault ", "warning ", "code ");

  private ServiceSearch() {}

  public static void main(String[] arguments) throws InterruptedException {
    String given = System.getProperty("seed", "");
    if (given.isEmpty()) {
      Simulate.search(
          seed -> {
            var outcome = ServiceSimulation.run(seed, line -> {});
            System.out.println(summaryOf(outcome));
            return new Simulate.Run(outcome.report(), outcome.failure());
          });
    } else {
      var outcome = ServiceSimulation.run(seedOf(given), System.out::println);
      System.out.println(summaryOf(outcome));
      System.exit(outcome.failure().isEmpty() ? 0 : 1);
    }
  }

  private static long seedOf(String given) {
    try {
      return Values.number(given);
    } catch (IllegalArgumentException e) {
      System.err.println("-Dseed: " + e.getMessage());
      System.exit(64);
      throw e;
    }
  }

  /** Returns one line that says how a run has ended, and what has occurred in it how often. */
  private static String summaryOf(ServiceSimulation.Outcome outcome) {
    Report report = outcome.report();
    StringBuilder line = new StringBuilder("seed " + report.seed());
    line.append(outcome.failure().isEmpty() ? " passes" : " FAILS");
    line.append(
        " after %d s, with the hash %016x"
            .formatted(report.simulated().toSeconds(), report.traceHash()));
    for (String kind : LISTED) {
      String events =
          outcome.story().counts().entrySet().stream()
              .filter(it -> it.getKey().startsWith(kind))
              .map(it -> it.getKey().substring(kind.length()) + " (" + it.getValue() + ")")
              .collect(Collectors.joining(", "));
      line.append(events.isEmpty() ? "" : "; " + kind + events);
    }
    return line.toString();
  }
}

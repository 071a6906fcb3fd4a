package io.github.multipaxos.testkit.simulation.minority;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Checks that the writers keep a third of their rate over any ten seconds (V3). Their rate is what
 * they offer, or the speed of a healthy member if that is less.
 */
final class RateCheck {

  private static final int WINDOW_SECONDS = 10;

  /** A third, less a tenth of it, because answers come in batches. */
  private static final double LEAST_SHARE = 0.3;

  private record Second(int possible, int answered) {}

  private final Cluster cluster;
  private final Elections elections;
  private final List<Second> seconds = new ArrayList<>();
  private int offered;
  private int answered;

  RateCheck(Cluster cluster, Elections elections) {
    this.cluster = cluster;
    this.elections = elections;
  }

  void onOffered() {
    offered++;
  }

  void onAnswered() {
    answered++;
  }

  void onSecondEnded() {
    seconds.add(new Second(Math.min(offered, cluster.speed()), answered));
    offered = 0;
    answered = 0;
    int end = seconds.size() - Elections.SECONDS_BEFORE;
    if (end >= WINDOW_SECONDS) {
      judge(end - WINDOW_SECONDS, end);
    }
  }

  private void judge(int first, int end) {
    int possible =
        IntStream.range(first, end)
            .filter(it -> !elections.excuse(it))
            .map(it -> seconds.get(it).possible())
            .sum();
    List<Integer> each = seconds.subList(first, end).stream().map(Second::answered).toList();
    int got = each.stream().mapToInt(Integer::intValue).sum();
    if (got < LEAST_SHARE * possible) {
      String sentence =
          "in the ten seconds that ended %s s ago, the writers got %s of %s answers: %s"
              .formatted(Elections.SECONDS_BEFORE, got, possible, each);
      cluster.verdict().fail("V3", sentence);
    } else if (2 * got < possible) {
      cluster.verdict().count("ten seconds below half of the rate");
    }
  }
}

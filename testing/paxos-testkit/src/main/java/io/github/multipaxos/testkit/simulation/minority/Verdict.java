package io.github.multipaxos.testkit.simulation.minority;

import io.github.multipaxos.testkit.simulation.Coverage;
import io.github.multipaxos.testkit.simulation.SimulationFailure;
import io.github.multipaxos.testkit.simulation.engine.Timeline;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** What has happened in a run, and the first invariant that it has violated. */
final class Verdict {

  private final Timeline timeline;
  private final Coverage coverage = new Coverage();
  private final List<String> story = new ArrayList<>();
  private @Nullable SimulationFailure failure;

  Verdict(Timeline timeline) {
    this.timeline = timeline;
  }

  void tell(String what) {
    story.add(String.format(Locale.ROOT, "%7.1f s  %s", timeline.nanos() / 1e9, what));
  }

  void count(String what) {
    coverage.mark(what, 1);
  }

  void fail(String invariant, String sentence) {
    if (failure == null) {
      failure = new SimulationFailure(invariant, sentence);
      tell("the run fails");
    }
  }

  Optional<SimulationFailure> failure() {
    return Optional.ofNullable(failure);
  }

  Coverage coverage() {
    return coverage;
  }

  List<String> story() {
    return List.copyOf(story);
  }
}

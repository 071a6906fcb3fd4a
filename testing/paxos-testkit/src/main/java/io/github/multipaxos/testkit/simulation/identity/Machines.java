package io.github.multipaxos.testkit.simulation.identity;

import io.github.multipaxos.testkit.simulation.RandomSource;
import io.github.multipaxos.testkit.simulation.site.Site;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** A site with the machines of both clusters, and the origins of what they hold. */
final class Machines extends Site {

  private final List<Machine> machines = new ArrayList<>();
  private final Origins origins = new Origins(this);

  Machines(RandomSource random) {
    super(random, random.pick(List.of(MILLIS / 10, MILLIS, 5 * MILLIS)));
  }

  Origins origins() {
    return origins;
  }

  void add(Machine machine) {
    machines.add(machine);
  }

  List<Machine> machines(Predicate<Machine> which) {
    return machines.stream().filter(which).toList();
  }

  /** Draws one of the machines that match. */
  Optional<Machine> any(Predicate<Machine> which) {
    List<Machine> found = machines(which);
    return found.isEmpty() ? Optional.empty() : Optional.of(random().pick(found));
  }
}

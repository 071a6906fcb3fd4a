package io.github.multipaxos.testkit.simulation.store;

import io.github.multipaxos.testkit.simulation.RandomSource;
import io.github.multipaxos.testkit.simulation.site.Site;

/** A site whose commands may be bad, and whose run ends at the first violation. */
final class StoreSite extends Site {
  final BadCommands badCommands;

  StoreSite(long seed, boolean hasBadCommands) {
    super(new RandomSource(seed), MILLIS);
    this.badCommands = new BadCommands(this, seed, hasBadCommands);
  }

  /** Tells and counts an event. */
  void count(Object who, String what) {
    tell(who + ": " + what);
    count(what);
  }

  /** Lets time pass, and throws the first violation. */
  @Override
  public void run(long nanos) {
    super.run(nanos);
    if (failure().isPresent()) {
      throw failure().get();
    }
  }
}

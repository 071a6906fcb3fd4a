package io.github.multipaxos.coordination;

import io.github.multipaxos.Grant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Checks invariant Q3 in true time: a grant that calls itself valid is held in the replicated
 * state, so no more are valid than there are permits. It is enough to check after each command,
 * which can end a hold, and after each task of a client, which can make a grant valid.
 */
final class GrantCheck {

  private record Given(String name, int permits, Grant grant, ClientProcess process) {}

  private final SimulatedWorld world;
  private final List<Given> given = new ArrayList<>();
  private final Set<Long> tokens = new HashSet<>();
  private final Set<String> excused = new HashSet<>();

  GrantCheck(SimulatedWorld world) {
    this.world = world;
  }

  void add(String name, int permits, Grant grant, ClientProcess process) {
    world.require(
        tokens.add(grant.token()), "Q2", () -> "token " + grant.token() + " is given twice");
    world.mark("granted " + name);
    given.add(new Given(name, permits, grant, process));
  }

  void remove(Grant grant) {
    given.removeIf(it -> it.grant().token() == grant.token());
  }

  void check() {
    given.removeIf(it -> it.process().isDead());
    for (Given each : given) {
      long token = each.grant().token();
      // Nothing tells the holders of a replaced cluster; the operator has to wait for them.
      if (!world.queues.isHeld(token) && !world.isFormer(token) && each.grant().isValid()) {
        long valid =
            given.stream()
                .filter(it -> it.name().equals(each.name()) && it.grant().isValid())
                .count();
        onBroken(
            each, valid > each.permits() ? "too many permits valid" : "permit valid but not held");
      }
    }
  }

  private void onBroken(Given broken, String what) {
    long token = broken.grant().token();
    world.require(
        world.clocks == SimulatedClocks.FAULTY,
        "Q3",
        () ->
            what
                + ": '"
                + broken.name()
                + "' with token "
                + token
                + " of "
                + broken.process()
                + " at slot "
                + world.applied().slot()
                + ", with the clocks "
                + world.clocks);
    if (excused.add(what + token)) {
      world.mark("faulty clocks: " + what);
    }
  }
}

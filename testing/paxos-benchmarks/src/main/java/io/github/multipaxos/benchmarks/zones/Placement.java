package io.github.multipaxos.benchmarks.zones;

import java.util.List;
import java.util.Set;

/**
 * Where the members are. Member 1 leads, and a member that is no founder joins.
 *
 * @param name the name in the table
 * @param founders the number of voters with a state machine
 * @param joiner what the member after the founders is
 * @param far the members all of whose links have the measured round trip; other links are near
 * @param callers the members at which calls are measured
 */
record Placement(String name, int founders, Joiner joiner, Set<Integer> far, List<Caller> callers) {

  enum Joiner {
    NONE,
    WITNESS,
    LEARNER
  }

  /** A member that is called, and the members that are down meanwhile. */
  record Caller(String name, int id, Set<Integer> down) {}

  private static final Caller LEADER = new Caller("leader", 1, Set.of());
  private static final Caller FOLLOWER = new Caller("follower", 2, Set.of());

  static final Placement THREE_PLACES =
      new Placement("three places", 3, Joiner.NONE, Set.of(1, 2, 3), List.of(LEADER, FOLLOWER));

  static final List<Placement> ALL =
      List.of(
          THREE_PLACES,
          new Placement(
              "two near, one far",
              3,
              Joiner.NONE,
              Set.of(3),
              List.of(
                  LEADER,
                  new Caller("near follower", 2, Set.of()),
                  new Caller("far follower", 3, Set.of()),
                  new Caller("leader, near follower down", 1, Set.of(2)))),
          new Placement(
              "two near, far witness",
              2,
              Joiner.WITNESS,
              Set.of(3),
              List.of(LEADER, FOLLOWER, new Caller("leader, follower down", 1, Set.of(2)))),
          new Placement(
              "three near, far learner",
              3,
              Joiner.LEARNER,
              Set.of(4),
              List.of(LEADER, new Caller("learner", 4, Set.of()))));

  int size() {
    return joiner == Joiner.NONE ? founders : founders + 1;
  }
}

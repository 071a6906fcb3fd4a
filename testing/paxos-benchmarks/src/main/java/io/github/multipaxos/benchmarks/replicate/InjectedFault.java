package io.github.multipaxos.benchmarks.replicate;

import java.util.Locale;

/** The faults that can be injected during a measurement. */
enum InjectedFault {
  /** No fault. */
  NONE(""),

  /** The process of the leader is killed halfway through the measurement. */
  LEADER_KILLED(", the leader killed halfway"),

  /** The process of a follower is suspended and resumed briefly every 3 s. */
  FOLLOWER_BEHIND(", a follower kept 3 s behind"),

  /** The process of a follower is suspended during the whole measurement. */
  FOLLOWER_STOPPED(", a follower stopped");

  private final String condition;

  InjectedFault(String condition) {
    this.condition = condition;
  }

  /** Returns the text for the list of conditions, or an empty string without a fault. */
  String condition() {
    return condition;
  }

  /** Returns whether the fault affects a follower. */
  boolean slowsFollower() {
    return this == FOLLOWER_BEHIND || this == FOLLOWER_STOPPED;
  }

  /** Returns whether the fault is supported on an operating system. Suspending needs SIGSTOP. */
  boolean isPossibleOn(String operatingSystem) {
    String name = operatingSystem.toLowerCase(Locale.ROOT);
    return !slowsFollower() || name.startsWith("linux") || name.startsWith("mac");
  }
}

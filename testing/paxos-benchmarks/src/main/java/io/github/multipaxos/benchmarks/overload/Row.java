package io.github.multipaxos.benchmarks.overload;

import java.time.Duration;
import java.util.Locale;

/** The kinds of overload. Each is a row of the results. */
enum Row {
  SUSTAINED,
  FORWARDED,
  RETRIES,
  LONG_LINE,
  CLIENT,
  CLIENTS,
  QUERIES,
  CLIENT_QUERIES,
  BRIEF_TIMEOUT,
  GROUPS;

  /** Returns whether an operation costs 1 ms of sleep. If not, the CPU limits the capacity. */
  boolean sleeps() {
    return this != BRIEF_TIMEOUT && this != GROUPS;
  }

  boolean reads() {
    return this == QUERIES || this == CLIENT_QUERIES;
  }

  boolean isAtFollowers() {
    return this == FORWARDED || this == BRIEF_TIMEOUT;
  }

  /** Returns the number of busy remote clients. */
  int clients() {
    return switch (this) {
      case CLIENT, CLIENT_QUERIES -> 1;
      case CLIENTS -> 16;
      default -> 0;
    };
  }

  Duration timeout() {
    return switch (this) {
      case RETRIES -> Duration.ofSeconds(1);
      case BRIEF_TIMEOUT -> Duration.ofMillis(200);
      default -> Duration.ofSeconds(5);
    };
  }

  int retries() {
    return this == RETRIES ? 2 : 0;
  }

  int payloadBytes() {
    return this == BRIEF_TIMEOUT ? 2048 : 128;
  }

  /** Returns for how many rounds the rate must not rise. Hosts warm up in fits and starts. */
  int steadyRounds() {
    return this == GROUPS ? 4 : 1;
  }

  /**
   * Returns how many operations are outstanding while the capacity is measured. Groups need those
   * of a second to fill their batches, as they do under overload.
   */
  int window(int groups, double perSecond) {
    return switch (this) {
      case GROUPS -> Math.max(16 * groups, (int) Math.min(perSecond, 512 * groups));
      case BRIEF_TIMEOUT -> 512;
      case LONG_LINE -> 256;
      default -> 128;
    };
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}

package io.github.multipaxos.seats;

/** The events of the feed. Each replaces what was known about its subject. */
sealed interface Change {

  enum Status {
    FREE,
    HELD,
    BOOKED
  }

  record Seat(long seat, Status status, String person, long untilMillis) implements Change {}

  record Job(long token, int instance, long runs) implements Change {}
}

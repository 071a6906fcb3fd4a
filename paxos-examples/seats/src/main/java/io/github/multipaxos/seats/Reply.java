package io.github.multipaxos.seats;

import java.util.List;

/** The results of commands and queries. */
sealed interface Reply {

  record Done() implements Reply {}

  record Conflict(String detail) implements Reply {}

  /** The changes that lead from an empty hall to the present state, or a page of them. */
  record Hall(List<Change> changes) implements Reply {
    List<Change.Seat> seats() {
      return changes.stream()
          .filter(Change.Seat.class::isInstance)
          .map(Change.Seat.class::cast)
          .toList();
    }
  }
}

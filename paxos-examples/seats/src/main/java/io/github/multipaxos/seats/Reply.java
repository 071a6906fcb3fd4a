package io.github.multipaxos.seats;

import java.util.List;

/** The results of commands and queries. */
sealed interface Reply {

  record Done() implements Reply {}

  record Conflict(String detail) implements Reply {}

  /** The changes that lead from an empty hall to the present state. */
  record Hall(List<Change> changes) implements Reply {}
}

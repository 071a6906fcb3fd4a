package io.github.multipaxos.seats;

import io.github.multipaxos.client.RefusedException;

/** The commands, and the one query. */
sealed interface Command {

  /** Keeps a free seat for a person for some seconds, or renews that person's hold. */
  record Hold(long seat, String person, int seconds) implements Command {
    @Override
    public void check() {
      checkSeatAndPerson(seat, person);
      require(seconds >= 1 && seconds <= 600, "a hold lasts 1 to 600 seconds");
    }
  }

  /** Makes a person's hold final. */
  record Book(long seat, String person) implements Command {
    @Override
    public void check() {
      checkSeatAndPerson(seat, person);
    }
  }

  /** Records a run of the job, unless one with a higher token has been recorded. */
  record Report(long token, int instance) implements Command {}

  /** Asks for all seats and the last run of the job. */
  record Show() implements Command {}

  /** Refuses a command that is invalid in every state. */
  default void check() {}

  private static void checkSeatAndPerson(long seat, String person) {
    require(seat >= 1 && seat <= Seats.COUNT, "the seats are 1 to " + Seats.COUNT);
    require(!person.isBlank() && person.length() <= 40, "a name has 1 to 40 characters");
  }

  private static void require(boolean holds, String message) {
    if (!holds) {
      throw new RefusedException(message);
    }
  }
}

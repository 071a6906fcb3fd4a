package io.github.multipaxos.replica.check;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** Says why the running code must not follow one saved release (rule RL7). */
final class Objection extends Exception {

  private static final long serialVersionUID = 1L;

  private final boolean isGivenUp;

  private Objection(String lines, boolean isGivenUp, @Nullable Throwable cause) {
    super(lines, cause, false, false);
    this.isGivenUp = isGivenUp;
  }

  static Objection of(String problem, String remedy, @Nullable Throwable cause) {
    return new Objection("  problem: " + problem + "\n  remedy:  " + remedy, false, cause);
  }

  /** The message of a member has the remedy. */
  static Objection ofMember(String message, @Nullable Throwable cause) {
    return new Objection("  problem: a member would stop: " + message, false, cause);
  }

  /** The remedy for something whose removal the code has declared depends on the other files. */
  static Objection givenUp(String what, @Nullable Throwable cause) {
    return new Objection(
        "  problem: this release has given up " + what + ", which the saved release has used",
        true,
        cause);
  }

  boolean isGivenUp() {
    return isGivenUp;
  }

  /** Returns the failure of the test, with further lines that each begin with a line end. */
  AssertionError toError(Path file, String further) {
    return new AssertionError(
        "This code must not be deployed after the release in "
            + file
            + ".\n"
            + getMessage()
            + further,
        getCause());
  }
}

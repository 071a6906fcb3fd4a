package io.github.multipaxos.table.store;

/** Refuses the function of a migration a write (rule RL8). The status may show its message. */
public final class NewerRowException extends IllegalStateException {

  private static final long serialVersionUID = 1;

  NewerRowException(String row) {
    super(
        "it would replace "
            + row
            + ", which a command has written since the migration began, and which it has not read."
            + " Let a command remove the outdated one of the two rows, and write the new form only"
            + " where hasMigrated(…) is true");
  }
}

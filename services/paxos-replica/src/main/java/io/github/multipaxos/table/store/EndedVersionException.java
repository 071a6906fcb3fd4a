package io.github.multipaxos.table.store;

/** A version of tables on disk can no longer be read (rule ST5). */
public final class EndedVersionException extends IllegalStateException {
  private static final long serialVersionUID = 1L;

  EndedVersionException() {
    super(
        "this version of a table on disk has ended, after ten minutes without a read, an erasure, or the end of its replica; read the table again, or copy the rows that you keep");
  }
}

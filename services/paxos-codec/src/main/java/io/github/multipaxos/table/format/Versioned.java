package io.github.multipaxos.table.format;

/** A view of the state that can leave the state machine without a copy (rule TB10). */
public interface Versioned {

  /** Returns a read-only view of the same kind that keeps the present content. */
  Object version();
}

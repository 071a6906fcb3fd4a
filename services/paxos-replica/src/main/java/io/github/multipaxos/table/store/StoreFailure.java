package io.github.multipaxos.table.store;

import io.github.multipaxos.failure.NotSkippable;
import org.jspecify.annotations.Nullable;

/** Stops a member whose store can no longer be trusted. No command is to blame (rule ST7). */
public final class StoreFailure extends Error implements NotSkippable {

  private static final long serialVersionUID = 1L;

  StoreFailure(String problem, @Nullable Throwable cause) {
    super(
        problem
            + ". The stored data is intact, and a restart rebuilds the tables and their indexes",
        cause);
  }
}

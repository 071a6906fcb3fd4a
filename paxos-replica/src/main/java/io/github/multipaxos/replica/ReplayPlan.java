package io.github.multipaxos.replica;

import io.github.multipaxos.session.SessionLimits;
import io.github.multipaxos.table.Table;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The content of {@link ReplayOptions}.
 *
 * @param stopSlot the first slot that is not applied, or 0 to apply all
 * @param followed the row whose changes are noted, if any
 */
record ReplayPlan(
    long stopSlot, boolean beginsAtNewest, SessionLimits limits, @Nullable Row followed) {

  /** A key, and the function that returns its table from a state. */
  record Row(Function<Object, Table<?, ?>> table, Object key) {}
}

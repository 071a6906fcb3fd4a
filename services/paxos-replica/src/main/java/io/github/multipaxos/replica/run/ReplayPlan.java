package io.github.multipaxos.replica.run;

import io.github.multipaxos.replica.ReplayOptions;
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
public record ReplayPlan(
    long stopSlot, boolean beginsAtNewest, SessionLimits limits, @Nullable Row followed) {

  /** A key, and the function that returns its table from a state. */
  public record Row(Function<Object, Table<?, ?>> table, Object key) {}
}

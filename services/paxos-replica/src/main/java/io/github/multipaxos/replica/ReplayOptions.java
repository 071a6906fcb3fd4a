package io.github.multipaxos.replica;

import io.github.multipaxos.replica.run.ReplayPlan;
import io.github.multipaxos.session.SessionLimits;
import io.github.multipaxos.table.Table;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Says which part of a log {@link TestCluster#from(java.nio.file.Path, java.util.function.Supplier,
 * ReplayOptions) TestCluster.from} replays. Immutable.
 */
public final class ReplayOptions {

  private static final ReplayOptions DEFAULTS =
      new ReplayOptions(0, false, SessionLimits.defaults(), null);

  private final long stopSlot;
  private final boolean beginsAtNewest;
  private final SessionLimits limits;
  private final ReplayPlan.@Nullable Row followed;

  private ReplayOptions(
      long stopSlot,
      boolean beginsAtNewest,
      SessionLimits limits,
      ReplayPlan.@Nullable Row followed) {
    this.followed = followed;
    this.stopSlot = stopSlot;
    this.beginsAtNewest = beginsAtNewest;
    this.limits = limits;
  }

  /** Returns the options that replay as much of the log as the data allows. */
  public static ReplayOptions defaults() {
    return DEFAULTS;
  }

  /**
   * Returns options that end the replay before a slot, so that the cluster has the state which the
   * first command of that slot has found.
   *
   * @throws IllegalArgumentException if the slot is not positive
   */
  public ReplayOptions stopBefore(long slot) {
    if (slot < 1) {
      throw new IllegalArgumentException(
          "stopBefore(…) needs a slot, which is at least 1, but got " + slot);
    }
    return new ReplayOptions(slot, beginsAtNewest, limits, followed);
  }

  /**
   * Returns options that begin at the newest snapshot, as a restart does. They leave out the older
   * commands, which an earlier release may have applied in another way.
   */
  public ReplayOptions fromNewestSnapshot() {
    return new ReplayOptions(stopSlot, true, limits, followed);
  }

  /** Returns options for the data of a cluster that was started with other than default limits. */
  public ReplayOptions sessionLimits(SessionLimits limits) {
    Objects.requireNonNull(limits, "sessionLimits(…) needs limits, which are null");
    return new ReplayOptions(stopSlot, beginsAtNewest, limits, followed);
  }

  /**
   * Returns options that report each {@linkplain Replay#changes change} of one row, as in {@code
   * follow(State::orders, 4711L)}.
   *
   * @param table returns a whole table of the state of a {@link TableMachine}
   */
  @SuppressWarnings("unchecked") // the state of another machine fails at the start of the replay
  public <S, K> ReplayOptions follow(Function<S, Table<K, ?>> table, K key) {
    Objects.requireNonNull(table, "follow(…) needs a table, which is null");
    Objects.requireNonNull(key, "follow(…) needs a key, which is null");
    return new ReplayOptions(
        stopSlot, beginsAtNewest, limits, new ReplayPlan.Row(it -> table.apply((S) it), key));
  }

  ReplayPlan plan() {
    return new ReplayPlan(stopSlot, beginsAtNewest, limits, followed);
  }
}

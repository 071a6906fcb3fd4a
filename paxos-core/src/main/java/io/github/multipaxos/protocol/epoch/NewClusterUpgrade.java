package io.github.multipaxos.protocol.epoch;

import io.github.multipaxos.model.Decree;
import io.github.multipaxos.protocol.slots.RecoveredState;
import io.github.multipaxos.protocol.step.Effects;
import io.github.multipaxos.protocol.step.ProtocolConfig;
import java.util.List;

/**
 * Tracks whether the cluster is new, and is therefore upgraded without the delay (rule M12). It
 * then has its id before its members change for the first time.
 */
public final class NewClusterUpgrade {

  /**
   * How long the members' reports may take, in election timeouts. Applications propose as soon as
   * they have started, so the first commands are usually chosen before the reports arrive.
   */
  private static final int WINDOW_TIMEOUTS = 2;

  /**
   * Until it has its id, a cluster counts as new for this part of the delay. The member that is
   * started last answers only after it has listened for an existing cluster, which takes seconds
   * whatever the election timeout is, and the first leader may be replaced meanwhile.
   */
  private static final int FOUNDING_PARTS_OF_DELAY = 10;

  private static final long NEVER = -1;

  private final boolean wasNew;
  private final long windowTicks;
  private final long foundingTicks;

  /** The last slot of the chosen prefix while no command is in it; {@link #NEVER} afterwards. */
  private long unusedThrough;

  private long ledUnusedTick = NEVER;
  private long sawUnusedTick = NEVER;
  private long firstLeaderTick = NEVER;

  public NewClusterUpgrade(ProtocolConfig config, RecoveredState recovered) {
    this.wasNew = config.upgrades().isImmediateWhenNew() && !recovered.isUsed();
    this.windowTicks = (long) WINDOW_TIMEOUTS * config.timing().electionTicks();
    this.foundingTicks = config.upgrades().delayTicks() / FOUNDING_PARTS_OF_DELAY;
    this.unusedThrough = wasNew ? recovered.chosenThrough() : NEVER;
  }

  /** Records the decrees that a step has added to the chosen prefix, and who leads after it. */
  public void afterStep(
      List<Effects.ChosenDecree> chosen,
      long chosenThrough,
      boolean hasLeader,
      boolean isLeader,
      long tick) {
    if (hasLeader && firstLeaderTick == NEVER) {
      firstLeaderTick = tick;
    }
    if (unusedThrough == NEVER) {
      return;
    }
    if (hasLeader) {
      sawUnusedTick = tick;
    }
    // Slots that are not delivered, such as those of a snapshot, may have commands too.
    boolean isUnused =
        unusedThrough + chosen.size() == chosenThrough
            && chosen.stream().noneMatch(it -> it.decree() instanceof Decree.CommandBatch);
    unusedThrough = isUnused ? chosenThrough : NEVER;
    if (isUnused && isLeader) {
      ledUnusedTick = tick;
    }
  }

  /** Returns whether the cluster had no command a short time ago. */
  public boolean skipsDelay(long epoch, long tick) {
    return (ledUnusedTick != NEVER && tick - ledUnusedTick < windowTicks)
        || (epoch == 0 && sawUnusedTick != NEVER && tick - sawUnusedTick < foundingTicks);
  }

  /** Returns whether the first leader may still be about to upgrade the cluster. */
  public boolean isExpected(long tick) {
    return wasNew && (firstLeaderTick == NEVER || tick - firstLeaderTick < windowTicks);
  }
}

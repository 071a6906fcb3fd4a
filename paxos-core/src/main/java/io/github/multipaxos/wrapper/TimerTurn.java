package io.github.multipaxos.wrapper;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What a leader's tick says about the timers of tables, from level 14 on (rule BD12). Only the
 * leader's measure of their cost decides it, so it is in the log.
 *
 * @param timers how many due timers the tick may fire. From level 15 on, a turn with repeats says
 *     here how many timers may share them
 * @param repeats how often it may fire those again that have not advanced
 * @param holdsBack whether the commands after it leave all timers to the ticks
 * @param triedMillis from level 15 on, the last deadline that the trial of this turn has reached;
 *     otherwise {@link #UNBOUNDED}
 * @param triedSlot from level 15 on, the slot after which the trial ran, if commands may have fired
 *     its repeats since; otherwise 0
 */
public record TimerTurn(
    int timers, int repeats, boolean holdsBack, long triedMillis, long triedSlot) {

  /** The {@code triedMillis} of a turn that may fire timers of any deadline. */
  public static final long UNBOUNDED = Long.MAX_VALUE;

  /** Stands for a tick that says nothing. */
  public static final TimerTurn PLAIN = new TimerTurn(-1, 0, false);

  /**
   * The {@linkplain MachineParts part} of a state machine whose timers take turns with its
   * commands.
   */
  public interface Taker {

    /**
     * Called before the timers of each request.
     *
     * @param turn null if the request is no tick
     */
    void onRequest(@Nullable TimerTurn turn);

    /** Returns whether commands fire no timers at present. That is a part of the state. */
    boolean isHeldBack();

    /** Called when a snapshot is restored. */
    void setHeldBack(boolean isHeldBack);

    /** Returns the turn to propose now; empty while commands have theirs. Called by any thread. */
    Optional<TimerTurn> next();
  }

  public TimerTurn(int timers, int repeats, boolean holdsBack) {
    this(timers, repeats, holdsBack, UNBOUNDED, 0);
  }

  /** Returns whether the turn says how far its trial has reached. */
  public boolean isBounded() {
    return triedMillis != UNBOUNDED || triedSlot != 0;
  }

  /**
   * Returns the repeats that are left of the trial in a slot. Each slot in between may have fired
   * two steps of each job: one that was late, and one that this has scheduled for the present time.
   */
  public int repeatsIn(long slot) {
    long between = triedSlot == 0 ? 0 : Math.clamp(slot - triedSlot - 1, 0, repeats);
    return (int) Math.max(0, repeats - 2 * between * timers);
  }

  public boolean isPlain() {
    return timers < 0;
  }
}

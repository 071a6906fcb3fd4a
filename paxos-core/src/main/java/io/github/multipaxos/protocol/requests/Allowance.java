package io.github.multipaxos.protocol.requests;

import io.github.multipaxos.protocol.step.Event;

/** Counts how many commands a leader may propose while a member paces the writers (rule C11). */
final class Allowance {

  /** What is left unused lapses after this many ticks, so that idleness saves up no burst. */
  private static final int SAVED_TICKS = 5;

  /** Urgent commands lower the allowance of at most so many later ticks. */
  private static final int OWED_TICKS = 50;

  private double perTick = Event.Pace.UNLIMITED.commandsPerTick();
  private double sparePerTick; // the part above the floor
  private double credit;
  private double owed; // for urgent commands
  private long creditedTick;

  void onPace(Event.Pace pace, long tick) {
    if (!isLimited()) {
      credit = 0;
      owed = 0;
      creditedTick = tick;
    }
    perTick = pace.commandsPerTick();
    sparePerTick = isLimited() ? perTick - pace.floorPerTick() : 0;
  }

  boolean isLimited() {
    return Double.isFinite(perTick);
  }

  /** Returns how many commands may be proposed now. Called only while there is a limit. */
  int available(long tick) {
    long ticks = tick - creditedTick;
    double repaid = Math.min(owed, sparePerTick * ticks);
    owed -= repaid;
    credit = Math.min(credit + perTick * ticks - repaid, 1 + SAVED_TICKS * perTick);
    creditedTick = tick;
    return (int) credit;
  }

  void spend(int commands) {
    credit -= commands;
  }

  /**
   * Counts commands that have passed the limit. The pacing member must apply them too, so the other
   * commands make room for them, but only down to the floor.
   */
  void spendOnUrgent(int commands) {
    owed = Math.min(owed + commands, OWED_TICKS * sparePerTick);
  }
}

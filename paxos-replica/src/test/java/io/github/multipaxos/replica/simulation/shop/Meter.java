package io.github.multipaxos.replica.simulation.shop;

import io.github.multipaxos.Moment;

/** Learns from a shop what its work would cost, and which timers have fired. */
public interface Meter {

  /** The kinds of timer. */
  enum Timer {
    HOLD,
    REMINDER,
    SEAT
  }

  /** Notes that a call has read or written so many rows. */
  void touch(int rows);

  /** Notes that a call has computed over so many bytes. */
  void compute(long bytes);

  /** Notes a replaced or removed value, which the undo of the call keeps in the heap. */
  void replace(long bytes);

  /** Notes a timer. The key of a hold is the name, a slash and the article. */
  void onTimer(Timer kind, Object key, Moment at);
}

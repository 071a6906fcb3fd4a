package io.github.multipaxos.replica.simulation.shop;

import io.github.multipaxos.Moment;

/** Learns from a shop what its work would cost, and which timers have fired. */
public interface Meter {

  /** The kinds of timer. */
  enum Timer {
    HOLD,
    REMINDER,
    SEAT,
    JOB
  }

  /** Notes that a call has read or written so many rows. */
  void touch(int rows);

  /** Notes that a call has computed over so many bytes. */
  void compute(long bytes);

  /** Notes other work of a call. */
  void work(long nanos);

  /**
   * Notes a write of a row that may be large.
   *
   * @param oldBytes the size of its old value, which the undo and the versions keep in the heap
   */
  void write(Object row, long oldBytes);

  /** Notes the key of a new row, and the object that its table has kept. */
  void onKey(Object given, Object kept);

  /**
   * Notes a timer. The key of a hold is the name, a slash and the article, and that of a job is its
   * row.
   */
  void onTimer(Timer kind, Object key, Moment at);
}

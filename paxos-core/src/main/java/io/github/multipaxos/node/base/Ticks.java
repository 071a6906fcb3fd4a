package io.github.multipaxos.node.base;

import io.github.multipaxos.protocol.step.Event;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** Converts monotonic clock readings and durations to ticks. */
public final class Ticks {

  private final TimeSource time;
  private final long tickNanos;
  private volatile long startNanos;

  public Ticks(Duration tick, TimeSource time) {
    this.time = time;
    this.tickNanos = tick.toNanos();
    start();
  }

  /**
   * Starts counting ticks from 0. Called right before the node starts to run, and never after that.
   */
  public void start() {
    startNanos = time.nanos();
  }

  /**
   * As {@link #start}, but so that the ticks of all replicas begin together, and one wake-up of
   * their thread serves them all. The clock stands until then: to begin earlier would shorten the
   * waits after a restart, on which leases rely.
   */
  public void startAligned() {
    long now = time.nanos();
    startNanos = now + Math.floorMod(-now, tickNanos);
  }

  /** Returns the current tick, counted from the start of the node. */
  public long now() {
    return sinceStart() / tickNanos;
  }

  /** Converts a reading of {@link #nanos} to a tick number. */
  public long at(long nanos) {
    return (nanos - startNanos) / tickNanos;
  }

  /** Returns the current time as an event for the protocol core. */
  public Event.Tick event() {
    long nanos = sinceStart();
    return new Event.Tick(nanos / tickNanos, nanos / 1_000_000, time.wallMillis());
  }

  /** Returns the time until the next tick, in nanoseconds. */
  public long nanosUntilNext() {
    return tickNanos - Math.floorMod(time.nanos() - startNanos, tickNanos);
  }

  private long sinceStart() {
    return Math.max(0, time.nanos() - startNanos);
  }

  /** Returns the monotonic clock in nanoseconds, for deadlines that are not measured in ticks. */
  public long nanos() {
    return time.nanos();
  }

  /**
   * Returns the time until the given tick begins, in nanoseconds; zero or negative if it has begun.
   */
  public long nanosUntil(long tick) {
    return tick * tickNanos - sinceStart();
  }

  /** Returns the number of whole ticks in a duration. */
  public long within(Duration duration) {
    return duration.toNanos() / tickNanos;
  }

  /** Returns a duration in ticks, rounded up, at least one. */
  public int of(Duration duration) {
    long ticks = (TimeUnit.NANOSECONDS.convert(duration) - 1) / tickNanos + 1; // saturates
    return Math.toIntExact(Math.max(1, Math.min(ticks, Integer.MAX_VALUE / 4)));
  }
}

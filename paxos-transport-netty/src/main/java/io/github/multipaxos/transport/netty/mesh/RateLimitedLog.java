package io.github.multipaxos.transport.netty.mesh;

import io.github.multipaxos.logging.LogContext;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.event.Level;

/**
 * Writes at most one log line of each kind per interval, and counts the suppressed ones. Otherwise
 * any program that can connect to a node could fill the node's disk with log lines.
 *
 * <p>A kind is a rate-limiting key that the caller chooses. Keep the number of kinds small, because
 * their entries are never evicted. Thread-safe.
 */
final class RateLimitedLog {

  private final Logger log;
  private final long intervalNanos;
  private final LongSupplier nanos;
  private final Map<String, Throttle> kinds;
  private final boolean isShared;
  private final @Nullable String group;

  private static final class Throttle {
    private long lastNanos;
    private long suppressed;
    private boolean isCleared;
  }

  RateLimitedLog(Logger log, Duration interval, LongSupplier nanos) {
    this.log = log;
    this.intervalNanos = interval.toNanos();
    this.nanos = nanos;
    this.kinds = new HashMap<>();
    this.isShared = false;
    this.group = null;
  }

  private RateLimitedLog(RateLimitedLog host, @Nullable String group) {
    this.log = host.log;
    this.intervalNanos = host.intervalNanos;
    this.nanos = host.nanos;
    this.kinds = host.kinds;
    this.isShared = true;
    this.group = group;
  }

  /** Returns a log that shares its limits with this one, and names the group unless it is null. */
  RateLimitedLog sharedWith(@Nullable String group) {
    return new RateLimitedLog(this, group);
  }

  /** Logs an error, unless a line of this kind was written within the interval. */
  void error(String kind, String line) {
    write(Level.ERROR, kind, line);
  }

  /** Logs a warning, unless a line of this kind was written within the interval. */
  void warn(String kind, String line) {
    write(Level.WARN, kind, line);
  }

  /**
   * Logs a condition that is usually transient. The first call for a kind logs at INFO. Later calls
   * log at WARN, at most once per interval.
   */
  void infoThenWarn(String kind, String line) {
    write(isRepeated(kind) ? Level.WARN : Level.INFO, kind, line);
  }

  /**
   * Logs the end of a connection. A host that is being added has yet to learn the id under which it
   * is called, so between hosts a wrong target warns only if it goes on.
   */
  void closed(CloseReason reason, String kind, String line) {
    if (isShared && reason.isWrongTarget()) {
      infoThenWarn("early " + kind, line);
    } else {
      warn(kind, line);
    }
  }

  /** Returns whether {@link #infoThenWarn} would log at WARN. */
  boolean isRepeated(String kind) {
    synchronized (kinds) {
      Throttle known = kinds.get(kind);
      return known != null && !known.isCleared;
    }
  }

  /**
   * Clears a condition that {@link #infoThenWarn} has logged, so that its next occurrence is logged
   * at INFO again. A shared log still waits for the end of the interval: otherwise groups that
   * succeed and groups that fail would take turns.
   */
  void reset(String kind) {
    synchronized (kinds) {
      Throttle known = isShared ? kinds.get(kind) : kinds.remove(kind);
      if (known != null) {
        known.isCleared = true;
      }
    }
  }

  /** Acts as if a line of this kind had just been written. */
  void postpone(String kind) {
    Throttle written = new Throttle();
    written.lastNanos = nanos.getAsLong();
    synchronized (kinds) {
      kinds.put(kind, written);
    }
  }

  private void write(Level level, String kind, String line) {
    synchronized (kinds) {
      if (group == null) {
        writeIfDue(level, kind, line);
      } else {
        LogContext.run(group, () -> writeIfDue(level, kind, line));
      }
    }
  }

  private void writeIfDue(Level level, String kind, String line) {
    long now = nanos.getAsLong();
    Throttle known = kinds.get(kind);
    if (known == null) {
      known = new Throttle();
      kinds.put(kind, known);
    } else if (now - known.lastNanos < intervalNanos) {
      known.suppressed++;
      return;
    }
    log.atLevel(level).log(known.suppressed == 0 ? line : line + " suppressed=" + known.suppressed);
    known.lastNanos = now;
    known.suppressed = 0;
    known.isCleared = false;
  }
}

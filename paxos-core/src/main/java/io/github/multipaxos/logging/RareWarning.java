package io.github.multipaxos.logging;

import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/** A warning that every command could cause, and that is logged once a minute. Thread-safe. */
public final class RareWarning {

  private static final long PAUSE_NANOS = TimeUnit.MINUTES.toNanos(1);

  private final Logger log;
  private long nextNanos = System.nanoTime();
  private long omitted;

  /** Creates a warning for the logger of a class. */
  public RareWarning(Class<?> source) {
    this.log = AsyncLogger.of(source);
  }

  /** Logs the warning, or counts it if the last one was recent. */
  public synchronized void log(String message, @Nullable Throwable cause) {
    long now = System.nanoTime();
    if (now - nextNanos < 0) {
      omitted++;
      return;
    }
    log.warn(message + " omitted=" + omitted, cause);
    nextNanos = now + PAUSE_NANOS;
    omitted = 0;
  }
}

package io.github.multipaxos.logging;

import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.Marker;
import org.slf4j.event.Level;
import org.slf4j.helpers.LegacyAbstractLogger;
import org.slf4j.helpers.MessageFormatter;

/**
 * A logger that never blocks its caller. An appender of the logging backend may block forever, for
 * instance when it writes to a pipe that no process reads. A node thread that called the appender
 * directly would then stop processing proposals.
 *
 * <p>The calling thread formats each log line. One background thread, shared by all loggers, writes
 * the lines. At most 1,024 lines are queued; beyond that the oldest are dropped, and a warning
 * reports how many. All code of the library logs through this class; the build checks this.
 */
public final class AsyncLogger extends LegacyAbstractLogger {

  private static final long serialVersionUID = 1L;
  private static final LogQueue SHARED = new LogQueue("paxos-logging", 1024);

  private final transient Logger target;
  private final transient LogQueue queue;

  AsyncLogger(Logger target, LogQueue queue) {
    this.name = target.getName();
    this.target = target;
    this.queue = queue;
  }

  /** Returns the logger for a class. */
  public static Logger of(Class<?> type) {
    return of(type.getName());
  }

  /** Returns the logger with the given name. */
  public static Logger of(String name) {
    return new AsyncLogger(LoggerFactory.getLogger(name), SHARED);
  }

  /**
   * Waits, for at most {@code limit}, until the lines logged so far are written. Call this before
   * the process exits, so that the last lines are not lost.
   */
  public static void flush(Duration limit) {
    SHARED.flush(limit);
  }

  @Override
  protected void handleNormalizedLoggingCall(
      Level level, Marker marker, String pattern, Object[] arguments, Throwable cause) {
    String message = MessageFormatter.basicArrayFormat(pattern, arguments);
    queue.add(() -> write(level, message, cause));
  }

  private void write(Level level, String message, Throwable cause) {
    long dropped = queue.takeDropped();
    if (dropped > 0) {
      target.warn("dropped log lines because the appender is too slow count={}", dropped);
    }
    target.atLevel(level).setCause(cause).log(message);
  }

  @Override
  protected String getFullyQualifiedCallerName() {
    return AsyncLogger.class.getName();
  }

  @Override
  public boolean isTraceEnabled() {
    return target.isTraceEnabled();
  }

  @Override
  public boolean isDebugEnabled() {
    return target.isDebugEnabled();
  }

  @Override
  public boolean isInfoEnabled() {
    return target.isInfoEnabled();
  }

  @Override
  public boolean isWarnEnabled() {
    return target.isWarnEnabled();
  }

  @Override
  public boolean isErrorEnabled() {
    return target.isErrorEnabled();
  }
}

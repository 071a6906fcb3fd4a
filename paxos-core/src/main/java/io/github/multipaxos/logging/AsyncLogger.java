package io.github.multipaxos.logging;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Supplier;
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
  private static final ThreadLocal<Consumer<String>> DIVERSION = new ThreadLocal<>();
  private static final AtomicInteger GROUPS = new AtomicInteger();
  private static volatile boolean hasHadGroups;

  /** Loaded only in a process with groups. */
  private static final class Summary {
    static final LogSummary ALL = new LogSummary();
  }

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
    if (hasHadGroups) {
      Summary.ALL.writeAll();
    }
    flushQueued(limit);
  }

  /** As {@link #flush}, but leaves out the lines that wait for those of other groups. */
  public static void flushQueued(Duration limit) {
    SHARED.flush(limit);
  }

  /**
   * Counts the groups that start, or with a negative number those that stop. While there are
   * several, their similar lines wait for {@link #writeSummaries}, and become one.
   */
  public static void countGroups(int more) {
    hasHadGroups = true;
    GROUPS.addAndGet(more);
  }

  /** Writes the lines of groups that have waited long enough. Called several times a second. */
  public static void writeSummaries(long nanos) {
    Summary.ALL.writeDue(nanos);
  }

  /**
   * Runs a task, during which the calling thread logs nothing: its warnings and errors go to {@code
   * lines}. Other threads are not affected.
   */
  public static <T> T diverted(Consumer<String> lines, Supplier<T> task) {
    Consumer<String> outer = DIVERSION.get();
    DIVERSION.set(lines);
    try {
      return task.get();
    } finally {
      if (outer == null) {
        DIVERSION.remove();
      } else {
        DIVERSION.set(outer);
      }
    }
  }

  private static boolean isDiverted() {
    return DIVERSION.get() != null;
  }

  @Override
  protected void handleNormalizedLoggingCall(
      Level level, Marker marker, String pattern, Object[] arguments, Throwable cause) {
    String message = MessageFormatter.basicArrayFormat(pattern, arguments);
    if (isDiverted()) {
      DIVERSION.get().accept(level + " " + message + (cause == null ? "" : ": " + cause));
    } else {
      add(level, message, cause, LogContext.group());
    }
  }

  private void add(Level level, String message, Throwable cause, String group) {
    if (group.isEmpty()) {
      queue.add(() -> write(level, message, cause));
    } else if (cause != null || level.toInt() < Level.INFO.toInt() || GROUPS.get() < 2) {
      if (hasHadGroups && level.toInt() >= Level.INFO.toInt()) {
        Summary.ALL.writeLinesOf(group); // or "is ready" could follow "closed"
      }
      queue.add(() -> write(level, message + " group=" + group, cause));
    } else {
      if (target.isDebugEnabled()) { // the summary has the details of one group only
        add(Level.DEBUG, message, null, group);
      }
      Consumer<String> log = line -> queue.add(() -> write(level, line, null));
      Summary.ALL.add(name + level, message, group, level != Level.INFO, log, System.nanoTime());
    }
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
    return target.isTraceEnabled() && !isDiverted();
  }

  @Override
  public boolean isDebugEnabled() {
    return target.isDebugEnabled() && !isDiverted();
  }

  @Override
  public boolean isInfoEnabled() {
    return target.isInfoEnabled() && !isDiverted();
  }

  @Override
  public boolean isWarnEnabled() {
    return target.isWarnEnabled() || isDiverted();
  }

  @Override
  public boolean isErrorEnabled() {
    return target.isErrorEnabled() || isDiverted();
  }
}

package io.github.multipaxos.server;

import ch.qos.logback.classic.AsyncAppender;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs in the background, but only in the process of a server. Another program that has this jar on
 * its class path finds its {@code logback.xml} too. Nothing would stop the thread there, and it
 * would keep that program's class loader in memory.
 */
public final class ServerAppender extends AsyncAppender {

  private volatile boolean hasThread;

  /** Called by Logback. */
  public ServerAppender() {}

  /** Starts the thread, unless the operator's own configuration has no such appender. */
  static void startThread() {
    if (LoggerFactory.getILoggerFactory() instanceof LoggerContext logging
        && logging.getLogger(Logger.ROOT_LOGGER_NAME).getAppender("background")
            instanceof ServerAppender appender) {
      appender.moveToBackground();
    }
  }

  private void moveToBackground() {
    if (!hasThread) {
      super.start();
      hasThread = true;
    }
  }

  /** Leaves the start to {@link #startThread}. */
  @Override
  public void start() {}

  @Override
  public void doAppend(ILoggingEvent event) {
    if (hasThread) {
      super.doAppend(event);
    } else {
      iteratorForAppenders().forEachRemaining(it -> it.doAppend(event));
    }
  }
}

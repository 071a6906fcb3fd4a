package io.github.multipaxos.system;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.github.multipaxos.logging.AsyncLogger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.slf4j.LoggerFactory;

/** Collects the library's lines from INFO up, and the warnings of all other code in the process. */
final class CapturedLog extends AppenderBase<ILoggingEvent> implements AutoCloseable {

  private final BlockingQueue<String> lines = new LinkedBlockingQueue<>();
  private final Logger root = (Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME);
  private final Logger library = (Logger) LoggerFactory.getLogger("io.github.multipaxos");
  private final Level before = library.getLevel();

  static CapturedLog begin() {
    CapturedLog log = new CapturedLog();
    log.take(); // writes the last lines of an earlier test
    log.start();
    log.root.addAppender(log);
    log.library.addAppender(log);
    log.library.setAdditive(false);
    log.library.setLevel(Level.INFO);
    return log;
  }

  @Override
  protected void append(ILoggingEvent event) {
    lines.add(event.getLevel() + " " + event.getFormattedMessage());
  }

  /** Returns the lines since the last call, each after its level. */
  List<String> take() {
    AsyncLogger.flush(Duration.ofMinutes(1));
    List<String> taken = new ArrayList<>();
    lines.drainTo(taken);
    return taken;
  }

  @Override
  public void close() {
    library.setLevel(before);
    library.setAdditive(true);
    library.detachAppender(this);
    root.detachAppender(this);
  }
}

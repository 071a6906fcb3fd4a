package io.github.multipaxos.logging;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.slf4j.Logger;
import org.slf4j.Marker;
import org.slf4j.event.Level;
import org.slf4j.helpers.LegacyAbstractLogger;
import org.slf4j.helpers.MessageFormatter;

@Timeout(30)
class AsyncLoggerTest {

  private static final Duration LIMIT = Duration.ofSeconds(20);

  private final CountDownLatch unread = new CountDownLatch(1);
  private final List<String> lines = new CopyOnWriteArrayList<>();
  private final LogQueue queue = new LogQueue("test-logging", 3);

  /** Blocks its first line until a test reads, as a full pipe does. */
  private final class BlockingLogger extends LegacyAbstractLogger {
    private static final long serialVersionUID = 1L;

    @Override
    protected void handleNormalizedLoggingCall(
        Level level, Marker marker, String pattern, Object[] arguments, Throwable cause) {
      try {
        unread.await();
      } catch (InterruptedException e) {
        throw new AssertionError(e);
      }
      String suffix = cause == null ? "" : " " + cause.getMessage();
      lines.add(level + " " + MessageFormatter.basicArrayFormat(pattern, arguments) + suffix);
    }

    @Override
    protected String getFullyQualifiedCallerName() {
      return "";
    }

    @Override
    public String getName() {
      return "test";
    }

    @Override
    public boolean isTraceEnabled() {
      return false;
    }

    @Override
    public boolean isDebugEnabled() {
      return false;
    }

    @Override
    public boolean isInfoEnabled() {
      return true;
    }

    @Override
    public boolean isWarnEnabled() {
      return true;
    }

    @Override
    public boolean isErrorEnabled() {
      return true;
    }
  }

  private final Logger logger = new AsyncLogger(new BlockingLogger(), queue);

  @Test
  void divertsOnlyTheCallingThreadAndOnlyDuringTheTask() {
    unread.countDown();
    Logger logger = new AsyncLogger(new BlockingLogger(), queue);
    List<String> diverted = new CopyOnWriteArrayList<>();

    AsyncLogger.diverted(
        diverted::add,
        () -> {
          logger.info("started");
          logger.error("disk {} fails", 1);
          return CompletableFuture.runAsync(
                  () -> logger.warn("real"), task -> new Thread(task).start())
              .join();
        });
    logger.warn("later");

    assertThat(queue.flush(LIMIT)).isTrue();
    assertThat(diverted).containsExactly("ERROR disk 1 fails");
    assertThat(lines).containsExactly("WARN real", "WARN later");
  }

  @Test
  void neverWaitsForTheAppender() {
    for (int i = 0; i < 1000; i++) {
      logger.info("line={}", i);
    }
    assertThat(lines).isEmpty();
    unread.countDown();
  }

  @Test
  void dropsTheOldestLinesAndSaysHowMany() {
    logger.info("line={}", 0); // taken by the writer, or the oldest in the queue
    for (int i = 1; i <= 10; i++) {
      logger.info("line={}", i);
    }
    unread.countDown();

    assertThat(queue.flush(LIMIT)).isTrue();
    assertThat(lines).contains("INFO line=9", "INFO line=10").doesNotContain("INFO line=5");
    assertThat(lines).filteredOn(it -> it.startsWith("WARN dropped log lines")).isNotEmpty();
  }

  @Test
  void formatsOnTheCallersThreadAndKeepsTheCause() {
    StringBuilder mutable = new StringBuilder("before");
    logger.warn("state={} braces={}", mutable, "{}", new IllegalStateException("why"));
    mutable.append(" after");
    logger.atError().log("fluent");
    logger.debug("not enabled");
    unread.countDown();

    assertThat(queue.flush(LIMIT)).isTrue();
    assertThat(lines).containsExactly("WARN state=before braces={} why", "ERROR fluent");
  }

  @Test
  void stopsWaitingForAnAppenderThatHangs() {
    logger.error("last words");

    assertThat(queue.flush(Duration.ofMillis(1))).isFalse();
    unread.countDown();
  }
}

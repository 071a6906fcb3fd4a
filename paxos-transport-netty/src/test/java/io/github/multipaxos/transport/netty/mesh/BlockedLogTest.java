package io.github.multipaxos.transport.netty.mesh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.github.multipaxos.message.ReadIndexRequest;
import io.github.multipaxos.model.Members;
import io.github.multipaxos.transport.netty.Loopback;
import io.github.multipaxos.transport.netty.NettyOptions;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.slf4j.LoggerFactory;

/** An appender may block for ever, as one that writes to a pipe without a reader. */
@Isolated // blocks the log
class BlockedLogTest {

  private static final Duration LIMIT = Duration.ofSeconds(30);

  private final Logger logger =
      (Logger) LoggerFactory.getLogger("io.github.multipaxos.transport.netty");
  private final Level before = logger.getLevel();
  private final CountDownLatch blocked = new CountDownLatch(1);
  private final CountDownLatch unblocked = new CountDownLatch(1);
  private final AppenderBase<ILoggingEvent> appender =
      new AppenderBase<>() {
        @Override
        protected void append(ILoggingEvent event) {
          blocked.countDown();
          try {
            if (!unblocked.await(2 * LIMIT.toSeconds(), TimeUnit.SECONDS)) {
              unblocked.countDown(); // a node that waits for the log fails this test, not the build
            }
          } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
          }
        }
      };

  @BeforeEach
  void block() {
    appender.start();
    logger.setLevel(Level.DEBUG);
    logger.addAppender(appender);
  }

  @AfterEach
  void unblock() {
    unblocked.countDown();
    logger.detachAppender(appender);
    logger.setLevel(before);
  }

  @Test
  void peersConnectAndTalkWhileNoLineCanBeWritten() throws Exception {
    Members members = Loopback.members(2);
    try (TestNode one = TestNode.start(members, NettyOptions.defaults(), 1, 1);
        TestNode two = TestNode.start(members, NettyOptions.defaults(), 2, 1)) {
      await().atMost(LIMIT).until(() -> one.isConnected(2) && two.isConnected(1));
      one.sendNow(2, new ReadIndexRequest(1, 1));
      await().atMost(LIMIT).until(() -> two.receivedCount() == 1);
    }
    assertThat(blocked.await(LIMIT.toSeconds(), TimeUnit.SECONDS)).isTrue();
    assertThat(unblocked.getCount()).isEqualTo(1);
  }
}

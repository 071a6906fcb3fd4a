package io.github.multipaxos.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.github.multipaxos.Moment;
import io.github.multipaxos.replica.Replica;
import io.github.multipaxos.replica.TableMachine;
import io.github.multipaxos.table.Cell;
import io.github.multipaxos.testkit.cluster.ClusterFixture;
import java.io.IOException;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** A flood of commands that throw must not become a flood of log lines. */
class FailingCommandsTest {

  private static final int ROUNDS = 1000 / Integer.getInteger("tests.oneIn", 1);

  record Divide(long by) {}

  record State(Cell<Long> last) {}

  static final class Dividing extends TableMachine<State, Divide, Long> {
    @Override
    public Long apply(Divide command, Moment at) {
      state().last().set(command.by());
      return 60 / command.by();
    }
  }

  @Test
  void theLogHasAtMostOneStackAMinute() throws IOException {
    Queue<ILoggingEvent> lines = new ConcurrentLinkedQueue<>();
    var appender =
        new AppenderBase<ILoggingEvent>() {
          @Override
          protected void append(ILoggingEvent line) {
            if (line.getFormattedMessage().contains(Divide.class.getName())) {
              lines.add(line);
            }
          }
        };
    Logger log = (Logger) LoggerFactory.getLogger(Replica.class.getPackageName());
    Level level = log.getLevel();
    log.setLevel(Level.WARN);
    appender.start();
    log.addAppender(appender);
    long began = System.nanoTime();
    try (var replica = Replica.builder(new Dividing()).node(ClusterFixture::alone).start()) {
      replica.whenReady().join();
      for (int round = 0; round < ROUNDS; round++) {
        Stream.generate(() -> replica.propose(new Divide(0), Duration.ofMinutes(1)))
            .limit(100)
            .map(it -> it.exceptionally(failure -> 0L))
            .toList()
            .forEach(CompletableFuture::join);
      }

      assertThat(replica.propose(new Divide(5)).join()).isEqualTo(12);
      assertThat(replica.node().details().warnings().toString())
          .contains("started: " + 100 * ROUNDS + ".");
      await().until(() -> !lines.isEmpty());
    } finally {
      log.detachAppender(appender);
      log.setLevel(level);
    }
    assertThat((long) lines.size())
        .isBetween(1L, 1 + Duration.ofNanos(System.nanoTime() - began).toMinutes());
    assertThat(lines.element().getThrowableProxy().getClassName()).endsWith("ArithmeticException");
  }
}

package io.github.multipaxos.transport.netty.mesh;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.transport.netty.NettyTransport;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.slf4j.LoggerFactory;

@Isolated // captures the log
class RateLimitedLogTest {

  private final AtomicLong nanos = new AtomicLong(Long.MAX_VALUE - 5); // time may wrap around
  private final RateLimitedLog log =
      new RateLimitedLog(
          LoggerFactory.getLogger(NettyTransport.class), Duration.ofSeconds(1), nanos::get);

  @Test
  void writesOneLineOfAKindInAnInterval() {
    try (LogCapture capture = LogCapture.begin()) {
      for (int i = 0; i < 100; i++) {
        log.warn("noise", "noise " + i);
      }

      assertThat(capture.lines("noise")).containsExactly("WARN noise 0");
    }
  }

  @Test
  void countsTheLinesThatItLeavesOut() {
    try (LogCapture capture = LogCapture.begin()) {
      log.warn("noise", "noise 0");
      log.warn("noise", "noise 1");
      log.warn("noise", "noise 2");
      nanos.addAndGet(Duration.ofSeconds(1).toNanos());

      log.warn("noise", "noise 3");

      assertThat(capture.lines("noise"))
          .containsExactly("WARN noise 0", "WARN noise 3 suppressed=2");
    }
  }

  @Test
  void warnsOnlyOfWhatLasts() {
    try (LogCapture capture = LogCapture.begin()) {
      log.infoThenWarn("fog", "fog 0");
      log.infoThenWarn("fog", "fog 1");
      log.reset("fog");
      log.infoThenWarn("fog", "fog 2");
      nanos.addAndGet(Duration.ofSeconds(1).toNanos());
      log.infoThenWarn("fog", "fog 3");

      assertThat(capture.lines("fog")).containsExactly("INFO fog 0", "INFO fog 2", "WARN fog 3");
    }
  }

  @Test
  void limitsEachKindForItself() {
    try (LogCapture capture = LogCapture.begin()) {
      log.warn("noise", "noise");
      log.infoThenWarn("smoke", "smoke {}");

      assertThat(capture.lines("")).containsExactly("WARN noise", "INFO smoke {}");
    }
  }
}

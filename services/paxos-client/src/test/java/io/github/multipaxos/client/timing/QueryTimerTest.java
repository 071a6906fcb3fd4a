package io.github.multipaxos.client.timing;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.logging.AsyncLogger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** The log line of a query that keeps its thread after its timeout. */
class QueryTimerTest {

  private final AtomicLong nanos = new AtomicLong();
  private final RequestTimes times = new RequestTimes();

  QueryTimerTest() {
    times.attach("shop", nanos::get, Duration.ZERO);
  }

  /** Returns a query that the thread "pool" has run for longer than it has waited. */
  private QueryTimer running() throws InterruptedException {
    long before = System.nanoTime();
    QueryTimer timer = new QueryTimer(times, times.pooled("Find"));
    Thread thread = new Thread(timer::beginRun, "pool");
    thread.start();
    thread.join();
    long until = 2 * System.nanoTime() - before;
    while (System.nanoTime() - until <= 0) {
      Thread.onSpinWait();
    }
    return timer;
  }

  private static List<String> timeOut(QueryTimer timer) {
    List<String> lines = new ArrayList<>();
    return AsyncLogger.diverted(
        lines::add,
        () -> {
          timer.count(RequestOutcome.TIMEOUT, RequestType.NO_CODE);
          return lines;
        });
  }

  @Test
  void logsTheThreadOnceInTenSeconds() throws InterruptedException {
    assertThat(timeOut(running()))
        .singleElement()
        .asString()
        .matches(
            "WARN a query has been running for \\d+ms type=Find cluster=shop: .*stack trace of pool");
    assertThat(timeOut(running())).isEmpty();

    nanos.addAndGet(Duration.ofSeconds(10).toNanos());

    assertThat(timeOut(running())).hasSize(1);
  }

  @Test
  void logsNoQueryThatHasNoThread() throws InterruptedException {
    QueryTimer ended = running();
    ended.endRun();

    assertThat(timeOut(ended)).isEmpty();
    assertThat(timeOut(new QueryTimer(times, times.pooled("Find")))).isEmpty();
  }
}

package io.github.multipaxos.operations;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.client.timing.RequestOutcome;
import io.github.multipaxos.client.timing.RequestTimes;
import io.github.multipaxos.client.timing.RequestType;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class RequestReportTest {

  /** Has twelve types of 100 requests that take 1 to 12 ms, one of 20 ms, and an unused type. */
  static RequestTimes times() {
    AtomicLong nanos = new AtomicLong();
    RequestTimes times = new RequestTimes();
    times.attach("shop", nanos::get, Duration.ZERO);
    times.apply().enterSlot(1, 0);
    for (int i = 0; i <= 1200; i++) {
      int millis = i == 1200 ? 20 : 1 + i % 12;
      long taken = millis == 12 ? nanos.get() - 500_000 : RequestType.UNKNOWN;
      nanos.addAndGet(millis * 1_000_000L);
      times.apply().onCommand(times.applied("T" + millis), RequestOutcome.SUCCESS, "");
      times.apply().endCommand(taken);
    }
    times.applied("Unused");
    return times;
  }

  @Test
  void listsTheTenBusiestTypesAndThatOfTheLongestRequest() {
    RequestReport report = new RequestReport(times());

    assertThat(report.json())
        .extracting(it -> it.get("type"))
        .containsExactly("T12", "T11", "T10", "T9", "T8", "T7", "T6", "T5", "T4", "T3", "T20");
    assertThat(report.text().replaceAll(" +", " "))
        .contains(
            "\nT12 apply 100 15% 12.0 ms 12.0 ms 0.500 ms\n",
            "\nT20 apply 1 0% 20.0 ms 20.0 ms -\n");
  }
}

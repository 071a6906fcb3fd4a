package io.github.multipaxos.testkit.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class PausingClockTest {

  @Test
  void countsLittleOfAPauseOfTheWholeProcess() throws InterruptedException {
    PausingClock clock = new PausingClock(1000);

    Thread.sleep(200);

    assertThat(clock.wallMillis()).isEqualTo(1050);
  }

  @Test
  void standsStillDuringACall() {
    PausingClock clock = new PausingClock(0);

    var readings =
        clock.during(() -> LongStream.generate(clock::nanos).limit(10_000).distinct().count());

    assertThat(readings).isOne();
  }
}

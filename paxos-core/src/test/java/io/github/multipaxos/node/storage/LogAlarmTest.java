package io.github.multipaxos.node.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.node.base.FailStop;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class LogAlarmTest {

  private static final String CHECK = "the log cannot write a file; check the disk";

  private final FailStop failStop = new FailStop();
  private final LogAlarm alarm = new LogAlarm(failStop);

  @Test
  void stopsTheNodeWithTheReasonOfTheLog() {
    alarm.failed(CHECK, new IOException("Input/output error"));

    assertThat(failStop.reason()).contains(CHECK);
  }

  @Test
  void doesNotBlameTheDiskForAFullHeap() {
    alarm.failed(CHECK, new OutOfMemoryError("Java heap space"));

    assertThat(failStop.reason().orElseThrow())
        .contains("Java heap space", "raise java -Xmx")
        .doesNotContain("disk");
  }
}

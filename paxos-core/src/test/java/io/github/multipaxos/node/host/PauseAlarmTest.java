package io.github.multipaxos.node.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class PauseAlarmTest {

  private static final long LOOK_NANOS = 100_000_000;

  private final List<String> said = new ArrayList<>();
  private final PauseAlarm alarm = new PauseAlarm(said::add);

  @Test
  void reportsOnceThatTheProcessDidNotRun() {
    alarm.check(100 * LOOK_NANOS);
    alarm.check(101 * LOOK_NANOS);
    assertThat(said).isEmpty();

    alarm.check(141 * LOOK_NANOS);
    alarm.check(142 * LOOK_NANOS);

    assertThat(said)
        .singleElement()
        .asString()
        .startsWith("the process did not run for 4.0 seconds");
  }
}

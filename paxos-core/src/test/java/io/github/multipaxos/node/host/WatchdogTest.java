package io.github.multipaxos.node.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.node.base.FailStop;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class WatchdogTest {

  private final FailStop failStop = new FailStop();
  private final List<String> done = new ArrayList<>();

  /** No other thread would complete the pending operations or close the log. */
  @Test
  void stopsTheNodeEvenIfItRunsOutOfMemoryItself() {
    Runnable duty =
        () -> {
          throw new OutOfMemoryError("Java heap space");
        };

    new Watchdog(failStop, List.of(duty), () -> done.add("takes down")).run();

    assertThat(done).containsExactly("takes down");
    assertThat(failStop.reason().orElseThrow()).contains("watch", "OutOfMemoryError");
  }

  @Test
  void runsItsTasksUntilTheNodeFails() {
    Runnable duty =
        () -> {
          done.add("duty");
          if (done.size() == 2) {
            failStop.fail("enough");
          }
        };

    new Watchdog(failStop, List.of(duty), () -> done.add("takes down")).run();

    assertThat(done).containsExactly("duty", "duty", "takes down");
  }
}

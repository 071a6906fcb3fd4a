package io.github.multipaxos.task;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class WakeupsTest {

  @Test
  void passesOnThePartOfARunAndGoesOnHolding() {
    Wakeups wakeups = Wakeups.FOR_REPLIES;
    List<String> woken = new ArrayList<>();

    boolean isOutermost = wakeups.hold();
    try {
      wakeups.wake(() -> woken.add("first"));
      assertThat(woken).isEmpty();
      wakeups.passOn();
      wakeups.wake(() -> woken.add("second"));
      assertThat(woken).containsExactly("first");
    } finally {
      wakeups.release(isOutermost);
    }
    wakeups.passOn();
    wakeups.wake(() -> woken.add("outside"));

    assertThat(woken).containsExactly("first", "second", "outside");
  }
}

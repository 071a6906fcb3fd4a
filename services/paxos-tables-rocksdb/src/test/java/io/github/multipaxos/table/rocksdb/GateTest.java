package io.github.multipaxos.table.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.table.tree.TreeStore;
import io.github.multipaxos.testkit.process.Jvm;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;

/** A gate closes exactly when its users have left (rule ST5). */
class GateTest implements TreeStore.Failures {
  private final Gate gate = new Gate(new Tuning(1, 1, 1, 0, false, () -> 0, () -> {}), this);

  @Test
  void waitsForEachUserAndAdmitsNoFurtherOne() throws Exception {
    Semaphore entered = new Semaphore(0);
    Semaphore mayLeave = new Semaphore(0);
    var user =
        gate.passInBackground(
            () -> {
              entered.release();
              mayLeave.acquireUninterruptibly();
              return true;
            });
    entered.acquire();
    assertThat(gate.pass(() -> 1) + gate.pass(() -> 2)).isEqualTo(3);

    Thread closer = Thread.ofPlatform().daemon().start(gate::close);

    assertThat(closer.join(Duration.ofMillis(100))).isFalse();
    mayLeave.release();
    closer.join();
    assertThat(user.get()).isTrue();
    assertThatThrownBy(() -> gate.pass(() -> 3)).hasMessage("ended");
  }

  /**
   * An overflow sends optimized code back to the interpreter, in which the way out may have less
   * stack than the way in had. A JVM that waits for its compiler does so in each run.
   */
  @Test
  void closesAfterItsUsersHaveOverflowedTheirStacks() throws Exception {
    Process jvm =
        Jvm.small(64)
            .add("-XX:TieredStopAtLevel=4", "-Xbatch")
            .main(GateTest.class)
            .builder()
            .redirectErrorStream(true)
            .start();
    try {
      assertThat(jvm.inputReader().lines()).endsWith("is closed: true");
    } finally {
      jvm.destroyForcibly();
    }
  }

  /** Overflows the stack inside a gate, and then closes it. */
  public static void main(String[] arguments) throws InterruptedException {
    GateTest test = new GateTest();
    for (int i = 0; i < 2000; i++) {
      test.passAtEachOf(100);
    }
    for (int i = 0; i < 50; i++) {
      assertThatThrownBy(() -> test.passAtEachOf(Integer.MAX_VALUE))
          .isInstanceOf(StackOverflowError.class);
    }
    Thread closer = Thread.ofPlatform().daemon().start(test.gate::close);
    System.out.println("is closed: " + closer.join(Duration.ofSeconds(20)));
  }

  private int passAtEachOf(int levels) {
    return levels == 0 ? 0 : gate.pass(() -> descend(3)) + passAtEachOf(levels - 1);
  }

  private static int descend(int frames) {
    return frames == 0 ? 1 : descend(frames - 1) + 1;
  }

  @Override
  public Error fail(String problem, Throwable cause) {
    return new AssertionError(problem, cause);
  }

  @Override
  public RuntimeException ended() {
    return new IllegalStateException("ended");
  }
}

package io.github.multipaxos.testkit.node;

import static io.github.multipaxos.testkit.node.Form.THREADS;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** An error that concerns the whole process stops the node with its reason, on any thread. */
class FatalErrorTest implements Form.Repeated {

  private static final String MESSAGE = "Java heap space";

  private static void runOutOfMemory() {
    throw new OutOfMemoryError(MESSAGE);
  }

  private static void assertStops(TestMember<Journal> testMember) {
    assertThat(testMember.awaitFailure()).contains("OutOfMemoryError", MESSAGE);
    assertThat(testMember.node().details().failure()).isPresent();
    assertThat(OperationResult.of(testMember.propose("late"))).isEqualTo(OperationResult.STOPPED);
  }

  /** The state machine is not at fault, so the message must not ask to fix it. */
  @Test
  void whileACommandIsApplied() {
    try (Cluster<Journal> cluster = on(THREADS).quick(1).start()) {
      TestMember<Journal> testMember = cluster.testMember(1);
      testMember.machine().beforeEach(command -> runOutOfMemory());

      testMember.propose("x");

      assertStops(testMember);
      assertThat(testMember.awaitFailure())
          .contains("raise java -Xmx")
          .doesNotContain("fix the state machine");
    }
  }

  @Test
  void whileASnapshotIsWritten() {
    try (Cluster<Journal> cluster = on(THREADS).quick(1).start()) {
      TestMember<Journal> testMember = cluster.testMember(1);
      testMember.machine().beforeWriting(FatalErrorTest::runOutOfMemory);

      testMember.node().snapshot();

      assertStops(testMember);
    }
  }

  @Test
  void whileTheStateIsCaptured() {
    try (Cluster<Journal> cluster = on(THREADS).quick(1).start()) {
      TestMember<Journal> testMember = cluster.testMember(1);
      testMember.machine().beforeCapture(FatalErrorTest::runOutOfMemory);

      testMember.node().snapshot();

      assertStops(testMember);
    }
  }

  @Test
  void whileAQueryRuns() {
    try (Cluster<Journal> cluster = on(THREADS).quick(1).start()) {
      TestMember<Journal> testMember = cluster.testMember(1);

      testMember.read(
          machine -> {
            runOutOfMemory();
            return 0;
          });

      assertStops(testMember);
    }
  }

  @Test
  void whileTheListenerIsCalled() {
    try (Cluster<Journal> cluster = on(THREADS).quick(1)) {
      TestMember<Journal> testMember = cluster.testMember(1).listener(event -> runOutOfMemory());

      testMember.start();

      assertStops(testMember);
    }
  }
}

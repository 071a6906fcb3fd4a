package io.github.multipaxos.testkit.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** The waits look for progress without a pause, so their time is the number of their looks. */
@Isolated // A wait reads the logs of all children of this JVM.
class WaitTest {

  private static final int LONG = 10 * Progress.PATIENCE;

  private final AtomicInteger looks = new AtomicInteger();
  private final Wait wait = new Wait("a leader", Duration.ZERO).pollInterval(Duration.ZERO);

  @TempDir private Path directory;

  @Test
  void goesOnWhileAMeasureAdvancesHoweverSlowly() {
    wait.watching(() -> looks.incrementAndGet() / Progress.PATIENCE);

    assertThat(wait.until(looks::get, it -> it > LONG)).isGreaterThan(LONG);
  }

  @Test
  void failsWithWhatItLastSawWhenAMeasureOnlyRepeatsItsValues() {
    CountDownLatch polls = new CountDownLatch(2);
    wait.watching(
        () -> {
          polls.await();
          return List.of("slot " + looks.incrementAndGet() % 2);
        });

    assertThatIllegalStateException()
        .isThrownBy(
            () ->
                wait.untilAsserted(
                    () -> {
                      polls.countDown();
                      throw new AssertionError("nobody leads");
                    }))
        .withMessageContainingAll("a leader", "no progress", "nobody leads", "progress: slot 0");
    assertThat(looks).hasValue(2 + Progress.PATIENCE);
  }

  @Test
  void failsAlthoughTheConditionBlocksAndTheMeasureThrows() {
    wait.watching(
        () -> {
          throw new IOException("refused " + looks.incrementAndGet());
        });

    assertThatIllegalStateException()
        .isThrownBy(() -> wait.untilAsserted(new CountDownLatch(1)::await))
        .withMessageContainingAll("has not returned", "refused " + Progress.PATIENCE);
  }

  @Test
  @DisabledOnOs(OS.WINDOWS)
  void goesOnWhileAProcessLogsNewKindsOfLines() throws IOException {
    Progress progress = new Progress(List.of());
    try (Child member = idleProcess()) {
      for (int look = 1; look < LONG; look++) {
        log("step " + "x".repeat(look / Progress.PATIENCE));
        progress.look();
        assertThat(progress.hasStopped()).as("at look %d", look).isFalse();
      }
      assertThat(member.isAlive()).isTrue();
    }
  }

  @Test
  @DisabledOnOs(OS.WINDOWS)
  void failsAlthoughAProcessKeepsLoggingWithOtherNumbers() throws IOException {
    wait.watching(() -> log("ballot=a" + looks.incrementAndGet() + " lost after " + looks + "ms"));

    try (Child member = idleProcess()) {
      assertThatIllegalStateException()
          .isThrownBy(() -> wait.until(() -> looks.get() > LONG))
          .withMessageContaining("last line of member.log: ballot=a" + (looks.get() - 1));
      assertThat(member.isAlive()).isTrue();
    }
  }

  private Child idleProcess() throws IOException {
    return Child.start(
        new ProcessBuilder("cat").redirectOutput(directory.resolve("member.log").toFile()));
  }

  private Path log(String line) throws IOException {
    return Files.writeString(
        directory.resolve("member.log"), line + "\n", StandardOpenOption.APPEND);
  }

  @Test
  void saysWhatItLastSawWhenTheTestTimesOut() {
    wait.watching(
        () -> {
          Thread.currentThread().interrupt();
          return "slot 7";
        });

    assertThatIllegalStateException()
        .isThrownBy(() -> wait.until(() -> false))
        .withMessageContainingAll("was interrupted", "slot 7");
    assertThat(Thread.interrupted()).isTrue();
  }

  @Test
  void endsAtTheFirstExceptionThatItDoesNotIgnore() {
    AtomicInteger calls = new AtomicInteger();
    AssertionError died = new AssertionError("the member has died");
    wait.watching(looks::incrementAndGet).ignoreExceptionsInstanceOf(IOException.class);

    assertThatThrownBy(
            () ->
                wait.until(
                    () -> {
                      if (calls.incrementAndGet() < 3) {
                        throw new IOException("refused");
                      }
                      throw died;
                    }))
        .isSameAs(died);
  }

  @Test
  void failsFastEvenIfItWaitsForAnAssertion() {
    AssertionError died = new AssertionError("the member has died");
    wait.watching(looks::incrementAndGet)
        .failFast(
            () -> {
              throw died;
            });

    assertThatThrownBy(() -> wait.untilAsserted(() -> {})).isSameAs(died);
  }
}

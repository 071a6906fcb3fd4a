package io.github.multipaxos.node.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.PaxosException;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.node.base.UserCode;
import io.github.multipaxos.node.state.Pages;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class PendingOperationsTest {

  /** Many more operations than places, so that most numbers find their place taken. */
  private static final int MANY = 160_000;

  private final OperationLimiter limiter =
      new OperationLimiter(MANY, Long.MAX_VALUE, Duration.ofMillis(1));
  private final PendingOperations<PendingOperation<String>> pending =
      new PendingOperations<>(limiter);

  private final UserCode userCode = new UserCode(new Pages().settings("1=a:1"));

  private PendingOperation<String> acquired() {
    assertThat(limiter.tryAcquire(10)).isNull();
    return new PendingOperation<>(10, 0, Duration.ZERO, userCode, (began, failure) -> {});
  }

  private static PaxosException stopped() {
    return new RejectedException(ErrorCodes.STOPPED, "the test is over");
  }

  @Test
  void returnsEachOperationOnceHoweverManyThereAre() {
    List<PendingOperation<String>> operations = new ArrayList<>();
    for (int i = 0; i < MANY; i++) {
      operations.add(acquired());
      assertThat(pending.add(operations.get(i))).isEqualTo(i + 1);
    }

    for (int i = MANY;
        i > 0;
        i -= 2) { // the newer ones first, so that the older ones stay in their places
      assertThat(pending.get(i)).isSameAs(operations.get(i - 1));
      assertThat(pending.take(i)).isSameAs(operations.get(i - 1));
      assertThat(pending.take(i)).isNull();
    }
    for (int i = 1; i < MANY; i += 2) {
      assertThat(pending.take(i)).isSameAs(operations.get(i - 1));
    }
    assertThat(pending.isEmpty()).isTrue();
    assertThat(limiter.operations()).isZero();
    assertThat(limiter.bytes()).isZero();
  }

  @Test
  void growsWithTheOperationsInFlightAndNotWithTheirNumbers() {
    for (int i = 0; i < 1000; i++) {
      assertThat(pending.take(pending.add(acquired()))).isNotNull();
    }
    assertThat(pending.capacity()).isEqualTo(16);

    for (int i = 0; i < 100; i++) {
      pending.add(acquired());
    }
    assertThat(pending.capacity()).isEqualTo(128);

    for (int i = 0; i < MANY / 2; i++) {
      pending.add(acquired());
    }
    assertThat(pending.capacity()).isEqualTo(65_536);
  }

  @Test
  void losesNoOperationWhileSeveralThreadsMakeItGrow() {
    for (int round = 0; round < 20; round++) {
      PendingOperations<PendingOperation<String>> growing = new PendingOperations<>(limiter);
      IntStream.range(0, 1200).parallel().forEach(i -> growing.add(acquired()));

      assertThat(growing.failIf(number -> true, PendingOperationsTest::stopped))
          .isEqualTo(LongStream.rangeClosed(1, 1200).boxed().toList());
      assertThat(limiter.operations()).isZero();
    }
  }

  @Test
  void failsAllPendingAndAllLaterOperations() {
    List<PendingOperation<String>> operations =
        IntStream.range(0, MANY / 2).mapToObj(i -> acquired()).toList();
    operations.forEach(pending::add);

    pending.failAll(PendingOperationsTest::stopped);
    PendingOperation<String> late = acquired();
    pending.add(late);

    assertThat(operations)
        .allSatisfy(it -> assertThat(it.future()).isCompletedExceptionally())
        .hasSize(MANY / 2);
    assertThat(late.future()).isCompletedExceptionally();
    assertThat(pending.isEmpty()).isTrue();
    assertThat(limiter.operations()).isZero();
  }

  @Test
  void failsOnlyTheSelectedOperations() {
    for (int i = 0; i < 20_000; i++) {
      pending.add(acquired());
    }

    pending.failIf(number -> number % 2 == 0, PendingOperationsTest::stopped);

    assertThat(pending.get(19_999)).isNotNull();
    assertThat(pending.get(20_000)).isNull();
    assertThat(limiter.operations()).isEqualTo(10_000);
  }

  /**
   * One thread adds and removes operations, as the protocol does; another fails all that it finds.
   */
  @Test
  void completesEachOperationOnceWhenThreadsRace() throws InterruptedException {
    AtomicInteger taken = new AtomicInteger();
    AtomicInteger failed = new AtomicInteger();
    CountDownLatch isDone = new CountDownLatch(1);
    Thread other =
        new Thread(
            () -> {
              while (isDone.getCount() > 0) {
                pending.failIf(number -> number % 3 == 0, PendingOperationsTest::stopped);
              }
            });
    other.start();

    for (int i = 0; i < 100_000; i++) {
      PendingOperation<String> operation = acquired();
      operation.future().whenComplete((result, failure) -> failed.addAndGet(1));
      if (pending.take(pending.add(operation)) != null) {
        taken.incrementAndGet();
      }
    }
    isDone.countDown();
    other.join();

    assertThat(taken.get() + failed.get()).isEqualTo(100_000);
    assertThat(limiter.operations()).isZero();
  }
}

package io.github.multipaxos.replica.manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.multipaxos.Registration;
import io.github.multipaxos.replica.TestCluster;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.LongConsumer;
import org.junit.jupiter.api.Test;

/** Runs the snippets of docs/use/timers.md and docs/use/watches.md. */
class TimersPageTest {

  private final BlockingQueue<Long> seen = new LinkedBlockingQueue<>();

  @Test
  void returnsTheMoneyOfAHoldThatExpires() {
    try (var cluster = TestCluster.start(Bank::new)) {
      cluster.propose(new Bank.Deposit("ann", 50)).join();
      cluster.propose(new Bank.Hold("ann", 30)).join();
      assertEquals(20, cluster.read(state -> state.balances().get("ann")).join());

      cluster.advanceTime(Duration.ofMinutes(11));

      assertEquals(50, cluster.read(state -> state.balances().get("ann")).join());
    }
  }

  @Test
  void followsOneAccountAcrossAGap() throws InterruptedException {
    try (var cluster = TestCluster.start(Bank::new)) {
      var bank = cluster.replica(1);
      LongConsumer show = seen::add;
      bank.propose(new Bank.Deposit("ann", 50)).join();

      var done = new CompletableFuture<Void>();
      new BalanceWatcher(bank.client(Bank.Changed.class), "ann", show, done).start();

      assertThat(seen.take()).isEqualTo(50);
      bank.propose(new Bank.Transfer("ann", "anna", 30)).join();
      assertThat(seen.take()).isEqualTo(20);
      bank.propose(new Bank.UnseenDeposit("ann", 1)).join();
      assertThat(seen.take()).isEqualTo(21);
      bank.propose(new Bank.Deposit("ann", 2)).join();
      assertThat(seen.take()).isEqualTo(23);
      assertThat(done).isNotDone();
    }
  }

  @Test
  void runsATaskOnTheLeader() {
    try (var cluster = TestCluster.start(Bank::new)) {
      for (int id = 1; id <= 3; id++) {
        var bank = cluster.replica(id);
        Registration _ =
            bank.node()
                .whileLeading(
                    grant -> {
                      while (true) {
                        bank.propose(awaitInterest(), grant).get();
                      }
                    });
      }
      seen.addAll(List.of(3L, 4L));

      await()
          .until(
              () -> cluster.read(state -> state.balances().get("ann")).join(),
              it -> Objects.equals(it, 7L));
    }
  }

  private Bank.Deposit awaitInterest() throws InterruptedException {
    return new Bank.Deposit("ann", seen.take().intValue());
  }
}

package io.github.multipaxos.replica.manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.multipaxos.Moment;
import io.github.multipaxos.Tokens;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.replica.TableMachine;
import io.github.multipaxos.replica.TestCluster;
import io.github.multipaxos.table.Table;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import org.junit.jupiter.api.Test;

/** Runs the bank of docs/use/outbox.md. */
class OutboxPageTest {

  static class Bank extends TableMachine<Bank.State, Bank.Request, Long> {
    sealed interface Request {}

    record Deposit(String account, int amount) implements Request {}

    record Booking(String account, long amount) {}

    record State(Table<String, Long> balances, Table<Long, Booking> outbox, Tokens keys) {}

    Bank() {
      declareOutbox(State::outbox, State::keys);
    }

    private long add(String account, long amount, Moment at) {
      if (state().outbox().size() >= 10_000) {
        throw new RefusedException("the outbox is full; try again later")
            .withRetryAfter(Duration.ofSeconds(5));
      }
      state().outbox().put(state().keys().next(at), new Booking(account, amount));
      return state().balances().merge(account, amount, Math::addExact);
    }

    @Override
    public Long apply(Request command, Moment at) {
      Deposit deposit = (Deposit) command;
      return add(deposit.account(), deposit.amount(), at);
    }
  }

  private final Map<Long, Bank.Booking> stored = new ConcurrentSkipListMap<>();

  private void store(Map<Long, Bank.Booking> batch) {
    stored.putAll(batch);
  }

  @Test
  void deliversAndRemovesTheBookings() {
    try (var cluster = TestCluster.start(Bank::new)) {
      cluster.propose(new Bank.Deposit("ann", 50)).join();
      cluster.propose(new Bank.Deposit("bob", 7)).join();

      for (int id = 1; id <= 3; id++) {
        var bank = cluster.replica(id);
        var _ = bank.deliver(Bank.State::outbox, (batch, grant) -> store(batch));
      }

      await()
          .atMost(Duration.ofSeconds(90))
          .until(() -> cluster.read(state -> state.outbox().isEmpty()).join());
      assertThat(stored.values())
          .containsExactly(new Bank.Booking("ann", 50), new Bank.Booking("bob", 7));
    }
  }
}

package io.github.multipaxos.replica.manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.multipaxos.Moment;
import io.github.multipaxos.client.ClientOptions;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.replica.TableMachine;
import io.github.multipaxos.replica.TestCluster;
import io.github.multipaxos.session.SessionId;
import io.github.multipaxos.table.Table;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the clean-up at the end of a session, also if it has to be tried again. */
class SessionCleanupTest {

  /** A client's command reserves money, and a member's command empties the outbox of one row. */
  static class Bank extends TableMachine<Bank.State, Bank.Hold, Long> {
    record Hold(String account, long amount) {}

    record State(
        Table<String, Long> balances, Table<Long, Long> outbox, Table<SessionId, Hold> reserved) {}

    @Override
    public void onSessionEnd(SessionId session, boolean hasExpired, Moment at) {
      Hold hold = state().reserved().remove(session);
      if (hold != null) {
        add(hold.account(), hold.amount(), at); // This asks for a retry if the outbox is full.
      }
    }

    private long add(String account, long amount, Moment at) {
      if (!state().outbox().isEmpty()) {
        throw new RefusedException("the outbox is full").withRetryAfter(Duration.ofSeconds(5));
      }
      state().outbox().put(at.slot(), amount);
      return state().balances().merge(account, amount, Math::addExact);
    }

    @Override
    public Long apply(Hold hold, SessionId session, Moment at) {
      state().reserved().put(session, hold);
      return add(hold.account(), -hold.amount(), at);
    }

    @Override
    public Long apply(Hold any, Moment at) {
      state().outbox().clear();
      return 0L;
    }
  }

  @Test
  @Tag("full")
  void aSessionExpiresWhileItsMemberIsIsolated() {
    var options = ClientOptions.defaults().withTtl(Duration.ofSeconds(3));
    try (var cluster = TestCluster.start(Bank::new);
        var client = cluster.replica(1).endpoint().client(options)) {
      client.exec(new Bank.Hold("ann", 60)).join();
      cluster.propose(new Bank.Hold("", 0)).join();

      cluster.isolate(1);

      await()
          .atMost(Duration.ofMinutes(1))
          .until(() -> cluster.replica(2).read(it -> it.reserved().isEmpty()).join());
      cluster.heal();
    }
  }

  @Test
  void theMoneyOfAClosedSessionReturnsWhenTheOutboxHasRoom() {
    try (var cluster = TestCluster.start(Bank::new)) {
      try (var client = cluster.replica(1).endpoint().client()) {
        client.exec(new Bank.Hold("ann", 60)).join();
      }
      cluster.advanceTime(Duration.ofSeconds(6));
      assertThat(cluster.read(it -> it.reserved().size()).join()).isEqualTo(1);

      cluster.propose(new Bank.Hold("", 0)).join();
      cluster.advanceTime(Duration.ofSeconds(6));

      assertThat(cluster.read(Bank.State::balances).join()).containsEntry("ann", 0L);
    }
  }
}

import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.replica.TestCluster;
import java.time.Duration;
import java.util.*;
import java.util.concurrent.ConcurrentSkipListMap;

/** Lets one timer fire and another be parked, and then delivers the bookings from the outbox. */
public class TimersAndOutbox {
  public static void main(String[] args) throws Exception {
    try (var cluster = TestCluster.start(Bank::new)) {
      cluster.propose(new Bank.Deposit("ann", 50)).get();
      cluster.propose(new Bank.Hold("ann", 30, 600_000)).get();
      long parked = cluster.propose(new Bank.Hold("ann", 13, 600_000)).get();
      cluster.advanceTime(Duration.ofMinutes(5));
      Check.equal("before the deadline", Map.of("ann", 7L), cluster.read(Bank.State::balances).get());
      cluster.advanceTime(Duration.ofMinutes(5));
      Check.equal("after the deadline", Map.of("ann", 37L), cluster.read(Bank.State::balances).get());
      Check.equal("the parked timers", List.of(parked), cluster.read(it -> it.expiries().parked()).get());

      var sent = cluster.replica(1).client().exec(new Bank.Sent(Long.MAX_VALUE));
      Throwable refusal = sent.thenApply(it -> (Throwable) null).exceptionally(Throwable::getCause).get();
      Check.equal("a client's Sent is refused", true, refusal instanceof RefusedException);

      Map<Long, Bank.Booking> stored = new ConcurrentSkipListMap<>();
      for (int id = 1; id <= 3; id++) {
        cluster.replica(id).deliver(Bank.State::outbox, Bank.Sent::new, (batch, grant) -> stored.putAll(batch));
      }
      while (!cluster.read(it -> it.outbox().isEmpty()).get()) Thread.sleep(20);
      Check.equal("the bookings", List.of(50L, -30L, -13L, 30L), stored.values().stream().map(Bank.Booking::amount).toList());
    }
  }
}

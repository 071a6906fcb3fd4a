package io.github.multipaxos.system.quickstart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Moment;
import io.github.multipaxos.Timers;
import io.github.multipaxos.log.FileLog;
import io.github.multipaxos.register.WriteOnceRegister;
import io.github.multipaxos.replica.RecordMachine;
import io.github.multipaxos.replica.TestCluster;
import io.github.multipaxos.transport.netty.Loopback;
import io.github.multipaxos.transport.netty.NettyTransport;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Holds the examples of the Javadoc of the older interfaces. */
class OlderInterfacesTest {

  private static final Duration LONG = Duration.ofMinutes(1);

  static class Stock extends RecordMachine<Stock.State, Stock.Add, Integer> {
    record State(Map<String, Integer> items) {}

    record Add(String item, int count) {}

    Stock() {
      super(new State(Map.of()));
    }

    @Override
    public Integer apply(Add add, Moment at) {
      return state().items().merge(add.item(), add.count(), Integer::sum);
    }
  }

  @Test
  void theStockAddsUp() {
    try (var cluster = TestCluster.start(Stock::new)) {
      cluster.propose(new Stock.Add("pear", 2)).join();

      assertThat(cluster.propose(new Stock.Add("pear", 3)).join()).isEqualTo(5);
    }
  }

  static class Seats extends RecordMachine<Seats.Hall, Seats.Hold, Boolean> {
    record Hall(Map<String, String> seats, Timers<String> holds) {}

    record Hold(String seat, String person) {}

    Seats() {
      super(new Hall(Map.of(), new Timers<>()));
    }

    @Override
    public Boolean apply(Hold hold, Moment at) {
      if (state().seats().putIfAbsent(hold.seat(), hold.person()) != null) {
        return false;
      }
      state().holds().schedule(hold.seat(), at.timeMillis() + 30_000);
      return true;
    }

    @Override
    public long nextDeadlineMillis() {
      return state().holds().nextDeadlineMillis();
    }

    @Override
    public void onTime(Moment at) {
      var holds = state().holds();
      for (var due = holds.pollDue(at); due.isPresent(); due = holds.pollDue(at)) {
        publish("expired/" + due.get(), state().seats().remove(due.get()));
      }
    }
  }

  @Test
  void aSeatIsFreeAgainWhenItsTimerHasFired() {
    try (var cluster = TestCluster.start(Seats::new)) {
      cluster.propose(new Seats.Hold("1a", "ann")).join();

      cluster.advanceTime(Duration.ofSeconds(31));

      await().atMost(LONG).until(() -> cluster.propose(new Seats.Hold("1a", "bob")).join());
    }
  }

  @Test
  void theFirstValueOfARegisterStays(@TempDir Path data) throws IOException {
    int id = 1;
    Duration timeout = LONG;
    String members = Loopback.members(1).toString();

    WriteOnceRegister<String> register =
        WriteOnceRegister.builder(Codec.strings())
            .self(id)
            .members(members)
            .log(FileLog.in(data))
            .transport(NettyTransport.create())
            .start();
    try (register) {
      String owner = register.decide("job-42", "host-a", timeout).join();

      assertThat(register.decide("job-42", "host-b", timeout).join())
          .isEqualTo(owner)
          .isEqualTo("host-a");
    }
  }
}

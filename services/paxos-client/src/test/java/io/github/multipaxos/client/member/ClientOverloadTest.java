package io.github.multipaxos.client.member;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Codec;
import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.Moment;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.Snapshot;
import io.github.multipaxos.client.ClientOptions;
import io.github.multipaxos.client.PaxosClient;
import io.github.multipaxos.client.Service;
import io.github.multipaxos.client.SessionStatus;
import io.github.multipaxos.client.logic.ClientClock;
import io.github.multipaxos.client.logic.LinkedClient;
import io.github.multipaxos.testkit.memory.MemoryDisk;
import io.github.multipaxos.testkit.simulation.engine.DrivenCluster;
import io.github.multipaxos.testkit.simulation.engine.DrivenNode;
import io.github.multipaxos.testkit.simulation.engine.Driver;
import io.github.multipaxos.watch.Feed;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Clients of three members in virtual time. A request is a number; a negative one is urgent. */
class ClientOverloadTest {

  private static final int CAPACITY = 250;
  private static final Duration TIMEOUT = ofSeconds(5);
  private static final Service<Long, Long, Long> SERVICE =
      Service.of("costly", Codec.longs(), Codec.longs(), Codec.longs()).withUrgent(it -> it < 0);

  private final Driver driver = new Driver();
  private final List<Endpoint<Long, Long, Long>> members = new ArrayList<>();
  private final List<SessionStatus> statuses = new ArrayList<>();
  private final BitSet applied = new BitSet();
  private final BitSet rejected = new BitSet();
  private final Set<Long> order = new LinkedHashSet<>();
  private int numbered;
  private long keys;

  private final ClientClock clock = new DrivenClock(driver);

  private final class Costly implements ServiceMachine<Long, Long, Long> {
    private final Feed<Long> feed = Feed.retaining(1024, event -> 8);
    DrivenNode process;

    @Override
    public Long apply(Long command, Moment at) {
      order.add(command);
      applied.set(Math.abs(command.intValue()));
      return query(command, at);
    }

    @Override
    public Long query(Long query, Moment at) {
      process.spend(1_000_000_000 / CAPACITY);
      return query;
    }

    @Override
    public Feed<Long> feed() {
      return feed;
    }

    @Override
    public Snapshot snapshot() {
      return out -> out.write(0);
    }

    @Override
    public void restore(InputStream in) throws IOException {
      in.readAllBytes();
    }
  }

  /** The outcomes of some requests. */
  private final class Tally {
    int offered;
    int done;
    int shed;
    int other;

    void add(CompletableFuture<?> request) {
      int number = numbered;
      offered++;
      var _ =
          request.whenComplete(
              (result, failure) -> {
                if (failure == null) {
                  done++;
                } else if (failure instanceof RejectedException it
                    && it.code().equals(ErrorCodes.OVERLOADED)) {
                  shed++;
                  rejected.set(number);
                } else {
                  other++;
                }
              });
    }
  }

  @BeforeEach
  void start() throws IOException {
    for (int i = 1; i <= 3; i++) {
      int id = i;
      Costly machine = new Costly();
      members.add(
          Endpoint.start(
              SERVICE,
              machine,
              node -> {
                node.self(id)
                    .members(DrivenCluster.members(3))
                    .log(driver.newLog(new MemoryDisk(id)))
                    .transport(driver.network().newTransport());
                machine.process = driver.place(node);
              }));
    }
    driver.elect(1);
    driver.advance(ofSeconds(1));
  }

  @AfterEach
  void check() {
    assertThat(statuses).doesNotContain(SessionStatus.JEOPARDY, SessionStatus.ENDED);
    assertThat(rejected.intersects(applied)).as("a rejected command was applied").isFalse();
  }

  private PaxosClient<Long, Long, Long> client(int member) {
    ClientOptions options =
        ClientOptions.defaults().withExecutor(Runnable::run).withTtl(ofSeconds(3));
    var client =
        LinkedClient.start(new LocalLink<>(members.get(member - 1)), options, clock, () -> ++keys);
    client.session().onStatus(statuses::add);
    return client;
  }

  private List<PaxosClient<Long, Long, Long>> clients(int count, int member) {
    return IntStream.range(0, count).mapToObj(i -> client(member)).toList();
  }

  private CompletableFuture<Long> exec(PaxosClient<Long, Long, Long> client, Duration timeout) {
    return client.exec((long) ++numbered, timeout);
  }

  private Tally offer(Tally tally, int rate, int seconds, IntFunction<CompletableFuture<?>> send) {
    for (int step = 0; step < seconds * 25; step++) {
      for (int i = 0; i < rate / 25; i++) {
        tally.add(send.apply(tally.offered));
      }
      driver.advance(ofMillis(40));
    }
    return tally;
  }

  @ParameterizedTest
  @CsvSource({"1, 2, false", "64, 10, false", "16, 2, true"})
  @Tag("full")
  void keepsTheCapacityAndIsNormalSoonAfterwards(int count, int times, boolean isQuery) {
    var clients = clients(count, 2);
    clients(1, 2);
    clients(1, 3);
    IntFunction<CompletableFuture<?>> send =
        i ->
            isQuery
                ? clients.get(i % count).query((long) ++numbered)
                : exec(clients.get(i % count), TIMEOUT);

    Tally overload = offer(new Tally(), times * CAPACITY, 15, send);
    int done = overload.done;
    offer(new Tally(), CAPACITY / 2, 2, send);
    Tally after = offer(new Tally(), CAPACITY / 2, 1, send);
    driver.advance(ofMillis(500));

    assertThat(done).isGreaterThan(15 * CAPACITY * 85 / 100);
    assertThat(overload.other).isLessThan(done / 100);
    assertThat(overload.done + overload.shed + overload.other).isEqualTo(overload.offered);
    assertThat(after.done).isEqualTo(after.offered);
  }

  @ParameterizedTest
  @Tag("full")
  @CsvSource({"1", "200"})
  void acceptsABurstThatFitsItsTimeout(int count) {
    var clients = clients(count, 2);
    Tally burst = new Tally();

    for (int i = 0; i < 30 * CAPACITY; i++) {
      burst.add(exec(clients.get(i % count), ofSeconds(60)));
    }
    driver.advance(ofSeconds(35));

    assertThat(burst.done).isEqualTo(burst.offered);
  }

  @Test
  void letsUrgentWorkAndNewClientsPassABurst() {
    var idle = client(2);
    var clients = clients(100, 2);
    for (int i = 0; i < 3200; i++) {
      var _ = exec(clients.get(i % 100), ofSeconds(60));
      var unusedQuery = clients.get(i % 100).query(1L);
    }
    driver.advance(ofSeconds(2));

    var newcomer = client(2);
    var command = idle.exec(-1L);
    var query = idle.query(-1L);
    var ordinary = exec(idle, ofSeconds(60));
    List<Pulse.Beat> beats = new ArrayList<>();
    new Pulse(members.get(1).node(), ClientAddresses.NONE)
        .probe(7101, Runnable::run, beats::add, (cluster, why) -> {});
    driver.advance(ofMillis(1500));

    assertThat(newcomer.session().status()).isEqualTo(SessionStatus.SAFE);
    assertThat(command).isCompleted();
    assertThat(query).isCompleted();
    assertThat(beats).hasSize(1);
    assertThat(ordinary).isNotDone();
  }

  @Test
  void keepsTheOrderOfOneClientsCommandsUrgentOrNot() {
    var client = client(2);
    driver.advance(ofMillis(200));
    List<Long> sent = new ArrayList<>();

    for (long i = 1; i <= 100; i++) {
      sent.add(i % 10 < 2 ? -i : i);
    }
    var results = sent.stream().map(client::exec).toList();
    driver.advance(ofSeconds(2));

    assertThat(results).allSatisfy(it -> assertThat(it).isCompleted());
    assertThat(order).containsExactlyElementsOf(sent);
  }

  @Test
  void closesASessionAfterTheCommandsThatItHasSent() {
    var client = client(2);
    driver.advance(ofMillis(200));

    var results = IntStream.range(0, 32).mapToObj(i -> exec(client, TIMEOUT)).toList();
    var closed = client.closeAsync();
    driver.advance(ofSeconds(1));

    assertThat(results).allSatisfy(it -> assertThat(it).isCompleted());
    assertThat(closed).isCompleted();
    statuses.remove(SessionStatus.ENDED);
  }

  @Test
  @Tag("full")
  void keepsSessionsSafeInAFloodOfUrgentCommands() {
    var clients = clients(50, 2);
    var idle = client(2);

    Tally flood =
        offer(new Tally(), 4 * CAPACITY, 8, i -> clients.get(i % 50).exec((long) - ++numbered));

    assertThat(flood.done).isGreaterThan(8 * CAPACITY * 85 / 100);
    assertThat(idle.session().status()).isEqualTo(SessionStatus.SAFE);
  }
}

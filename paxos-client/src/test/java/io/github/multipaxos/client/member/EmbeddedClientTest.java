package io.github.multipaxos.client.member;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Consistency;
import io.github.multipaxos.Moment;
import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.RejectionReason;
import io.github.multipaxos.Snapshot;
import io.github.multipaxos.client.Answer;
import io.github.multipaxos.client.ClientOptions;
import io.github.multipaxos.client.PaxosClient;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.client.Service;
import io.github.multipaxos.client.SessionStatus;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.session.SessionId;
import io.github.multipaxos.testkit.memory.MemoryDisk;
import io.github.multipaxos.testkit.memory.MemoryLog;
import io.github.multipaxos.testkit.memory.MemoryNetwork;
import io.github.multipaxos.watch.Feed;
import io.github.multipaxos.watch.Update;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The client in a member, on three real nodes. */
class EmbeddedClientTest {

  private static final Duration MINUTE = Duration.ofMinutes(1);
  private static final ClientOptions PATIENT =
      ClientOptions.defaults().withTimeout(MINUTE).withTtl(MINUTE);
  private static final Service<String, Long, String> SERVICE =
      Service.of("counter", Codec.strings(), Codec.longs(), Codec.strings())
          .withValidator(
              request -> {
                if (request.isEmpty()) {
                  throw new IllegalArgumentException("the request is empty");
                }
              });

  private final MemoryNetwork network = MemoryNetwork.threaded();
  private final List<Endpoint<String, Long, String>> members = new ArrayList<>();
  private final List<PaxosClient<?, ?, ?>> clients = new ArrayList<>();

  /** Counts and publishes commands, and publishes the ends of sessions. */
  private static final class Counter implements ServiceMachine<String, Long, String> {
    private final Feed<String> feed = Feed.retaining(1 << 20, String::length);
    private long count;

    @Override
    public Long apply(String command, Moment at) {
      feed.publish(command, command);
      return ++count;
    }

    @Override
    public void onSessionEnd(SessionId session, boolean hasExpired, Moment at) {
      feed.publish("end", (hasExpired ? "expired " : "closed ") + session);
    }

    @Override
    public Long query(String query, Moment at) {
      if (!query.equals("count")) {
        throw new IllegalArgumentException("no such query");
      }
      return count;
    }

    @Override
    public Feed<String> feed() {
      return feed;
    }

    @Override
    public Snapshot snapshot() {
      byte[] bytes = Codec.longs().encode(count);
      return out -> out.write(bytes);
    }

    @Override
    public void restore(InputStream in) {
      throw new UnsupportedOperationException("no node restarts or falls behind so far");
    }
  }

  @BeforeEach
  void start() throws IOException {
    PaxosConfig config =
        PaxosConfig.builder()
            .heartbeat(Duration.ofMillis(50))
            .electionTimeout(Duration.ofMillis(300))
            .retransmit(Duration.ofMillis(100))
            .closeTimeout(Duration.ZERO)
            .build();
    for (int id : List.of(1, 2, 3)) {
      members.add(
          Endpoint.start(
              SERVICE,
              new Counter(),
              node ->
                  node.self(id)
                      .members("1=memory:1,2=memory:2,3=memory:3")
                      .config(config)
                      .log(MemoryLog.threaded(new MemoryDisk()))
                      .transport(network.newTransport())));
    }
    members.forEach(it -> it.node().whenReady().join());
  }

  @AfterEach
  void close() {
    network.healAll();
    clients.forEach(PaxosClient::close);
    members.forEach(Endpoint::close);
  }

  private PaxosClient<String, Long, String> client(int id, ClientOptions options) {
    var client = members.get(id - 1).client(options);
    clients.add(client);
    return client;
  }

  private void isolate(int id) {
    network.isolate(NodeId.of(id), List.of(NodeId.of(1), NodeId.of(2), NodeId.of(3)));
  }

  private static void await(Callable<Boolean> condition) {
    Awaitility.await().pollInterval(Duration.ofMillis(5)).atMost(MINUTE).until(condition);
  }

  /** Returns a queue of the events, and of what ends the watch. */
  private static BlockingQueue<Object> watch(Flow.Publisher<Update<String>> updates) {
    BlockingQueue<Object> signals = new LinkedBlockingQueue<>();
    updates.subscribe(
        new Flow.Subscriber<>() {
          @Override
          public void onSubscribe(Flow.Subscription subscription) {
            subscription.request(Long.MAX_VALUE);
          }

          @Override
          public void onNext(Update<String> update) {
            if (update instanceof Update.Events<String> events) {
              signals.addAll(events.events());
            }
          }

          @Override
          public void onError(Throwable failure) {
            signals.add(failure);
          }

          @Override
          public void onComplete() {
            signals.add("gap");
          }
        });
    return signals;
  }

  @Test
  void readsItsWritesAndWatchesFromAQueryOn() throws InterruptedException {
    var writer = client(1, PATIENT);
    var reader = client(2, PATIENT);
    writer.exec("a1").join();
    assertThat(writer.query(Consistency.LOCAL, "count", MINUTE).join().value()).isEqualTo(1);
    Answer<Long> seen = reader.query("count").join();

    writer.exec("b").join();
    writer.exec("a2").join();

    assertThat(watch(reader.watch("a", seen.slot())).take()).isEqualTo("a2");
  }

  @Test
  void appliesCommandsOfManyThreadsOnceAcrossTheLossOfTheLeader() {
    int leader = members.get(0).node().status().leader().map(NodeId::value).orElse(1);
    var client = client(leader % 3 + 1, PATIENT);
    client.exec("first").join();

    var results = IntStream.range(0, 1000).parallel().mapToObj(i -> client.exec("c")).toList();
    isolate(leader);

    assertThat(results.stream().map(CompletableFuture::join)).doesNotHaveDuplicates();
    assertThat(client.query("count").join().value()).isEqualTo(1001);
  }

  @Test
  void givesUpItsSessionWhenItCloses() throws InterruptedException {
    var client = client(1, PATIENT);
    client.exec("a").join();
    SessionId id = client.session().id().orElseThrow();

    client.close();

    assertThat(watch(client(2, PATIENT).watch("end", 0)).take()).isEqualTo("closed " + id);
  }

  @Test
  void isNoLongerSafeWhenTheOthersExpireItsSession() throws InterruptedException {
    var session = client(1, PATIENT.withTtl(Duration.ofSeconds(1))).session();
    await(() -> session.id().isPresent());
    BlockingQueue<Object> ends = watch(client(2, PATIENT).watch("end", 0));

    isolate(1);

    String expected = "expired " + session.id().orElseThrow();
    while (!ends.take().equals(expected)) {
      // An Open that was repeated leaves another session behind.
    }
    assertThat(session.status()).isNotEqualTo(SessionStatus.SAFE);
    network.healAll();
    await(() -> session.status() == SessionStatus.ENDED);
  }

  @Test
  void refusesBadRequestsAndGoesOn() {
    var client = client(1, PATIENT);

    assertThatThrownBy(client.exec("")::join).hasCauseInstanceOf(RefusedException.class);
    assertThatThrownBy(client.query("other")::join).hasCauseInstanceOf(RefusedException.class);
    assertThat(client.exec("a").join()).isEqualTo(1);
  }

  @Test
  void failsAtOnceWhenItsNodeHasStopped() throws InterruptedException {
    var client = client(1, PATIENT);
    BlockingQueue<Object> signals = watch(client.watch("", 0));

    members.get(0).close();

    assertThat(signals.take()).isInstanceOf(RejectedException.class);
    for (var result : List.of(client.exec("a"), client.query("count"))) {
      assertThatThrownBy(result::join)
          .cause()
          .isInstanceOfSatisfying(
              RejectedException.class,
              it -> assertThat(it.reason()).isEqualTo(RejectionReason.STOPPED));
    }
  }
}

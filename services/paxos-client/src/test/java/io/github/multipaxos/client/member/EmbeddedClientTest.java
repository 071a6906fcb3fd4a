package io.github.multipaxos.client.member;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Consistency;
import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.Moment;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.Snapshot;
import io.github.multipaxos.client.Answer;
import io.github.multipaxos.client.ClientOptions;
import io.github.multipaxos.client.PaxosClient;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.client.Service;
import io.github.multipaxos.client.SessionStatus;
import io.github.multipaxos.session.SessionId;
import io.github.multipaxos.testkit.cluster.ClusterFixture;
import io.github.multipaxos.watch.Feed;
import io.github.multipaxos.watch.Update;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;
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

  private final ClusterFixture<Endpoint<String, Long, String>> cluster =
      new ClusterFixture<>() {
        @Override
        protected Endpoint<String, Long, String> launch(
            int id, Consumer<PaxosNode.Builder<?, ?>> place) throws IOException {
          return Endpoint.start(SERVICE, new Counter(), place);
        }

        @Override
        protected PaxosNode<?, ?> nodeOf(Endpoint<String, Long, String> member) {
          return member.node();
        }
      };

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
  void start() {
    cluster.found(3);
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  private PaxosClient<String, Long, String> client(int id, ClientOptions options) {
    return cluster.own(cluster.member(id).client(options));
  }

  private static void await(Callable<Boolean> condition) {
    Awaitility.await().pollInterval(Duration.ofMillis(5)).atMost(MINUTE).until(condition);
  }

  @Test
  void seesTheCommandsThatALeaderTaskProposesOnItsEndpoint() {
    CompletableFuture<Long> result = new CompletableFuture<>();
    for (int id = 1; id <= 3; id++) {
      var endpoint = cluster.member(id);
      var _ =
          endpoint
              .node()
              .whileLeading(grant -> result.complete(endpoint.propose("a", grant).get()));
    }

    assertThat(result.join()).isPositive();
    assertThat(client(2, PATIENT).exec("b").join()).isGreaterThan(result.join());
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
    int leader = cluster.leader();
    var client = client(leader % 3 + 1, PATIENT);
    client.exec("first").join();

    var results = IntStream.range(0, 1000).parallel().mapToObj(i -> client.exec("c")).toList();
    cluster.isolate(leader);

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

    cluster.isolate(1);

    String expected = "expired " + session.id().orElseThrow();
    while (!ends.take().equals(expected)) {
      // An Open that was repeated leaves another session behind.
    }
    assertThat(session.status()).isNotEqualTo(SessionStatus.SAFE);
    cluster.heal();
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

    cluster.stop(1);

    assertThat(signals.take()).isInstanceOf(RejectedException.class);
    for (var result : List.of(client.exec("a"), client.query("count"))) {
      assertThatThrownBy(result::join)
          .cause()
          .isInstanceOfSatisfying(
              RejectedException.class, it -> assertThat(it.code()).isEqualTo(ErrorCodes.STOPPED));
    }
  }
}

package io.github.multipaxos.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Moment;
import io.github.multipaxos.PaxosException;
import io.github.multipaxos.client.remote.RemoteClient;
import io.github.multipaxos.retry.LostResults;
import io.github.multipaxos.session.SessionCommand;
import io.github.multipaxos.session.SessionLimits;
import io.github.multipaxos.session.SessionMachine;
import io.github.multipaxos.session.SessionReply;
import io.github.multipaxos.table.Table;
import io.github.multipaxos.text.Settings;
import io.github.multipaxos.transport.netty.Loopback;
import io.github.multipaxos.watch.Update;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Rule BD3, with answers that contain a table of 1 MiB many times. */
class LargeAnswersTest {
  private static final Moment AT = new Moment(1, 1);
  private static final String MEBIBYTE = "x".repeat(1 << 20);
  private static final AtomicInteger ENCODED = new AtomicInteger();

  record Row(String text) {
    @Override
    public String text() {
      ENCODED.incrementAndGet();
      return text;
    }
  }

  record State(Table<Integer, Row> rows) {}

  record Page(List<Map<Integer, Row>> tables) {}

  /** Answers with so many MiB, or publishes them if the number is negative. */
  static class Pages extends TableMachine<State, Integer, Page> {
    @Override
    public Page apply(Integer size, Moment at) {
      if (state().rows().isEmpty()) {
        state().rows().put(0, new Row(MEBIBYTE));
      }
      if (size < 0) {
        publish("page", query(-size, at));
      }
      return query(Math.max(0, size), at);
    }

    @Override
    public Page query(Integer size, Moment at) {
      return new Page(Collections.nCopies(size, state().rows()));
    }

    @Override
    protected Class<?> eventType() {
      return Page.class;
    }
  }

  /** Returns the digests and the snapshot of sessions that have had an oversized result. */
  private static List<Object> afterOversizedResult(Codec<Page> codec) throws IOException {
    var sessions = new SessionMachine<>(new Pages(), codec, SessionLimits.defaults());
    var opened = (SessionReply.Opened<Page>) sessions.apply(new SessionCommand.Open<>(1000), AT);
    var exec = new SessionCommand.Exec<>(opened.session(), 1, 0, 3);
    SessionReply<Page> reply = sessions.apply(exec, AT);
    assertThat(reply).isInstanceOf(SessionReply.Applied.class);
    assertThat(LostResults.failureOf(reply)).isNull();
    assertThat(sessions.apply(exec, AT)).isInstanceOf(SessionReply.ResultDropped.class);
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    sessions.snapshot().writeTo(out);
    return List.of(sessions.digest(), sessions.tableDigest(), Arrays.hashCode(out.toByteArray()));
  }

  @Test
  void sessionsAreTheSameAsIfTheWholeResultWasEncoded() throws IOException {
    Codec<Page> codec = new Pages().service().replies();

    assertThat(afterOversizedResult(codec))
        .isEqualTo(afterOversizedResult(Codec.of(codec::encode, codec::decode)));
  }

  @Test
  void anEventIsSizedOnlyUpToTheCapacityOfTheFeed() {
    try (var cluster = new Replicas(1, id -> new Pages())) {
      cluster.propose(0);
      ENCODED.set(0);

      cluster.propose(-40);

      assertThat(ENCODED).hasValue(16);
    }
  }

  @Test
  void anEmbeddedClientKeepsAResultThatIsEncodedOnlyUpToTheBudget() {
    try (var cluster = new Replicas(1, id -> new Pages())) {
      cluster.propose(0);
      ENCODED.set(0);

      Page page = (Page) cluster.replica(1).client().exec(40).join();

      assertThat(page.tables()).hasSize(40);
      assertThat(ENCODED).hasValue(2 + 40); // The hash of the result reads each row once.
    }
  }

  @Test
  @Tag("full")
  void aTestClusterTakesAnEventThatNoArrayCouldHold() {
    try (var cluster = TestCluster.start(Pages::new)) {
      assertThat(cluster.propose(-3000).join().tables()).isEmpty();
    }
  }

  @Test
  @Tag("full")
  void aRemoteClientIsRefusedAnswersThatNoArrayCouldHold(@TempDir Path data) throws Exception {
    String address = "127.0.0.1:" + Loopback.freePort();
    Settings settings =
        Settings.of(
            Map.of(
                "id",
                1,
                "members",
                Loopback.members(1).toString(),
                "data",
                data,
                "serve.listen",
                address));
    Duration patience = Duration.ofMinutes(1);
    try (var replica = Replica.start(new Pages(), settings);
        var client = RemoteClient.builder(new Pages().service()).seeds(address).start()) {
      assertThat(client.exec(1, patience).get().tables()).hasSize(1);

      assertFails(client.query(3000), "TOO_LARGE");
      assertFails(client.exec(3000, patience), "RESULT_LOST");
      FirstUpdate first = new FirstUpdate();
      client.watch("", replica.node().details().appliedSlot()).subscribe(first);
      ENCODED.set(0);
      replica.propose(-10).get();
      assertThat(first.update.get(1, TimeUnit.MINUTES)).isInstanceOf(Update.Gap.class);
      assertThat(ENCODED).as("10 for the feed, and 2 for the watch").hasValue(12);
    }
  }

  private static void assertFails(CompletableFuture<?> answer, String code) {
    assertThatThrownBy(answer::get)
        .cause()
        .isInstanceOfSatisfying(PaxosException.class, it -> assertThat(it.code()).isEqualTo(code));
  }

  private static final class FirstUpdate implements Flow.Subscriber<Update<Object>> {
    final CompletableFuture<Update<Object>> update = new CompletableFuture<>();

    @Override
    public void onSubscribe(Flow.Subscription subscription) {
      subscription.request(Long.MAX_VALUE);
    }

    @Override
    public void onNext(Update<Object> next) {
      if (!(next instanceof Update.Progress)) {
        update.complete(next);
      }
    }

    @Override
    public void onError(Throwable failure) {
      update.completeExceptionally(failure);
    }

    @Override
    public void onComplete() {}
  }
}

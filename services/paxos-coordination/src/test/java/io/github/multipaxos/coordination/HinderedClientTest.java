package io.github.multipaxos.coordination;

import static io.github.multipaxos.coordination.Site.LONG;
import static io.github.multipaxos.coordination.Site.acquire;
import static io.github.multipaxos.coordination.Site.awaitWaiting;
import static io.github.multipaxos.coordination.Site.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Consistency;
import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.Grant;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.client.Answer;
import io.github.multipaxos.client.ClientOptions;
import io.github.multipaxos.client.logic.Link;
import io.github.multipaxos.client.logic.LinkedClient;
import io.github.multipaxos.client.member.Endpoint;
import io.github.multipaxos.client.proto.Wire;
import io.github.multipaxos.client.wire.Messages;
import io.github.multipaxos.coordination.machine.CoordinationService;
import io.github.multipaxos.coordination.proto.Event;
import io.github.multipaxos.coordination.proto.Reply;
import io.github.multipaxos.coordination.proto.Request;
import io.github.multipaxos.session.SessionCommand;
import io.github.multipaxos.session.SessionRequest;
import io.github.multipaxos.session.SessionResponse;
import io.github.multipaxos.testkit.cluster.ClusterFixture;
import io.github.multipaxos.watch.Update;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import java.util.concurrent.Semaphore;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A client whose watches are refused, and whose requests the test holds up. */
class HinderedClientTest {

  private static final Duration PATIENCE = Duration.ofSeconds(30);
  private static final ClientOptions OPTIONS =
      ClientOptions.defaults().withTtl(LONG).withTimeout(LONG).withGrace(LONG);

  /** As a server without codes and essential watches sends it. */
  private static final Wire.Failure NO_ROOM =
      Wire.Failure.newBuilder()
          .setKind(Wire.Failure.Kind.INVALID)
          .setMessage(
              "the connection has its limit of 1024 watches; cancel some, watch a shorter prefix in"
                  + " place of many, or raise maxWatches")
          .build();

  private final Hindered link = new Hindered();
  private Endpoint<Request, Reply, Event> member;
  private Coordination other;
  private Coordination client;

  private final class Hindered implements Link<Request, Reply, Event> {
    final Semaphore refusals = new Semaphore(0);
    volatile CompletableFuture<Boolean> gate = CompletableFuture.completedFuture(true);
    final Semaphore writesToShed = new Semaphore(0);
    volatile Runnable onOtherCluster;

    @Override
    public void start(Runnable onOtherCluster) {
      this.onOtherCluster = onOtherCluster;
    }

    @Override
    @SuppressWarnings("unchecked") // the types of every endpoint's node
    public CompletableFuture<SessionResponse<Reply>> propose(
        SessionRequest<Request> request, Duration timeout) {
      if (request.command().orElse(null) instanceof SessionCommand.Exec<Request> exec
          && exec.command().hasPut()
          && writesToShed.tryAcquire()) {
        return CompletableFuture.failedFuture(new RejectedException(ErrorCodes.OVERLOADED, "shed"));
      }
      var node = (PaxosNode<SessionRequest<Request>, SessionResponse<Reply>>) member.node();
      return gate.thenComposeAsync(open -> node.propose(request, timeout));
    }

    @Override
    public CompletableFuture<Answer<Reply>> query(
        Consistency level, Request query, Duration timeout) {
      return gate.thenCompose(open -> other.client().query(level, query, timeout));
    }

    @Override
    public Flow.Publisher<Update<Event>> watch(String prefix, long afterSlot) {
      return subscriber -> {
        subscriber.onError(Messages.exception(NO_ROOM));
        refusals.release();
      };
    }

    @Override
    public boolean hasOtherMembers() {
      return false;
    }

    @Override
    public void close() {}
  }

  @BeforeEach
  void start() throws IOException {
    member = CoordinationService.start(ClusterFixture::alone);
    member.node().whenReady().join();
    other = Coordination.over(member.client(OPTIONS));
    client = Coordination.over(LinkedClient.start(link, OPTIONS));
  }

  @AfterEach
  void close() {
    var _ = client.client().closeAsync(); // first, so that what waits is never sent
    link.gate.complete(true);
    client.close();
    other.close();
    member.close();
  }

  private static void assertFails(CompletableFuture<?> future, String message) {
    assertThat(future).failsWithin(PATIENCE).withThrowableThat().withMessageContaining(message);
  }

  @Test
  void releasesALockAfterTheWritesThatNeedItEvenIfOneIsShed() {
    Permit held = acquire(client, "a");
    Config<String> guarded = client.config(Codec.strings()).ifHeld(held);
    link.writesToShed.release(3);

    var writes = List.of(guarded.put("k", "1"), guarded.put("k", "2"), guarded.put("l", "3"));
    var released = held.release();

    assertThat(released.join()).isTrue();
    assertThat(writes.stream().map(CompletableFuture::join)).doesNotHaveDuplicates();
    assertThat(other.config(Codec.strings()).get("k").join().orElseThrow().value()).isEqualTo("2");
  }

  @Test
  void pollsForItsGrant() {
    Permit held = acquire(other, "a");
    var next = client.lock("a").acquire(PATIENCE);
    eventually().until(() -> link.refusals.availablePermits() > 0);

    held.close();

    assertThat(next.join().orElseThrow().token()).isGreaterThan(held.token());
  }

  @Test
  void queuesAgainIfItsGrantIsRevokedBeforeItHearsOfIt() {
    Permit held = acquire(other, "a");
    var next = client.lock("a").acquire(PATIENCE);
    awaitWaiting(other, "a", 1);
    link.gate = new CompletableFuture<>();
    eventually().until(() -> link.gate.getNumberOfDependents() > 0); // no poll is on its way
    held.release().join();
    long revoked = other.locks("a").join().get(0).holders().get(0).token();
    assertThat(other.revoke(revoked).join()).isTrue();

    link.gate.complete(true);

    Permit permit = next.join().orElseThrow();
    assertThat(permit.token()).isGreaterThan(revoked);
    assertThat(permit.session()).isEqualTo(client.client().session());
    assertThat(other.isHeld(permit.token()).join()).isTrue();
  }

  /** The member stands for a restored cluster, which has the tokens of its backup. */
  @Test
  void writesNothingWithALostGrantWhoseTokenTheClusterStillHas() {
    var term = new CompletableFuture<Grant>();
    client.election("cron").campaign("here", term::complete);
    List<Grant> grants = List.of(acquire(client, "a"), term.join());

    link.onOtherCluster.run();

    for (Grant grant : grants) {
      grant.lost().join();
      Config<String> guarded = client.config(Codec.strings()).ifHeld(grant);
      assertThat(other.isHeld(grant.token()).join()).isTrue();
      for (var write :
          List.of(
              guarded.put("key", "value"),
              guarded.expiringAfter(LONG).put("key", "value"),
              guarded.delete("key"),
              guarded.register("key", "value").whenWritten())) {
        assertThat(write)
            .failsWithin(PATIENCE)
            .withThrowableThat()
            .withCauseInstanceOf(NotHeldException.class);
      }
    }
  }

  @Test
  void failsAnAcquisitionOfAClientThatWasClosedAfterItsSessionEnded() {
    Permit permit = acquire(client, "a");
    link.onOtherCluster.run();
    permit.lost().join();

    client.client().close();

    assertFails(client.lock("b").acquire(LONG), "another cluster");
  }

  /** Makes calls that stay unanswered, and checks that only one beyond their number fails. */
  private void assertLimit(int count, IntFunction<CompletableFuture<?>> call, String message) {
    link.gate = new CompletableFuture<>();
    var admitted = IntStream.range(0, count).mapToObj(call).toList();

    assertFails(call.apply(count), message);
    assertThat(admitted).noneMatch(CompletableFuture::isDone);
  }

  @ParameterizedTest
  @CsvSource({"10000, 1", "512, 262144"})
  void limitsItsWrites(int count, int bytes) {
    String value = "v".repeat(bytes);
    Config<String> config = client.config(Codec.strings());

    assertLimit(count, i -> config.put("key", value), count + " writes");
  }

  @Test
  void limitsItsAcquisitions() {
    DistributedLock lock = client.lock("a");

    assertLimit(20_000, i -> lock.acquire(LONG), "20000 permits already");
  }
}

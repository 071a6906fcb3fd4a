package io.github.multipaxos.client.remote;

import static io.github.multipaxos.client.remote.RawClient.exec;
import static io.github.multipaxos.client.remote.RawClient.query;
import static io.github.multipaxos.client.remote.RawClient.request;
import static io.github.multipaxos.client.remote.Site.failure;
import static io.github.multipaxos.client.remote.Site.get;
import static io.github.multipaxos.client.remote.Site.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.OutcomeUnknownException;
import io.github.multipaxos.PaxosException;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.client.member.ClientServer;
import io.github.multipaxos.client.proto.Wire;
import io.github.multipaxos.text.Secret;
import io.github.multipaxos.watch.Update;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class LimitsTest {

  private final Site site = new Site();

  @AfterEach
  void close() {
    site.close();
  }

  private ClientServer serve(UnaryOperator<ClientServer.Builder<String>> limits) throws Exception {
    return site.own(limits.apply(Site.server(site.single())).start());
  }

  private static void assertOverloaded(Wire.Failure failure, String limit) {
    assertThat(failure.getReason()).isEqualTo("OVERLOADED");
    assertThat(failure.getMessage()).contains(limit);
  }

  @Test
  void limitsFramesBeforeAndAfterHello() throws Exception {
    ClientServer server = serve(it -> it.maxRequestBytes(100));
    RawClient stranger = site.raw(server);
    RawClient known = site.raw(server).welcomed();

    stranger.write(ByteBuffer.allocate(4).putInt(4097).array());
    assertThat(stranger.next().getGoodbye().getMessage()).contains("limit of 4096");
    assertThat(known.call(query("q".repeat(100))).hasResult()).isTrue();
    assertThat(known.call(query("q".repeat(101))).getFailure().getReason()).isEqualTo("TOO_LARGE");
    known.write(ByteBuffer.allocate(4).putInt(-1).array());
    assertThat(known.next().getGoodbye().getMessage()).contains("limit of 8292");
    assertThat(failure(site.client(server).exec("c".repeat(20_000))))
        .isInstanceOfSatisfying(
            RejectedException.class, it -> assertThat(it.code()).isEqualTo(ErrorCodes.TOO_LARGE));
  }

  @Test
  void limitsFramesThatArriveInPart() throws Exception {
    ClientServer server = serve(it -> it.maxRequestBytes(10_000).maxBytesInFlight(10_000, 10_000));
    for (int i = 0; i < 3; i++) {
      site.raw(server).welcomed().write(ByteBuffer.allocate(5).putInt(10_000).array());
    }

    until(() -> server.overloads() == 1 && server.connections() == 2);
  }

  @Test
  void failsALargeResultWithTheRightOutcome() throws Exception {
    var client = site.client(serve(it -> it));

    assertThat(get(client.query("big 2097152")).value().length()).isEqualTo(2 << 20);
    assertThat(failure(client.query("big 2097153")))
        .isInstanceOf(RejectedException.class)
        .hasMessageContaining("ask for less");
    assertThat(failure(client.exec("big 2097153")))
        .isInstanceOf(OutcomeUnknownException.class)
        .hasMessageContaining("was applied");
  }

  @Test
  void limitsRequestsInFlightButNotKeepAlives() throws Exception {
    ClientServer server =
        serve(it -> it.maxRequestsInFlight(2, 3).maxRequestBytes(100).maxBytesInFlight(100, 150));
    RawClient first = site.raw(server).welcomed();
    RawClient second = site.raw(server).welcomed();
    Wire.SessionId session = first.open();

    first.post(exec(session, 1, "block"));
    assertOverloaded(
        first.call(exec(session, 2, "c".repeat(96))).getFailure(),
        "connection is at its limit of 100 bytes");
    first.post(exec(session, 2, "c".repeat(95)));
    assertOverloaded(
        first.call(exec(session, 3, "")).getFailure(), "connection is at its limit of 2 requests");
    assertOverloaded(
        second.call(exec(session, 3, "c".repeat(51))).getFailure(),
        "server is at its limit of 150 bytes");
    second.post(exec(session, 3, "c"));
    assertOverloaded(
        second.call(exec(session, 4, "")).getFailure(), "server is at its limit of 3 requests");
    first.post(request().setKeepAlive(session));
    first.post(request().setKeepAlive(session));
    assertOverloaded(first.call(request().setKeepAlive(session)).getFailure(), "2 requests");
    site.unblocked.complete(true);

    for (int i = 0; i < 4; i++) {
      assertThat(first.next().getReply().hasFailure()).isFalse();
    }
    until(() -> server.requestsInFlight() == 0);
    assertThat(first.call(query("q".repeat(100))).hasResult()).isTrue();
    assertThat(server.overloads()).isEqualTo(5);
  }

  @Test
  void countsTheSizeThatACommandHasInTheLog() throws Exception {
    RawClient client = site.raw(serve(it -> it.maxRequestBytes(100))).welcomed();
    Wire.Request.Builder request = exec(client.open(), 1, "");
    byte[] noText = new byte[100];
    Arrays.fill(noText, (byte) -1);
    request.getExecBuilder().setCommand(ByteString.copyFrom(noText));

    assertThat(client.call(request).getFailure().getMessage()).contains("has 300 bytes");
  }

  @Test
  void clientStaysWithinTheLimitsOfItsConnection() throws Exception {
    ClientServer server = serve(it -> it.maxRequestsInFlight(2, 2));
    var client = site.client(server);

    for (var sum : IntStream.range(0, 200).mapToObj(i -> client.exec("add")).toList()) {
      get(sum);
    }

    assertThat(get(client.query("get")).value()).isEqualTo("200");
    assertThat(server.overloads()).isZero();
  }

  @Test
  void limitsTheRateButNotThatOfKeepAlives() throws Exception {
    RawClient client = site.raw(serve(it -> it.maxRequestsPerSecond(1))).welcomed();
    Wire.SessionId session = client.open();

    until(
        () -> client.call(query("get")).getFailure().getMessage().contains("1 requests a second"));

    assertThat(client.call(request().setKeepAlive(session)).hasKeptAlive()).isTrue();
  }

  @Test
  void limitsConnections() throws Exception {
    ClientServer server = serve(it -> it.maxConnections(1));
    RawClient first = site.raw(server).welcomed();

    assertOverloaded(site.raw(server).greet("", "").getGoodbye(), "1 connections");
    first.close();
    assertThat(get(site.client(server).exec("add"))).isEqualTo("1");
  }

  @Test
  @Tag("full")
  void closesSilentConnectionsButNotIdleClients() throws Exception {
    Duration second = Duration.ofSeconds(1);
    ClientServer server =
        serve(it -> it.handshakeTimeout(second).idleTimeout(second.multipliedBy(2)));
    get(site.client(server).query("get"));
    RawClient stranger = site.raw(server);
    RawClient known = site.raw(server).welcomed();

    assertThat(stranger.next().getGoodbye().getMessage())
        .contains("did not authenticate within 1 s");
    assertThat(known.next().getGoodbye().getMessage()).contains("nothing for 2 s");
    until(() -> server.connections() == 1);
  }

  @Test
  @Tag("full")
  void silentSocketsKeepNoClientOut() throws Exception {
    ClientServer server = serve(it -> it.handshakeTimeout(Duration.ofHours(1)));
    for (int i = 0; i < 1100; i++) {
      site.raw(server);
    }

    assertThat(get(site.client(server).exec("add"))).isEqualTo("1");
    until(() -> server.overloads() >= 1100 - 1024);
  }

  @Test
  void limitsWatchesAndPrefixes() throws Exception {
    ClientServer server = serve(it -> it.maxWatches(2, 3));
    var first = site.client(server);
    var second = site.client(server);
    Watcher.of(first, "", 1);
    Watcher.of(first, "p".repeat(1024), 1);
    until(() -> server.watches() == 2);

    assertThat(failure(Watcher.of(first, "", 1).end))
        .hasMessageContaining("connection has its limit of 2 watches")
        .returns("TOO_MANY_WATCHES", it -> ((PaxosException) it).code());
    assertThat(failure(Watcher.of(second, "p".repeat(2_000_000), 1).end))
        .hasMessageContaining("use at most 1024");
    Watcher.of(second, "", 1);
    until(() -> server.watches() == 3);
    assertThat(failure(Watcher.of(second, "", 1).end))
        .hasMessageContaining("server has its limit of 3 watches");
    RawClient raw = site.raw(server).welcomed();
    raw.watch(1, "p".repeat(1025), 1);
    assertThat(raw.next().getUpdate().getFailure().getMessage()).contains("use at most 1024");
    first.close();
    until(() -> server.watches() == 1);
  }

  @Test
  void replacesASlotThatIsTooLargeWithAGap() throws Exception {
    var client = site.client(serve(it -> it));
    Watcher watcher = Watcher.of(client, "bulk", Long.MAX_VALUE);

    get(client.exec("events 1 2097152"));
    get(client.exec("events 17 1000000"));

    assertThat(watcher.events().get(0).length()).isEqualTo(2 << 20);
    assertThat(watcher.next()).isInstanceOf(Update.Gap.class);
    assertThat(get(watcher.end)).isTrue();
  }

  @Test
  void watcherWithoutDemandGetsAGapAndHoldsUpNothing() throws Exception {
    site.feedBytes = 10_000;
    var client = site.client(serve(it -> it));
    get(client.exec("events 1 1"));
    get(client.query("get")); // the reply precedes the event, and progress would use up the demand
    Watcher watcher = Watcher.of(client, "bulk", 1);
    watcher.events();

    for (int i = 0; i < 10; i++) {
      get(client.exec("events 1 5000"));
    }
    watcher.subscription().request(Long.MAX_VALUE);

    assertThat(watcher.next()).isInstanceOf(Update.Gap.class);
  }

  @Test
  void watcherThatDoesNotReadGetsAGapAndKeepsItsSession() throws Exception {
    site.feedBytes = 16 << 20; // more than a socket takes, so the gap comes only when that is full
    ClientServer server = serve(it -> it.idleTimeout(Duration.ofHours(1)));
    var writer = site.client(server);
    RawClient slow = site.raw(server).welcomed();
    Wire.SessionId session = slow.open();
    slow.watch(1, "bulk", Long.MAX_VALUE);
    until(() -> server.watches() == 1);

    for (int i = 0; i < 100; i++) {
      get(writer.exec("events 50 10000"));
    }
    slow.post(request().setKeepAlive(session));
    slow.post(exec(session, 1, "add"));
    until(() -> get(writer.query("get")).value().equals("1"));

    int events = 0;
    boolean isKeptAlive = false;
    for (Wire.ToClient frame = slow.next(); !frame.getUpdate().hasGap(); frame = slow.next()) {
      events += frame.getUpdate().getEvents().getEventsCount();
      isKeptAlive |= frame.getReply().hasKeptAlive();
    }
    assertThat(events).isLessThan(2500);
    assertThat(isKeptAlive).isTrue();
  }

  @Test
  void keepsFewAnswersForAClientThatDoesNotRead() throws Exception {
    ClientServer server = serve(it -> it);
    RawClient slow = site.raw(server).welcomed();

    for (int i = 0; i < 60; i++) {
      slow.post(query("big 500000"));
    }
    until(() -> server.requests() == 60 && server.requestsInFlight() == 0);

    List<Wire.Reply.KindCase> replies = new ArrayList<>();
    while (replies.size() < 60) {
      replies.add(slow.next().getReply().getKindCase());
    }
    assertThat(replies).containsOnly(Wire.Reply.KindCase.RESULT, Wire.Reply.KindCase.FAILURE);
  }

  @Test
  void keepsABoundedSizeOfAnswersForAllClientsTogether() throws Exception {
    ClientServer server = serve(it -> it.idleTimeout(Duration.ofHours(1)));
    for (int i = 0; i < 40; i++) {
      RawClient slow = site.raw(server).welcomed();
      for (int count = 0; count < 6; count++) {
        slow.post(query("big 2000000"));
      }
    }

    // Together they may not keep the 4 MiB that each may, so some have to leave.
    until(() -> server.connections() < 40);
    assertThat(get(site.client(server).query("big 2000000")).value()).hasSize(2_000_000);
  }

  @Test
  void aKeepAlivePassesTheCommandsThatWait() throws Exception {
    ClientServer server = serve(it -> it);
    RawClient client = site.raw(server).welcomed();
    Wire.SessionId session = client.open();
    long lastCommand = client.post(exec(session, 1, "block"));
    for (int sequence = 2; sequence <= 10; sequence++) {
      lastCommand = client.post(exec(session, sequence, "c".repeat(400_000)));
    }
    long keepAlive = client.post(request().setKeepAlive(session));
    client.watch(1, "after all of them", 1);
    until(() -> server.watches() == 1);

    site.unblocked.complete(true);

    List<Long> answered = new ArrayList<>();
    while (answered.size() < 11) {
      Wire.ToClient frame = client.next();
      if (frame.hasReply()) {
        assertThat(frame.getReply().hasFailure()).isFalse();
        answered.add(frame.getReply().getId());
      }
    }
    assertThat(answered).containsSubsequence(keepAlive, lastCommand);
  }

  @Test
  void theUpkeepOfSessionsPassesTheCommandsThatWaitInTheNode() throws Exception {
    ClientServer server = serve(it -> it.maxRequestsInFlight(200, 200));
    RawClient client = site.raw(server).welcomed();
    Wire.SessionId session = client.open();
    long lastCommand = client.post(exec(session, 1, "block"));
    for (int sequence = 2; sequence <= 200; sequence++) {
      lastCommand = client.post(exec(session, sequence, "add"));
    }

    long keepAlive = client.post(request().setKeepAlive(session));
    long open = client.post(request().setOpen(Wire.Open.newBuilder().setTtlMillis(60_000)));
    client.watch(1, "after all of them", 1);
    until(() -> server.watches() == 1);
    site.unblocked.complete(true);

    List<Long> answered = new ArrayList<>();
    while (answered.size() < 202) {
      Wire.ToClient frame = client.next();
      if (frame.hasReply()) {
        assertThat(frame.getReply().hasFailure()).isFalse();
        answered.add(frame.getReply().getId());
      }
    }
    assertThat(answered).containsSubsequence(keepAlive, open, lastCommand);
  }

  @Test
  void admitsTwoEssentialWatchesBeyondTheLimit() throws Exception {
    ClientServer server = serve(it -> it.maxWatches(1, 1));
    RawClient client = site.raw(server).welcomed();

    client.watch(1, "other", 1);
    for (int id = 2; id <= 4; id++) {
      client.watch(id, "own", 1);
    }

    Wire.Update update = client.next().getUpdate();
    while (!update.hasFailure()) {
      update = client.next().getUpdate();
    }
    assertThat(update.getId()).isEqualTo(4);
    client.close();
    until(() -> server.watches() == 0);
  }

  @Test
  void limitsTheSizeOfAllPrefixes() throws Exception {
    ClientServer server = serve(it -> it.maxWatches(1024, 1024));
    RawClient client = site.raw(server).welcomed();

    for (int id = 1; id <= 129; id++) {
      client.watch(id, "p".repeat(1024), 1);
    }

    until(() -> server.refusals() == 1);
    assertThat(server.watches()).isEqualTo(128);
  }

  @Test
  void explainsBadOptions() throws Exception {
    var member = site.single();
    int taken = site.serve(member).port();

    assertThatThrownBy(() -> Site.server(member).port(taken).start())
        .isInstanceOf(IOException.class)
        .hasMessageContaining("127.0.0.1:" + taken);
    assertThatThrownBy(() -> Site.server(member).maxWatches(3, 2))
        .hasMessageContaining("must be 1 to 2");
    assertThatThrownBy(() -> Site.server(member).password(Secret.EMPTY))
        .hasMessageContaining("1 to 1024 bytes");
    assertThatThrownBy(() -> Site.server(member).acceptCertificates().start())
        .hasMessageContaining("needs TLS");
    assertThatThrownBy(() -> Site.to().start()).hasMessageContaining("seeds(");
    assertThatThrownBy(() -> Site.to().seeds("a:1,b"))
        .hasMessageContaining("'b' is not an address");
  }
}

package io.github.multipaxos.client.remote;

import static io.github.multipaxos.client.remote.Site.get;
import static io.github.multipaxos.client.remote.Site.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.PaxosException;
import io.github.multipaxos.client.ClientOptions;
import io.github.multipaxos.client.SessionStatus;
import io.github.multipaxos.client.proto.Wire;
import io.github.multipaxos.text.Settings;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A slow query occupies one member (rule BD4). Threads and sockets are the subject. */
class SlowQueryTest {
  private static final ClientOptions OPTIONS = ClientOptions.defaults().withTimeout(Site.LONG);

  private final Site site = new Site();
  private final List<String> runs = new CopyOnWriteArrayList<>();

  @BeforeEach
  void noteQueries() {
    site.machines =
        id -> {
          Tally tally = new Tally(id, site.feedBytes, site.unblocked);
          tally.onQuery =
              query -> {
                runs.add(query);
                if (query.equals("slow")) {
                  site.unblocked.join();
                } else if (query.equals("fatal") && runs.size() == 1) {
                  throw new OutOfMemoryError("of the test");
                }
              };
          return tally;
        };
  }

  @AfterEach
  void close() {
    site.close();
  }

  /** Starts three members, and returns a client that begins with the leader. */
  private RemoteClient.Builder<String, String, String> toThree() throws IOException {
    site.found(3);
    int leader = site.leader();
    int[] ports = new int[3];
    for (int i = 0; i < 3; i++) {
      ports[i] = site.serve(site.member((leader - 1 + i) % 3 + 1)).port();
    }
    return Site.to(ports).stayWithFirstSeed();
  }

  @Test
  @Tag("full")
  void keepsTheLeaderAndTheSessionsOfRemoteAndEmbeddedClients() throws Exception {
    ClientOptions options = OPTIONS.withTtl(Duration.ofSeconds(5));
    var client = site.own(toThree().options(options).start());
    int used = Integer.parseInt(get(client.query("where")).value());
    site.elect(used);
    var remote = client.session();
    var embedded = site.own(site.member(used).client(options)).session();
    get(remote.exec("add", Site.LONG));
    get(embedded.exec("add", Site.LONG));
    var other = site.member(used % 3 + 1);
    var ballot = site.node(used).details().ballot();

    var slow = client.query("slow");
    until(() -> runs.contains("slow"));
    assertThat(get(client.query("get")).value()).isEqualTo("2");
    var busy = site.own(other.client(OPTIONS));
    long end = System.nanoTime() + options.ttl().plusSeconds(2).toNanos();
    until(
        () -> {
          get(busy.exec("moves the clock of sessions"));
          return System.nanoTime() - end > 0;
        });
    assertThat(remote.status()).isEqualTo(SessionStatus.SAFE);
    assertThat(slow).isNotDone();
    site.unblocked.complete(true);

    assertThat(get(slow).value()).isEqualTo("4");
    assertThat(get(remote.exec("add", Site.LONG)).value()).isEqualTo("3");
    assertThat(get(embedded.exec("add", Site.LONG)).value()).isEqualTo("4");
    assertThat(runs).containsExactly("where", "slow", "get");
    assertThat(other.node().details().ballot()).isEqualTo(ballot);
  }

  @Test
  @Tag("full")
  void closingTheClientEndsTheQueryThatItAwaitsElsewhere() throws Exception {
    var client = site.own(toThree().start());
    var slow = client.query("slow");
    until(() -> runs.contains("slow"));
    get(client.query("get"));

    client.close();

    assertThat(Site.failure(slow)).hasMessageContaining("the client is closed");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aQueryThatStopsItsMemberIsRepeatedUnlessThatIsTurnedOff(boolean repeats) throws Exception {
    Map<String, String> settings = repeats ? Map.of() : Map.of("client.repeat-queries", "false");
    var client = site.own(toThree().settings(Settings.of(settings)).start());

    var fatal = client.query("fatal");

    if (repeats) {
      assertThat(get(fatal).value()).isEqualTo("5");
    } else {
      assertThat(Site.failure(fatal))
          .matches(it -> ((PaxosException) it).code().equals(ErrorCodes.QUERY_NOT_REPEATED))
          .hasMessageContaining("client.repeat-queries");
      assertThat(get(client.exec("add"))).isEqualTo("1");
      assertThat(runs).containsExactly("fatal");
    }
  }

  @Test
  void aProbeRunsNoCodeOfTheApplication() throws Exception {
    site.service = Tally.SERVICE.withValidator(runs::add);
    RawClient client = site.raw(site.serve(site.single())).welcomed();

    Wire.Reply reply = client.call(RawClient.request().setProbe(Wire.Query.getDefaultInstance()));

    assertThat(reply.hasResult()).isTrue();
    assertThat(runs).isEmpty();
  }

  @Test
  void reportsTheRunningQueryAndStartsNoOtherForAClientThatHasLeft() throws Exception {
    RawClient client = site.raw(site.serve(site.single())).readingReports().welcomed();
    long slow = client.post(RawClient.query("slow"));
    assertThat(client.next().getRunning().getId()).isEqualTo(slow);
    assertThat(client.next().getRunning().getMillis()).isGreaterThanOrEqualTo(100);

    long behind = client.post(RawClient.query("get"));
    client.send(Wire.ToServer.newBuilder().setLeave(Wire.Leave.newBuilder().setAwaitedId(slow)));
    awaitReply(client, client.post(RawClient.request())); // so the server has read what came before
    site.unblocked.complete(true);

    assertThat(awaitReply(client, slow).hasResult()).isTrue();
    assertThat(awaitReply(client, behind).hasFailure()).isTrue();
    assertThat(runs).containsExactly("slow");
  }

  private static Wire.Reply awaitReply(RawClient client, long id) throws IOException {
    Wire.Reply reply;
    do {
      reply = client.next().getReply();
    } while (reply.getId() != id);
    return reply;
  }
}

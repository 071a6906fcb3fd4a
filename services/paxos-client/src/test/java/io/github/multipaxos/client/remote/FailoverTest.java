package io.github.multipaxos.client.remote;

import static io.github.multipaxos.client.remote.Site.failure;
import static io.github.multipaxos.client.remote.Site.get;
import static io.github.multipaxos.client.remote.Site.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.abort;

import io.github.multipaxos.Consistency;
import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.PaxosException;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.client.ClientOptions;
import io.github.multipaxos.client.PaxosClient;
import io.github.multipaxos.client.SessionStatus;
import io.github.multipaxos.client.logic.LinkedClient;
import io.github.multipaxos.client.member.ClientServer;
import io.github.multipaxos.client.member.Endpoint;
import io.github.multipaxos.client.proto.Wire;
import io.github.multipaxos.client.wire.Address;
import io.github.multipaxos.testkit.proxy.TcpProxy;
import io.github.multipaxos.transport.netty.Loopback;
import io.github.multipaxos.watch.Update;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class FailoverTest {

  private final Site site = new Site();

  @AfterEach
  void close() {
    site.close();
  }

  private static String where(PaxosClient<String, String, String> client) throws Exception {
    return get(client.query("where")).value();
  }

  @Test
  void appliesACommandOnceIfItsReplyIsLost() throws Exception {
    var member = site.single();
    var local = site.own(member.client());
    ClientServer first = site.serve(member);
    TcpProxy relay = site.own(TcpProxy.to(first.port()));
    var client = site.own(Site.to(relay.port()).start());
    Watcher watcher = Watcher.of(client, "count", Long.MAX_VALUE);
    get(client.exec("add"));
    var session = client.session().id();

    relay.drop(false, true);
    CompletableFuture<String> sum = client.exec("add");
    until(() -> get(local.query("get")).value().equals("2"));
    relay.heal();

    assertThat(get(sum)).isEqualTo("2");
    assertThat(get(client.exec("add"))).isEqualTo("3");
    assertThat(client.session().id()).isEqualTo(session);
    assertThat(List.of(watcher.events(), watcher.events(), watcher.events()))
        .containsExactly(List.of("1"), List.of("2"), List.of("3"));
  }

  @Test
  void givesEachCommandOfAWideBurstItsResultAcrossALostConnection() throws Exception {
    var member = site.single();
    ClientServer server = site.serve(member);
    TcpProxy relay = site.own(TcpProxy.to(server.port()));
    var client = site.own(Site.to(relay.port()).start());

    var sums = IntStream.range(0, 6000).mapToObj(i -> client.exec("add")).toList();
    get(sums.get(3000));
    relay.drop(false, true);
    relay.heal();

    Set<String> distinct = new HashSet<>();
    for (var sum : sums) {
      distinct.add(get(sum));
    }
    assertThat(distinct).hasSize(6000);
    assertThat(get(client.query("get")).value()).isEqualTo("6000");
  }

  @Test
  @Tag("full")
  void keepsItsSessionWhileAllMembersAreBehindWithApplying() throws Exception {
    site.config = PaxosConfig.builder().applyApart(true).build(); // or nothing would be chosen
    var member = site.single();
    ClientServer server = site.serve(member);
    var options = ClientOptions.defaults().withTtl(Duration.ofSeconds(8));
    var client = site.own(Site.to(server.port()).options(options).start());
    get(client.exec("add", Site.LONG));
    var session = client.session();
    var local = site.own(member.client(options.withTtl(Duration.ofMinutes(5))));
    get(local.exec("add", Site.LONG));

    var _ = local.exec("block", Site.LONG);
    moveTheClockOfSessions(member, 9);
    var notTaken = session.exec("add", Duration.ofSeconds(3));
    moveTheClockOfSessions(member, 3);
    assertThat(Site.failure(notTaken)).isInstanceOf(PaxosException.class);
    site.unblocked.complete(true);

    assertThat(get(session.exec("add", Site.LONG)).value()).isEqualTo("3");
  }

  /**
   * Each new client asks for a session, which takes a slot. Real time must pass between them, and
   * no condition can stand for it: a member that applies nothing does not show this clock.
   */
  private void moveTheClockOfSessions(Endpoint<String, String, String> member, int seconds)
      throws InterruptedException {
    for (int i = 0; i < 5 * seconds; i++) {
      var _ = site.own(member.client()).session();
      Thread.sleep(200);
    }
  }

  @Test
  @Tag("full")
  void leavesASilentServer() throws Exception {
    var member = site.single();
    int port = Loopback.freePort();
    TcpProxy relay = site.own(TcpProxy.to(port));
    // Or it would announce its own port, on which it is not silent.
    site.own(Site.server(member).port(port).clientAddresses("1=127.0.0.1:" + relay.port()).start());
    ClientServer second = site.serve(member);
    var client = site.own(Site.to(relay.port(), second.port()).stayWithFirstSeed().start());
    get(client.exec("add"));

    relay.drop(false, true);

    assertThat(get(client.exec("add"))).isEqualTo("2");
    until(() -> second.connections() == 1);
  }

  @Test
  void repeatsACommandOfASilentLeaderOnceAnotherLeadsAndHasItAppliedOnce() throws Exception {
    var members = site.cluster(3);
    site.elect(1);
    int port = Loopback.freePort();
    TcpProxy relay = site.own(TcpProxy.to(port));
    String addresses = "1=127.0.0.1:" + relay.port();
    for (int id = 2; id <= 3; id++) {
      addresses += "," + id + "=127.0.0.1:" + site.serve(members.get(id - 1)).port();
    }
    site.own(Site.server(members.get(0)).port(port).clientAddresses(addresses).start());
    var local = site.own(members.get(1).client());
    // With this patience, only the news of the election can make the client leave.
    var hello = Wire.Hello.newBuilder().setVersion(1).setService(Tally.SERVICE.name());
    var dial =
        new DialOptions(
            List.of(new Address("127.0.0.1", relay.port())),
            Wire.ToServer.newBuilder().setHello(hello).build(),
            null,
            false,
            true,
            true,
            Duration.ofHours(1).toNanos(),
            SharedThreads.SYSTEM,
            null);
    var options = ClientOptions.defaults().withTimeout(Site.LONG).withTtl(Duration.ofMinutes(1));
    var client = site.own(LinkedClient.start(new RemoteLink<>(Tally.SERVICE, dial), options));
    get(client.exec("add"));
    var session = client.session().id();

    relay.drop(false, true);
    CompletableFuture<String> sum = client.exec("add");
    until(() -> get(local.query("get")).value().equals("2"));
    site.elect(2);

    assertThat(get(sum)).isEqualTo("2");
    assertThat(get(client.exec("add"))).isEqualTo("3");
    assertThat(client.session().id()).isEqualTo(session);
  }

  @Test
  void closingServerSaysGoodbye() throws Exception {
    ClientServer server = site.serve(site.single());
    RawClient client = site.raw(server).welcomed();

    server.close();

    assertThat(client.next().getGoodbye().getReason()).isEqualTo("STOPPED");
  }

  @Test
  void timeoutNamesTheAddressesAndWhyTheyFailed() throws Exception {
    ClientServer down = site.serve(site.single());
    down.close();
    var client =
        site.own(
            Site.to()
                .seeds("127.0.0.1:" + down.port() + ",gone.test:7101")
                .lookup(
                    host -> {
                      if (host.equals("gone.test")) {
                        throw new UnknownHostException(host);
                      }
                      return InetAddress.getAllByName(host);
                    })
                .start());
    Duration brief = Duration.ofMillis(100);

    await()
        .atMost(Site.LONG)
        .untilAsserted(
            () -> {
              for (var call :
                  List.of(
                      client.exec("add", brief), client.query(Consistency.LOCAL, "get", brief))) {
                assertThat(failure(call))
                    .isInstanceOf(RejectedException.class)
                    .hasMessageContaining(down.port() + " (cannot connect")
                    .hasMessageContaining("gone.test:7101 (unknown host)");
              }
            });
  }

  @Test
  void resolvesNamesAtEachAttempt() throws Exception {
    var member = site.single();
    ClientServer before = site.serve(member);
    try {
      site.own(Site.server(member).bind("127.0.0.2").port(before.port()).start());
    } catch (IOException e) {
      abort("this system has only one loopback address");
    }
    AtomicReference<String> target = new AtomicReference<>("127.0.0.1");
    var client =
        site.own(
            Site.to()
                .seeds("tally.test:" + before.port())
                .lookup(host -> InetAddress.getAllByName(target.get()))
                .start());
    get(client.exec("add"));
    var session = client.session().id();

    target.set("127.0.0.2");
    before.close();

    assertThat(get(client.exec("add"))).isEqualTo("2");
    assertThat(client.session().id()).isEqualTo(session);
  }

  @Test
  @Tag("full")
  void followsTheLeaderWithItsWatchesUnlessToldToStay() throws Exception {
    var members = site.cluster(3);
    List<ClientServer> servers = new ArrayList<>();
    for (var member : members) {
      servers.add(site.serve(member));
    }
    int[] ports = servers.stream().mapToInt(ClientServer::port).toArray();
    var mover = site.own(Site.to(ports).start());
    var stayer = site.own(Site.to(ports).stayWithFirstSeed().start());
    String stay = where(stayer);
    Watcher watcher = Watcher.of(mover, "count", Long.MAX_VALUE);
    long added = 0;

    for (int target : List.of(2, 3)) {
      site.elect(target);
      until(() -> where(mover).equals("" + target));
      get(mover.exec("add"));
      assertThat(watcher.events()).containsExactly("" + ++added);
      until(
          () ->
              servers.get(target - 1).watches() == 1
                  && servers.stream().mapToInt(ClientServer::connections).sum() == 2);
    }
    assertThat(where(stayer)).isEqualTo(stay);
  }

  @Test
  void quietClientsSpreadOverTheMembers() throws Exception {
    var members = site.cluster(3);
    int[] ports = new int[3];
    for (int i = 0; i < 3; i++) {
      ports[i] = site.serve(members.get(i)).port();
    }
    List<String> places = new ArrayList<>();
    for (int i = 0; i < 60; i++) {
      var client = site.own(Site.to(ports).start());
      where(client);
      places.add(where(client));
    }

    assertThat(places).contains("1", "2", "3");
  }

  @Test
  @Tag("full")
  void memberWithoutAQuorumKeepsNoClient() throws Exception {
    var members = site.cluster(2);
    ClientServer server = site.serve(members.get(0));
    var client = site.client(server);
    get(client.exec("add"));

    members.get(1).close();

    until(
        () ->
            failure(client.query(Consistency.LINEARIZABLE, "get", Duration.ofMillis(200)))
                .getMessage()
                .contains("the member cannot serve"));
    assertThat(site.raw(server).greet("", "").getGoodbye().getReason()).isEqualTo("NO_QUORUM");
  }

  @Test
  @Tag("full")
  void keepsItsSessionWhenEveryMemberIsReplaced() throws Exception {
    var old = site.single();
    int port = site.serve(site.start(2)).port();
    ClientServer seed = site.own(Site.server(old).clientAddresses("2=127.0.0.1:" + port).start());
    var client = site.own(Site.to(seed.port()).stayWithFirstSeed().start());
    get(client.exec("add"));
    var session = client.session().id();

    get(old.node().changeMembers(to -> to.replace(1, 2, site.addressOf(2))));

    assertThat(get(client.exec("add"))).isEqualTo("2");
    assertThat(where(client)).isEqualTo("2");
    assertThat(client.session().id()).isEqualTo(session);
  }

  @Test
  @Tag("full")
  void anotherClusterEndsTheSessionAndTheWatches() throws Exception {
    var member = site.single();
    var other = site.own(new Site()).single();
    ClientServer before = site.serve(member);
    var client = site.client(before);
    get(client.exec("add"));
    var session = client.session();
    Watcher watcher = Watcher.of(client, "count", Long.MAX_VALUE);
    watcher.events();

    before.close();
    site.own(Site.server(other).port(before.port()).start());

    assertThat(watcher.next()).isInstanceOf(Update.Gap.class);
    until(() -> session.status() == SessionStatus.ENDED);
    assertThat(session.end().orElseThrow())
        .hasMessageContaining("another cluster")
        .returns(ErrorCodes.OTHER_CLUSTER, it -> ((PaxosException) it).code());
    assertThat(get(client.query("get")).value()).isEqualTo("0");
    assertThat(get(client.exec("add"))).isEqualTo("1");
  }
}

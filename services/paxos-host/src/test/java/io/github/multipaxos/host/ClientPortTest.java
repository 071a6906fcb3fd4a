package io.github.multipaxos.host;

import static io.github.multipaxos.host.TestHosts.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.Codec;
import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.Moment;
import io.github.multipaxos.Snapshot;
import io.github.multipaxos.client.ClientOptions;
import io.github.multipaxos.client.PaxosClient;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.client.Service;
import io.github.multipaxos.client.member.Authorizer;
import io.github.multipaxos.client.member.ClientServer;
import io.github.multipaxos.client.member.Endpoint;
import io.github.multipaxos.client.member.ServiceMachine;
import io.github.multipaxos.client.remote.RemoteClient;
import io.github.multipaxos.coordination.Coordination;
import io.github.multipaxos.transport.netty.Loopback;
import io.github.multipaxos.watch.Feed;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One client port serves the groups of a host. */
@Tag("full")
class ClientPortTest {

  private static final Service<String, String, String> SEATS = service("seats");
  private static final Service<String, String, String> ORDERS = service("orders");
  private static final ClientOptions PATIENT =
      ClientOptions.defaults().withTimeout(Duration.ofMinutes(1)).withTtl(Duration.ofMinutes(2));

  @TempDir private Path root;
  private final Deque<AutoCloseable> open = new ArrayDeque<>();
  private TestHosts hosts;

  /** Answers with the name of its group, unless it is told to throw or to hang. */
  private record Named(String group, CompletableFuture<?> release, Feed<String> feed)
      implements ServiceMachine<String, String, String> {

    @Override
    public String apply(String command, Moment at) {
      if (command.equals("throw")) {
        throw new IllegalStateException("a bad command");
      } else if (command.equals("hang")) {
        release.join();
      }
      return group;
    }

    @Override
    public String query(String query, Moment at) {
      return group;
    }

    @Override
    public Snapshot snapshot() {
      return out -> {};
    }

    @Override
    public void restore(InputStream in) {}
  }

  private static Service<String, String, String> service(String name) {
    return Service.of(name, Codec.strings(), Codec.strings(), Codec.strings());
  }

  private <T extends AutoCloseable> T own(T resource) {
    open.push(resource);
    return resource;
  }

  @BeforeEach
  void startHost() throws IOException {
    hosts = own(new TestHosts(root, 1));
    hosts.start(1, "");
  }

  @AfterEach
  void close() throws Exception {
    hosts.release.complete(null);
    for (AutoCloseable each : open) {
      each.close();
    }
  }

  private Endpoint<String, String, String> start(
      Service<String, String, String> service, String group) throws IOException {
    Named machine = new Named(group, hosts.release, Feed.retaining(1024, String::length));
    return Endpoint.start(service, machine, hosts.host(1).group(group));
  }

  private PaxosClient<String, String, String> client(
      Service<String, String, String> service, ClientServer server, String group) {
    var builder = RemoteClient.builder(service).seeds("127.0.0.1:" + server.port());
    return own((group.isEmpty() ? builder : builder.group(group)).options(PATIENT).start());
  }

  @Test
  void givesEachClientItsGroupOrARefusal() throws IOException {
    var main = start(SEATS, "main");
    Coordination locks = own(Coordination.start(hosts.host(1).group("coordination")));
    var builder =
        ClientServer.builder(main)
            .add(start(SEATS, "spare"), Authorizer.allowingAll())
            .add(start(ORDERS, "eu"), Authorizer.allowingAll())
            .add(start(ORDERS, "us"), new OnlyQueries())
            .add(locks.endpoint().orElseThrow(), Authorizer.allowingAll());
    ClientServer server = own(builder.bind("127.0.0.1").port(0).start());

    assertThat(client(SEATS, server, "").exec("x").join()).isEqualTo("main");
    assertThat(client(SEATS, server, "main").exec("x").join()).isEqualTo("main");
    assertThat(client(ORDERS, server, "EU").exec("x").join()).isEqualTo("eu");
    assertThat(client(ORDERS, server, "us").query("x").join().value()).isEqualTo("us");
    Coordination remote =
        own(Coordination.connect(it -> it.seeds("127.0.0.1:" + server.port()).options(PATIENT)));
    remote.config(Codec.strings()).put("key", "value").join();
    assertRefused(client(ORDERS, server, "us"), ErrorCodes.DENIED, "may not");
    assertRefused(client(ORDERS, server, ""), ErrorCodes.NO_GROUP, "one of them: eu, us");
    assertRefused(client(ORDERS, server, "asia"), ErrorCodes.NO_GROUP, "no group 'asia'");
    assertRefused(client(ORDERS, server, "spare"), ErrorCodes.INVALID, "service 'seats'");
    assertThatThrownBy(() -> builder.add(main, Authorizer.allowingAll()))
        .hasMessageContaining("group 'main' already");
  }

  private static void assertRefused(PaxosClient<String, ?, ?> client, String code, String text) {
    assertThatThrownBy(client.exec("x")::join)
        .cause()
        .hasMessageContaining(text)
        .isInstanceOfSatisfying(
            RefusedException.class, it -> assertThat(it.code()).isEqualTo(code));
  }

  private static final class OnlyQueries implements Authorizer<String> {
    @Override
    public boolean mayExec(String principal, String command) {
      return false;
    }

    @Override
    public boolean mayQuery(String principal, String query) {
      return true;
    }

    @Override
    public boolean mayWatch(String principal, String prefix) {
      return false;
    }
  }

  @Test
  void servesAGroupWhileTheFirstHasStoppedAndAnotherHangsAtItsLimit() throws IOException {
    var stopping = start(ORDERS, "stopping");
    ClientServer server =
        own(
            ClientServer.builder(stopping)
                .add(start(ORDERS, "hanging"), Authorizer.allowingAll())
                .add(start(ORDERS, "sound"), Authorizer.allowingAll())
                .maxRequestsInFlight(1, 2)
                .bind("127.0.0.1")
                .port(0)
                .start());
    var one = client(ORDERS, server, "hanging");
    var other = client(ORDERS, server, "hanging");
    one.exec("x").join();
    other.exec("x").join();

    var unusedThrow = own(stopping.client(PATIENT)).exec("throw");
    await().until(() -> stopping.node().details().failure().isPresent());
    var unusedHang = one.exec("hang");
    var unusedWaiting = other.exec("hang");
    await().until(() -> server.requestsInFlight() > 0);

    assertThat(client(ORDERS, server, "sound").exec("x"))
        .succeedsWithin(Duration.ofSeconds(40)) // before the commands that hang time out
        .isEqualTo("sound");
  }

  @Test
  void announcesAReplicaOfALaterGenerationAtTheAddressOfItsHost() throws IOException {
    var first = start(ORDERS, "eu");
    first.node().whenReady().join();
    PaxosHost second = hosts.start(2, "", "generation=1");
    Named machine = new Named("second", hosts.release, Feed.retaining(1024, String::length));
    var later = Endpoint.start(ORDERS, machine, second.group("eu"));
    first.node().changeMembers(to -> to.add(10_002, hosts.address(2))).join();
    ClientServer far = own(ClientServer.builder(later).bind("127.0.0.1").port(0).start());
    var builder = ClientServer.builder(first).clientAddresses("2=127.0.0.1:" + far.port());
    ClientServer seed = own(builder.bind("127.0.0.1").port(Loopback.freePort()).start());
    var client = client(ORDERS, seed, "eu");
    client.query("x").join();

    seed.close();

    assertThat(client.query("x").join().value()).isEqualTo("second");
  }
}

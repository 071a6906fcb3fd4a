package io.github.multipaxos.coordination;

import static org.awaitility.Awaitility.await;

import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.client.ClientOptions;
import io.github.multipaxos.client.ClientSession;
import io.github.multipaxos.client.SessionStatus;
import io.github.multipaxos.client.member.Authorizer;
import io.github.multipaxos.client.member.ClientServer;
import io.github.multipaxos.client.member.Endpoint;
import io.github.multipaxos.client.remote.RemoteClient;
import io.github.multipaxos.coordination.machine.CoordinationService;
import io.github.multipaxos.coordination.proto.Event;
import io.github.multipaxos.coordination.proto.Reply;
import io.github.multipaxos.coordination.proto.Request;
import io.github.multipaxos.testkit.cluster.ClusterFixture;
import io.github.multipaxos.testkit.proxy.TcpProxy;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.awaitility.core.ConditionFactory;

/** Real members in this process, with clients that are embedded in them or connect over TCP. */
final class Site extends ClusterFixture<Endpoint<Request, Reply, Event>> {

  enum Mode {
    EMBEDDED,
    REMOTE
  }

  /** Longer than any test, so that a slow machine ends no session. */
  static final Duration LONG = Duration.ofMinutes(5);

  private final Mode mode;
  private final boolean announces;
  private final Map<Coordination, Integer> homes = new HashMap<>();
  private final Map<Coordination, List<TcpProxy>> proxies = new HashMap<>();
  private volatile boolean refuses;

  private Site(Mode mode, boolean announces) {
    this.mode = mode;
    this.announces = announces;
    found(3);
  }

  @Override
  protected Endpoint<Request, Reply, Event> launch(int id, Consumer<PaxosNode.Builder<?, ?>> place)
      throws IOException {
    var member = CoordinationService.start(place);
    if (mode == Mode.REMOTE) {
      ownServer(
          id,
          ClientServer.builder(member)
              .port(port(id))
              .clientAddresses(clientAddresses(any -> !announces)) // clients keep to their proxies
              .authorizer(new Moody())
              .start());
    }
    return member;
  }

  @Override
  protected PaxosNode<?, ?> nodeOf(Endpoint<Request, Reply, Event> member) {
    return member.node();
  }

  private final class Moody implements Authorizer<Request> {
    @Override
    public boolean mayExec(String principal, Request command) {
      return !refuses;
    }

    @Override
    public boolean mayQuery(String principal, Request query) {
      return !refuses;
    }

    @Override
    public boolean mayWatch(String principal, String prefix) {
      return !refuses;
    }
  }

  /** Sets whether the servers deny all commands, queries and new watches. */
  void refuse(boolean refuses) {
    this.refuses = refuses;
  }

  /** Starts members 1 to 3. */
  static Site start(Mode mode) {
    return new Site(mode, false);
  }

  /** Starts members 1 to 3, whose servers tell remote clients where the others are. */
  static Site startAnnouncing() {
    return new Site(Mode.REMOTE, true);
  }

  static ConditionFactory eventually() {
    return await()
        .atMost(Duration.ofSeconds(60))
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofMillis(10));
  }

  /** Lets time pass, in which something must not happen. */
  static void pass(Duration time) {
    await().pollDelay(time).atMost(time.plusMinutes(1)).until(() -> true);
  }

  static Permit acquire(Coordination client, String name) {
    return client.lock(name).acquire(LONG).join().orElseThrow();
  }

  /** Opens the session of a client whose grace period may be too short for the first attempt. */
  static ClientSession<?, ?> awaitSession(Coordination client) {
    return eventually()
        .until(() -> client.client().session(), it -> it.status() == SessionStatus.SAFE);
  }

  static void awaitWaiting(Coordination client, String name, int count) {
    eventually()
        .until(() -> client.locks(name).join().stream().anyMatch(it -> it.waiterCount() == count));
  }

  Coordination client(int home) {
    return client(home, LONG);
  }

  Coordination client(int home, Duration ttl) {
    return client(home, ClientOptions.defaults().withTtl(ttl).withTimeout(Duration.ofSeconds(60)));
  }

  /** Returns a client that is embedded in a member, or connects to that one first. */
  Coordination client(int home, ClientOptions options) {
    List<TcpProxy> ways = new ArrayList<>();
    Coordination client;
    if (mode == Mode.EMBEDDED) {
      client = Coordination.over(member(home).client(options));
    } else {
      runningIds()
          .forEach(id -> ways.add(id == home ? 0 : ways.size(), own(TcpProxy.to(port(id)))));
      client =
          Coordination.over(
              RemoteClient.builder(CoordinationService.SERVICE)
                  .seeds(ways.stream().map(TcpProxy::address).collect(Collectors.joining(",")))
                  .stayWithFirstSeed()
                  .options(options)
                  .start());
    }
    homes.put(client, home);
    proxies.put(client, ways);
    return own(client);
  }

  /** Silently drops the traffic of a client; for an embedded one, that of its member. */
  void cutOff(Coordination client) {
    if (mode == Mode.EMBEDDED) {
      isolate(homes.get(client));
    }
    proxies.get(client).forEach(it -> it.drop(true, true));
  }

  /** Drops what the first server of a remote client answers. */
  void dropReplies(Coordination client) {
    proxies.get(client).get(0).drop(false, true);
  }

  @Override
  public void heal() {
    super.heal();
    proxies.values().forEach(ways -> ways.forEach(TcpProxy::heal));
  }
}

package io.github.multipaxos.coordination;

import static org.awaitility.Awaitility.await;

import io.github.multipaxos.Consistency;
import io.github.multipaxos.PaxosConfig;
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
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Role;
import io.github.multipaxos.spi.DurableLog;
import io.github.multipaxos.testkit.memory.MemoryDisk;
import io.github.multipaxos.testkit.memory.MemoryLog;
import io.github.multipaxos.testkit.memory.MemoryNetwork;
import io.github.multipaxos.transport.netty.Loopback;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.awaitility.core.ConditionFactory;

/** Real members in this process, with clients that are embedded in them or connect over TCP. */
final class Site implements AutoCloseable {

  enum Mode {
    EMBEDDED,
    REMOTE
  }

  /** Longer than any test, so that a slow machine ends no session. */
  static final Duration LONG = Duration.ofMinutes(5);

  private static final int MAX_ID = 6;
  private static final String FIRST_MEMBERS = "1=127.0.0.1:1,2=127.0.0.1:2,3=127.0.0.1:3";
  private static final PaxosConfig CONFIG =
      PaxosConfig.builder()
          .heartbeat(Duration.ofMillis(50))
          .electionTimeout(Duration.ofMillis(300))
          .retransmit(Duration.ofMillis(100))
          .operationTimeout(Duration.ofSeconds(30))
          .closeTimeout(Duration.ZERO)
          .build();

  private final Mode mode;
  private final MemoryNetwork network = MemoryNetwork.threaded();
  private final Map<Integer, MemoryDisk> disks = new HashMap<>();
  private final Map<Integer, Integer> ports = new TreeMap<>();
  private final Map<Integer, Endpoint<Request, Reply, Event>> members = new TreeMap<>();
  private final Map<Integer, ClientServer> servers = new HashMap<>();
  private final Map<Coordination, Integer> homes = new HashMap<>();
  private final Map<Coordination, List<Relay>> relays = new HashMap<>();

  /** Ports without a listener. Servers announce them, so that a client keeps to its relays. */
  private final Map<Integer, Integer> unused = new HashMap<>();

  private boolean announces;
  private volatile boolean refuses;
  private volatile Duration ahead = Duration.ZERO;

  private Site(Mode mode) {
    this.mode = mode;
    IntStream.rangeClosed(1, MAX_ID).forEach(id -> ports.put(id, Loopback.freePort()));
    ports.keySet().forEach(id -> unused.put(id, Loopback.freePort()));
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
    return new Site(mode).found();
  }

  /** Starts members 1 to 3, whose servers tell remote clients where the others are. */
  static Site startAnnouncing() {
    Site site = new Site(Mode.REMOTE);
    site.announces = true;
    return site.found();
  }

  private Site found() {
    List.of(1, 2, 3).forEach(this::start);
    members.values().forEach(it -> it.node().whenReady().join());
    return this;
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

  /** Starts a member, or starts it again. One with an id above 3 waits to be added. */
  void start(int id) {
    MemoryDisk disk = disks.computeIfAbsent(id, any -> new MemoryDisk());
    start(
        id,
        MemoryLog.threaded(disk),
        id <= 3 ? it -> it.self(id).members(FIRST_MEMBERS) : it -> it.joinsAs(id, address(id)));
  }

  void start(int id, DurableLog log, Consumer<PaxosNode.Builder<?, ?>> options) {
    try {
      var endpoint =
          CoordinationService.start(
              node ->
                  options.accept(
                      node.config(CONFIG)
                          .log(log)
                          .transport(network.newTransport())
                          .wallClock(() -> Instant.now().plus(ahead))));
      members.put(id, endpoint);
      if (mode == Mode.REMOTE) {
        String addresses =
            ports.entrySet().stream()
                .map(
                    it ->
                        it.getKey()
                            + "=127.0.0.1:"
                            + (announces ? it.getValue() : unused.get(it.getKey())))
                .collect(Collectors.joining(","));
        servers.put(
            id,
            ClientServer.builder(endpoint)
                .port(ports.get(id))
                .clientAddresses(addresses)
                .authorizer(new Moody())
                .start());
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The address of a member on the network in memory, which no socket uses. */
  static String address(int id) {
    return "127.0.0.1:" + id;
  }

  void kill(int id) {
    Optional.ofNullable(servers.remove(id)).ifPresent(ClientServer::close);
    Optional.ofNullable(disks.get(id)).ifPresent(MemoryDisk::cutPower);
    members.remove(id).close();
  }

  PaxosNode<?, ?> node(int id) {
    return members.get(id).node();
  }

  /** Returns a member's node when it has applied all that was answered before. */
  PaxosNode<?, ?> caughtUp(int id) {
    node(id).read(Consistency.LINEARIZABLE, at -> true).join();
    return node(id);
  }

  MemoryDisk disk(int id) {
    return disks.get(id);
  }

  int leader() {
    return eventually()
        .until(
            () ->
                members.keySet().stream()
                    .filter(id -> node(id).status().role() == Role.LEADER)
                    .toList(),
            leaders -> leaders.size() == 1)
        .get(0);
  }

  /** Returns when a member leads, whichever led before and whatever elections come between. */
  void moveLeadershipTo(int target) {
    eventually()
        .until(
            () -> {
              for (int id : members.keySet()) {
                // Not awaited: on a leader that is cut off, the request lasts until its timeout.
                var unused = node(id).transferLeadership(NodeId.of(target));
              }
              return node(target).status().role() == Role.LEADER;
            });
  }

  Coordination client(int home) {
    return client(home, LONG);
  }

  Coordination client(int home, Duration ttl) {
    return client(home, ClientOptions.defaults().withTtl(ttl).withTimeout(Duration.ofSeconds(60)));
  }

  /** Returns a client that is embedded in a member, or connects to that one first. */
  Coordination client(int home, ClientOptions options) {
    List<Relay> own = new ArrayList<>();
    Coordination client;
    if (mode == Mode.EMBEDDED) {
      client = Coordination.over(members.get(home).client(options));
    } else {
      own.add(new Relay(ports.get(home)));
      members.keySet().stream()
          .filter(id -> id != home)
          .forEach(id -> own.add(new Relay(ports.get(id))));
      client =
          Coordination.over(
              RemoteClient.builder(CoordinationService.SERVICE)
                  .seeds(own.stream().map(Relay::address).collect(Collectors.joining(",")))
                  .stayWithFirstSeed()
                  .options(options)
                  .start());
    }
    homes.put(client, home);
    relays.put(client, own);
    return client;
  }

  /** Silently drops the traffic of a client; for an embedded one, that of its member. */
  void cutOff(Coordination client) {
    if (mode == Mode.EMBEDDED) {
      isolate(homes.get(client));
    }
    relays.get(client).forEach(it -> it.drop(true, true));
  }

  /** Drops what the first server of a remote client answers. */
  void dropReplies(Coordination client) {
    relays.get(client).get(0).drop(false, true);
  }

  void isolate(int id) {
    network.isolate(NodeId.of(id), ports.keySet().stream().map(NodeId::of).toList());
  }

  void heal() {
    network.healAll();
    relays.values().forEach(own -> own.forEach(Relay::heal));
  }

  void stepClocks(Duration step) {
    ahead = ahead.plus(step);
  }

  @Override
  public void close() {
    heal();
    homes.keySet().forEach(Coordination::close);
    relays.values().forEach(own -> own.forEach(Relay::close));
    List.copyOf(members.keySet()).forEach(this::kill);
  }
}

package io.github.multipaxos.commit;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.client.ClientOptions;
import io.github.multipaxos.client.PaxosClient;
import io.github.multipaxos.client.member.ClientServer;
import io.github.multipaxos.client.member.Endpoint;
import io.github.multipaxos.client.remote.RemoteClient;
import io.github.multipaxos.coordination.machine.CoordinationService;
import io.github.multipaxos.coordination.proto.Event;
import io.github.multipaxos.coordination.proto.Reply;
import io.github.multipaxos.coordination.proto.Request;
import io.github.multipaxos.log.FileLog;
import io.github.multipaxos.log.tool.FileCommands;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Role;
import io.github.multipaxos.spi.DurableLog;
import io.github.multipaxos.testkit.memory.MemoryDisk;
import io.github.multipaxos.testkit.memory.MemoryLog;
import io.github.multipaxos.testkit.memory.MemoryNetwork;
import io.github.multipaxos.transport.netty.Loopback;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import picocli.CommandLine;

/** Three members in this process. A client is embedded in one, or connects to it over TCP. */
final class LockCluster implements AutoCloseable {

  enum Mode {
    EMBEDDED,
    REMOTE
  }

  /** Longer than any test, so that a slow machine ends nothing. */
  static final Duration LONG = Duration.ofMinutes(5);

  private static final List<Integer> IDS = List.of(1, 2, 3);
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
  private final Map<Integer, Endpoint<Request, Reply, Event>> members = new TreeMap<>();
  private final Map<Integer, ClientServer> servers = new TreeMap<>();
  private final Map<Integer, Integer> ports = new TreeMap<>();

  LockCluster(Mode mode) {
    this.mode = mode;
    for (int id : IDS) {
      start(
          id,
          MemoryLog.threaded(new MemoryDisk()),
          it -> it.self(id).members("1=127.0.0.1:1,2=127.0.0.1:2,3=127.0.0.1:3"));
    }
    members.values().forEach(it -> it.node().whenReady().join());
  }

  static ConditionFactory eventually() {
    return Awaitility.await()
        .atMost(Duration.ofSeconds(60))
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofMillis(20));
  }

  private void start(int id, DurableLog log, Consumer<PaxosNode.Builder<?, ?>> options) {
    try {
      members.put(
          id,
          CoordinationService.start(
              node ->
                  options.accept(node.config(CONFIG).log(log).transport(network.newTransport()))));
      if (mode == Mode.REMOTE) {
        int port = ports.computeIfAbsent(id, any -> Loopback.freePort());
        // It announces ports without a listener for the others, so that its clients are cut off
        // with it.
        servers.put(
            id,
            ClientServer.builder(members.get(id))
                .port(port)
                .clientAddresses(
                    Stream.of(1, 2, 3, 4)
                        .map(it -> it + "=127.0.0.1:" + (it == id ? port : Loopback.freePort()))
                        .collect(Collectors.joining(",")))
                .start());
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  PaxosClient<Request, Reply, Event> client(int home, ClientOptions options) {
    return mode == Mode.EMBEDDED
        ? members.get(home).client(options)
        : RemoteClient.builder(CoordinationService.SERVICE)
            .seeds("127.0.0.1:" + ports.get(home))
            .stayWithFirstSeed()
            .options(options)
            .start();
  }

  int leader() {
    return eventually()
        .until(
            () -> IDS.stream().filter(id -> node(id).status().role() == Role.LEADER).toList(),
            leaders -> leaders.size() == 1)
        .get(0);
  }

  PaxosNode<?, ?> node(int id) {
    return members.get(id).node();
  }

  /** Cuts a member off, and with it its clients. */
  void isolate(int id) {
    network.isolate(NodeId.of(id), IDS.stream().map(NodeId::of).toList());
  }

  void heal() {
    network.healAll();
  }

  /** Replaces the members by a single one, number 4, that is restored from a backup. */
  void restore(Path backup, Path data) {
    close();
    if (mode == Mode.REMOTE) {
      ports.put(4, ports.get(1)); // where the clients of member 1 look for it
    }
    CommandLine paxos =
        FileCommands.addTo(
            new CommandLine(CommandLine.Model.CommandSpec.create()), String::valueOf);
    assertThat(
            paxos.execute(
                "restore", backup.toString(), "--to", data.toString(), "--cluster", "again"))
        .isZero();
    start(
        4, FileLog.in(data), it -> it.cluster("again").self(4).members("4=127.0.0.1:4").existing());
  }

  @Override
  public void close() {
    servers.values().forEach(ClientServer::close);
    members.values().forEach(Endpoint::close);
    servers.clear();
    members.clear();
  }
}

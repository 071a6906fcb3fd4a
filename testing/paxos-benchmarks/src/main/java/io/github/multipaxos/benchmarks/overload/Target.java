package io.github.multipaxos.benchmarks.overload;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Consistency;
import io.github.multipaxos.NodeEvent;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.benchmarks.paxos.EmptyService;
import io.github.multipaxos.benchmarks.system.ReplicaPlacement;
import io.github.multipaxos.client.SessionStatus;
import io.github.multipaxos.client.member.ClientServer;
import io.github.multipaxos.client.member.Endpoint;
import io.github.multipaxos.client.remote.RemoteClient;
import io.github.multipaxos.host.PaxosHost;
import io.github.multipaxos.log.FileLog;
import io.github.multipaxos.model.Members;
import io.github.multipaxos.model.Role;
import io.github.multipaxos.spi.Transport;
import io.github.multipaxos.transport.netty.Loopback;
import io.github.multipaxos.transport.netty.NettyTransport;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Three members with default settings and their clients, which end with this process. */
final class Target {

  private static final int MEMBERS = 3;
  private static final Duration START_TIMEOUT = Duration.ofMinutes(2);

  private final Row row;
  private final byte[] payload;
  private final List<PaxosNode<?, ?>> nodes = new ArrayList<>();
  private final List<Supplier<CompletableFuture<?>>> callers = new ArrayList<>();
  private final StringJoiner seeds = new StringJoiner(",");
  private final AtomicInteger elected = new AtomicInteger();
  private final AtomicInteger deposed = new AtomicInteger();
  private volatile boolean wasInJeopardy;
  private Duration timeout = Duration.ofSeconds(5);
  private int turn;

  Target(Row row, int groups, Path directory) throws Exception {
    this.row = row;
    this.payload = new byte[row.payloadBytes()];
    Members members = Loopback.members(MEMBERS);
    for (int id = 1; id <= MEMBERS; id++) {
      startMember(id, members, groups, directory.resolve("member-" + id));
    }
    for (PaxosNode<?, ?> node : nodes) {
      node.whenReady().get(START_TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    }
    if (row.clients() > 0) {
      startClients();
    } else if (row != Row.GROUPS) {
      for (int i = MEMBERS - 1; i >= 0; i--) {
        if ((nodes.get(i).details().role() == Role.LEADER) == row.isAtFollowers()) {
          callers.remove(i);
        }
      }
    }
    if (callers.isEmpty()) {
      throw new IOException("the first leader did not last; run nothing else on this machine");
    }
  }

  private void startMember(int id, Members members, int groups, Path data) throws IOException {
    Consumer<PaxosNode.Builder<?, ?>> plain =
        node -> node.self(id).members(members).log(FileLog.in(data)).transport(transport());
    if (row == Row.GROUPS) {
      PaxosHost host =
          PaxosHost.builder().cluster("benchmark").self(id).members(members).data(data).start();
      for (int number = 0; number < groups; number++) {
        startNode(host.group("group-" + number));
      }
    } else if (row.clients() > 0) {
      var endpoint = Endpoint.start(EmptyService.SERVICE, new EmptyService(machine()::work), plain);
      int port = Loopback.freePort();
      ClientServer.builder(endpoint).bind(ReplicaPlacement.HOST).port(port).start();
      seeds.add(ReplicaPlacement.HOST + ":" + port);
      watch(endpoint.node());
    } else {
      startNode(plain);
    }
  }

  private Transport transport() {
    return row == Row.LONG_LINE ? new LongLine(NettyTransport.create()) : NettyTransport.create();
  }

  private SlowMachine machine() {
    return new SlowMachine(row.sleeps() ? 1_000_000 : 0);
  }

  private void startNode(Consumer<PaxosNode.Builder<?, ?>> options) throws IOException {
    SlowMachine machine = machine();
    PaxosNode.Builder<byte[], Boolean> builder = PaxosNode.builder(machine, Codec.bytes());
    options.accept(builder);
    PaxosNode<byte[], Boolean> node = builder.start();
    watch(node);
    callers.add(
        row.reads()
            ? () -> node.read(Consistency.LINEARIZABLE, at -> machine.work(), timeout)
            : () -> node.propose(payload, timeout));
  }

  private void watch(PaxosNode<?, ?> node) {
    nodes.add(node);
    AtomicBoolean leads = new AtomicBoolean(node.details().role() == Role.LEADER);
    node.addListener(
        event -> {
          if (event instanceof NodeEvent.RoleChanged changed) {
            boolean isLeader = changed.role() == Role.LEADER;
            if (leads.getAndSet(isLeader) != isLeader) {
              (isLeader ? elected : deposed).incrementAndGet();
            }
          }
        });
  }

  /** Starts the busy clients, and one that only keeps its session. */
  private void startClients() throws Exception {
    for (int i = 0; i <= row.clients(); i++) {
      var client = RemoteClient.builder(EmptyService.SERVICE).seeds(seeds.toString()).start();
      client.exec(payload, START_TIMEOUT).get();
      client
          .session()
          .onStatus(
              status -> {
                if (status == SessionStatus.JEOPARDY || status == SessionStatus.ENDED) {
                  wasInJeopardy = true;
                }
              });
      var direct = client.on(Runnable::run);
      if (i > 0) {
        callers.add(
            row.reads()
                ? () -> direct.query(Consistency.LINEARIZABLE, payload, timeout)
                : () -> direct.exec(payload, timeout));
      }
    }
  }

  /** Gives later operations the row's timeout, which could turn a cold start into an overload. */
  void useTimeoutOfRow() {
    timeout = row.timeout();
  }

  /** Begins an operation at the next caller. For one thread only. */
  CompletableFuture<?> call() {
    turn = (turn + 1) % callers.size();
    return callers.get(turn).get();
  }

  /** Returns the changes of leader since the last call. A leader without a successor counts too. */
  int takeLeaderChanges() {
    return Math.max(elected.getAndSet(0), deposed.getAndSet(0));
  }

  boolean wasInJeopardy() {
    return wasInJeopardy;
  }
}

package io.github.multipaxos.benchmarks.locks;

import io.github.multipaxos.benchmarks.lockservice.LockClient;
import io.github.multipaxos.benchmarks.lockservice.LockServer;
import io.github.multipaxos.benchmarks.lockservice.LockService;
import io.github.multipaxos.benchmarks.system.ReplicaPlacement;
import io.github.multipaxos.client.ClientOptions;
import io.github.multipaxos.client.member.ClientServer;
import io.github.multipaxos.client.remote.RemoteClient;
import io.github.multipaxos.coordination.Coordination;
import io.github.multipaxos.coordination.machine.CoordinationService;
import io.github.multipaxos.coordination.proto.Event;
import io.github.multipaxos.coordination.proto.Reply;
import io.github.multipaxos.coordination.proto.Request;
import io.github.multipaxos.log.FileLog;
import io.github.multipaxos.model.Member;
import io.github.multipaxos.model.Members;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Role;
import io.github.multipaxos.transport.netty.NettyTransport;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** This library's lock service: an {@link Endpoint} behind a {@link ClientServer}. */
final class PaxosLocks implements LockService {

  /** {@code Permit.close}, which returns before the cluster has released the lock. */
  static final String PERMIT = "paxos, Permit";

  /** {@code FencedLock.unlock}, which waits for the cluster, as the other services do. */
  static final String FENCED_LOCK = "paxos, FencedLock";

  private static final int PEER_PORT = 1;

  @Override
  public String name() {
    return "paxos";
  }

  @Override
  public String settings() {
    return "ClientServer and RemoteClient, which stays with its server; Permit.close releases in the"
        + " background, FencedLock.unlock waits";
  }

  @Override
  public List<String> variants() {
    return List.of(PERMIT, FENCED_LOCK);
  }

  @Override
  public LockServer start(ReplicaPlacement placement) throws IOException {
    List<Member> members = new ArrayList<>();
    for (int id = 1; id <= placement.replicas(); id++) {
      members.add(new Member(NodeId.of(id), ReplicaPlacement.HOST, placement.port(id, PEER_PORT)));
    }
    var endpoint =
        CoordinationService.start(
            node ->
                node.cluster("benchmark")
                    .self(placement.id())
                    .members(Members.of(members))
                    .log(FileLog.in(placement.directory()))
                    .transport(NettyTransport.create()));
    ClientServer.builder(endpoint)
        .bind(ReplicaPlacement.HOST)
        .port(placement.port(placement.id(), CLIENT_PORT))
        .clientAddresses(
            IntStream.rangeClosed(1, placement.replicas())
                .mapToObj(id -> id + "=" + address(placement.port(id, CLIENT_PORT)))
                .collect(Collectors.joining(",")))
        .start();
    return () -> endpoint.node().details().role() == Role.LEADER;
  }

  @Override
  public LockClient connect(int port) {
    // By default a busy client moves to the leader, which the clients of the other services do not.
    return new PaxosLockClient(
        Coordination.over(builder(List.of(port), TIME_TO_LIVE).stayWithFirstSeed().start()));
  }

  /** Returns a client that chooses its server, as by default. */
  static Coordination connect(List<Integer> ports, Duration ttl) {
    return Coordination.over(builder(ports, ttl).start());
  }

  private static RemoteClient.Builder<Request, Reply, Event> builder(
      List<Integer> ports, Duration ttl) {
    return RemoteClient.builder(CoordinationService.SERVICE)
        .seeds(ports.stream().map(PaxosLocks::address).collect(Collectors.joining(",")))
        .options(ClientOptions.defaults().withTtl(ttl).withTimeout(PaxosLockClient.TIMEOUT));
  }

  private static String address(int port) {
    return ReplicaPlacement.HOST + ":" + port;
  }
}

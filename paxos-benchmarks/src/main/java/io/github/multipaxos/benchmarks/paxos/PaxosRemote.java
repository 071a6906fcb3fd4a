package io.github.multipaxos.benchmarks.paxos;

import io.github.multipaxos.benchmarks.system.Driver;
import io.github.multipaxos.benchmarks.system.ReplicaAdapter;
import io.github.multipaxos.benchmarks.system.ReplicaPlacement;
import io.github.multipaxos.benchmarks.system.Workload;
import io.github.multipaxos.client.member.ClientServer;
import io.github.multipaxos.client.member.Endpoint;
import io.github.multipaxos.client.remote.RemoteClient;
import io.github.multipaxos.log.FileLog;
import io.github.multipaxos.model.Role;
import io.github.multipaxos.transport.netty.NettyTransport;
import java.io.IOException;
import java.util.StringJoiner;

/** This library with writes through a {@code RemoteClient} that knows all members. */
public final class PaxosRemote extends Paxos {

  private static final int CLIENT_PORT = 1;

  @Override
  public String name() {
    return "paxos-remote";
  }

  @Override
  public int portsPerReplica() {
    return 2;
  }

  @Override
  public ReplicaAdapter start(ReplicaPlacement placement) throws IOException {
    StringJoiner seeds = new StringJoiner(",");
    StringJoiner addresses = new StringJoiner(",");
    for (int id = 1; id <= placement.replicas(); id++) {
      String address = ReplicaPlacement.HOST + ":" + placement.port(id, CLIENT_PORT);
      seeds.add(address);
      addresses.add(id + "=" + address);
    }
    var endpoint =
        Endpoint.start(
            EmptyService.SERVICE,
            new EmptyService(() -> {}),
            node ->
                node.self(placement.id())
                    .members(PaxosReplica.members(placement))
                    .log(FileLog.in(placement.directory()))
                    .transport(NettyTransport.create()));
    var server =
        ClientServer.builder(endpoint)
            .bind(ReplicaPlacement.HOST)
            .port(placement.port(placement.id(), CLIENT_PORT))
            .clientAddresses(addresses.toString())
            .start();
    return new ReplicaAdapter() {
      @Override
      public boolean leads() {
        return endpoint.node().status().role() == Role.LEADER;
      }

      @Override
      public Driver driver(Workload workload) {
        byte[] payload = workload.payload();
        var client = RemoteClient.builder(EmptyService.SERVICE).seeds(seeds.toString()).start();
        return Driver.ofWrites(workload, () -> client.exec(payload));
      }

      @Override
      public void close() {
        server.close();
        endpoint.close();
      }
    };
  }
}

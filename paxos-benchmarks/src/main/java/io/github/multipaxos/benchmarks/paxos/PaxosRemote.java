package io.github.multipaxos.benchmarks.paxos;

import io.github.multipaxos.benchmarks.system.ReplicaAdapter;
import io.github.multipaxos.benchmarks.system.ReplicaPlacement;
import io.github.multipaxos.client.member.ClientServer;
import io.github.multipaxos.client.member.Endpoint;
import io.github.multipaxos.client.remote.RemoteClient;
import java.io.IOException;
import java.util.StringJoiner;

/** This library with writes through a {@code RemoteClient} that knows all members. */
public final class PaxosRemote extends PaxosPath {

  private static final int CLIENT_PORT = 1;

  @Override
  public String name() {
    return "paxos-remote";
  }

  @Override
  public String settings() {
    return "records through exec of one RemoteClient, with defaults";
  }

  @Override
  public int portsPerReplica() {
    return 2;
  }

  @Override
  public boolean hasRemoteClient() {
    return true;
  }

  @Override
  public ReplicaAdapter connect(ReplicaPlacement placement) {
    StringJoiner seeds = new StringJoiner(",");
    for (int id = 1; id <= placement.replicas(); id++) {
      seeds.add(address(placement, id));
    }
    return new OrderClient(
        () -> RemoteClient.builder(Orders.SERVICE).seeds(seeds.toString()).start());
  }

  @Override
  public ReplicaAdapter start(ReplicaPlacement placement) throws IOException {
    StringJoiner addresses = new StringJoiner(",");
    for (int id = 1; id <= placement.replicas(); id++) {
      addresses.add(id + "=" + address(placement, id));
    }
    var endpoint =
        Endpoint.start(
            Orders.SERVICE, new Orders(), node -> PaxosReplica.place(node, placement, network()));
    var server =
        ClientServer.builder(endpoint)
            .bind(ReplicaPlacement.HOST)
            .port(placement.port(placement.id(), CLIENT_PORT))
            .clientAddresses(addresses.toString())
            .start();
    return adapter(
        endpoint.node(),
        connect(placement)::driver,
        () -> {
          server.close();
          endpoint.close();
        });
  }

  private static String address(ReplicaPlacement placement, int id) {
    return ReplicaPlacement.HOST + ":" + placement.port(id, CLIENT_PORT);
  }
}

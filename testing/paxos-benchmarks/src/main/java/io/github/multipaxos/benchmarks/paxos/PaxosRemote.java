package io.github.multipaxos.benchmarks.paxos;

import io.github.multipaxos.benchmarks.accounts.TableBank;
import io.github.multipaxos.benchmarks.system.ReplicaAdapter;
import io.github.multipaxos.benchmarks.system.ReplicaPlacement;
import io.github.multipaxos.client.member.ClientServer;
import io.github.multipaxos.client.remote.RemoteClient;
import io.github.multipaxos.host.PaxosHost;
import io.github.multipaxos.replica.Replica;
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
    return "as paxos-replica, through exec of one RemoteClient";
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
        () -> RemoteClient.builder(new TableBank().service()).seeds(seeds.toString()).start());
  }

  @Override
  public ReplicaAdapter start(ReplicaPlacement placement) throws IOException {
    StringJoiner addresses = new StringJoiner(",");
    for (int id = 1; id <= placement.replicas(); id++) {
      addresses.add(id + "=" + address(placement, id));
    }
    PaxosHost host = startHost(placement);
    var replica = Replica.builder(new TableBank()).node(host.main()).start();
    var server =
        ClientServer.builder(replica.endpoint())
            .bind(ReplicaPlacement.HOST)
            .port(placement.port(placement.id(), CLIENT_PORT))
            .clientAddresses(addresses.toString())
            .start();
    return adapter(
        replica.node(),
        connect(placement)::driver,
        () -> {
          server.close();
          host.close();
        });
  }

  private static String address(ReplicaPlacement placement, int id) {
    return ReplicaPlacement.HOST + ":" + placement.port(id, CLIENT_PORT);
  }
}

package io.github.multipaxos.benchmarks.paxos;

import io.github.multipaxos.NodeEvent;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.benchmarks.system.GroupSystem;
import io.github.multipaxos.benchmarks.system.ReplicaAdapter;
import io.github.multipaxos.benchmarks.system.ReplicaPlacement;
import io.github.multipaxos.host.PaxosHost;
import io.github.multipaxos.model.Role;
import io.github.multipaxos.transport.netty.NettyOptions;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** This library's {@code PaxosHost}, whose default heartbeat is that of the comparison. */
public final class PaxosGroups implements GroupSystem {

  public static final GroupSystem PLAIN = new PaxosGroups(false);
  public static final GroupSystem ENCRYPTED = new PaxosGroups(true);

  private final boolean hasTls;
  private final AtomicLong elections = new AtomicLong();

  private PaxosGroups(boolean hasTls) {
    this.hasTls = hasTls;
  }

  @Override
  public String name() {
    return hasTls ? "paxos-tls" : "paxos";
  }

  @Override
  public String settings() {
    return "PaxosHost with its defaults" + (hasTls ? ", a main group and mutual TLS 1.3" : "");
  }

  @Override
  public List<String> jvmOptions() {
    return new Paxos().jvmOptions();
  }

  /** Returns when all groups are ready. */
  @Override
  public List<ReplicaAdapter> start(ReplicaPlacement placement, int groups) throws IOException {
    NettyOptions network = NettyOptions.defaults();
    PaxosHost host =
        startHost(placement, hasTls ? network.withTls(PaxosTls.tls(placement)) : network);
    List<String> names = names(groups);
    if (hasTls) { // this cluster gets the faults, and a main group has the shortest timeouts
      names.set(0, PaxosHost.MAIN);
    }
    List<ReplicaAdapter> replicas = List.copyOf(startGroups(host, names, this::onEvent));
    host.whenReady().join();
    return replicas;
  }

  private void onEvent(NodeEvent event) {
    if (event instanceof NodeEvent.RoleChanged changed && changed.role() == Role.LEADER) {
      elections.incrementAndGet();
    }
  }

  @Override
  public long elections() {
    return elections.get();
  }

  static PaxosHost startHost(ReplicaPlacement placement, NettyOptions network) throws IOException {
    return PaxosHost.builder()
        .cluster("benchmark")
        .self(placement.id())
        .members(PaxosReplica.members(placement))
        .data(placement.directory())
        .transport(network)
        .start();
  }

  static List<String> names(int groups) {
    return new ArrayList<>(IntStream.range(0, groups).mapToObj(it -> "group-" + it).toList());
  }

  static List<PaxosReplica> startGroups(
      PaxosHost host, List<String> names, Consumer<NodeEvent> listener) throws IOException {
    Map<String, PaxosReplica> started =
        host.startGroups(
            names,
            (name, group) -> {
              CommandCounter counter = new CommandCounter();
              var node =
                  PaxosNode.builder(counter, CommandCounter.codec()).listener(listener::accept);
              group.accept(node);
              return new PaxosReplica(node.start(), counter);
            });
    return names.stream().map(started::get).toList();
  }
}

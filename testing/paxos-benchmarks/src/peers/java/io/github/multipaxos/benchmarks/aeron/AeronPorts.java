package io.github.multipaxos.benchmarks.aeron;

import io.github.multipaxos.benchmarks.system.ReplicaPlacement;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The ports and channels of a member. */
final class AeronPorts {

  static final int COUNT = 6;

  private static final int INGRESS = 0;
  private static final int CONSENSUS = 1;
  private static final int LOG = 2;
  private static final int CATCHUP = 3;
  private static final int ARCHIVE = 4;
  private static final int EGRESS = 5;

  private final ReplicaPlacement placement;

  AeronPorts(ReplicaPlacement placement) {
    this.placement = placement;
  }

  /** Returns all members in the format of the consensus module. */
  String members() {
    return IntStream.rangeClosed(1, placement.replicas())
        .mapToObj(this::member)
        .collect(Collectors.joining("|"));
  }

  private String member(int replica) {
    return IntStream.of(INGRESS, CONSENSUS, LOG, CATCHUP, ARCHIVE)
        .mapToObj(port -> endpoint(replica, port))
        .collect(Collectors.joining(",", replica + ",", ""));
  }

  /** Returns the endpoints for clients in other processes. */
  String ingressEndpoints() {
    return IntStream.rangeClosed(1, placement.replicas())
        .mapToObj(replica -> replica + "=" + endpoint(replica, INGRESS))
        .collect(Collectors.joining(","));
  }

  /** Returns the control channel of this member's archive for other members. */
  String archiveChannel() {
    return udp(endpoint(placement.id(), ARCHIVE));
  }

  /** Returns the channel on which a client in this process receives replies of a remote leader. */
  String egressChannel() {
    return udp(endpoint(placement.id(), EGRESS));
  }

  /** Returns a channel on a port selected by the operating system. */
  static String anyChannel() {
    return udp(ReplicaPlacement.HOST + ":0");
  }

  private String endpoint(int replica, int port) {
    return ReplicaPlacement.HOST + ":" + placement.port(replica, port);
  }

  private static String udp(String endpoint) {
    return "aeron:udp?endpoint=" + endpoint;
  }
}

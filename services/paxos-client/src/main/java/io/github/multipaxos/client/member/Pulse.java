package io.github.multipaxos.client.member;

import io.github.multipaxos.Consistency;
import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.Moment;
import io.github.multipaxos.NodeDetails;
import io.github.multipaxos.NodeWarning;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.PeerStatus;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.client.logic.Futures;
import io.github.multipaxos.client.proto.Wire;
import io.github.multipaxos.client.wire.Address;
import io.github.multipaxos.client.wire.Messages;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Role;
import io.github.multipaxos.node.base.NodeStatus;
import io.github.multipaxos.node.handle.NodeHandle;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Finds out, with one linearizable read for all connections, whether this member can serve, and
 * what clients should know about the cluster. Thread-safe.
 */
final class Pulse {

  static final long PERIOD_MILLIS = 500;
  private static final Duration TIMEOUT = Duration.ofSeconds(2);
  private static final long FRESH_NANOS = 750_000_000;

  private final PaxosNode<?, ?> node;
  private final ClientAddresses addresses;
  private volatile @Nullable Beat last;

  /** What a successful read has found. */
  record Beat(int node, Wire.Cluster cluster, long nanos) {}

  Pulse(PaxosNode<?, ?> node, ClientAddresses addresses) {
    this.node = node;
    this.addresses = addresses;
  }

  /**
   * Starts a read, and later calls at most one of the functions on an executor.
   *
   * @param onGone is told the last known members, and why this one will serve nobody
   */
  void probe(
      int port,
      Executor executor,
      Consumer<Beat> onBeat,
      BiConsumer<Wire.Cluster, Throwable> onGone) {
    Futures.when(
        node.urgent().read(Consistency.LINEARIZABLE, Moment::slot, TIMEOUT),
        executor,
        slot -> {
          NodeStatus status = NodeHandle.of(node).status();
          Beat beat =
              new Beat(status.identity().node().value(), cluster(status, port), System.nanoTime());
          last = beat;
          onBeat.accept(beat);
        },
        failure -> {
          if (Messages.meansGone(failure)) {
            last = null;
            onGone.accept(cluster(NodeHandle.of(node).status(), port), failure);
          }
        });
  }

  /** Returns the latest beat; null if one is overdue. */
  @Nullable Beat fresh() {
    Beat beat = last;
    return beat != null && System.nanoTime() - beat.nanos() < FRESH_NANOS ? beat : null;
  }

  NodeStatus status() {
    return NodeHandle.of(node).status();
  }

  /**
   * Returns a beat without a read, if the member has led and chosen slots between two statuses, and
   * is only behind with applying them. All members may be, while the clock of the sessions runs on,
   * so keep-alives need a way into the log. The beat names no leader, or clients would come from
   * members that can answer.
   */
  @Nullable Beat ofBusyLeader(NodeStatus before, NodeStatus now, int port) {
    boolean isBusy =
        before.role() == Role.LEADER
            && now.role() == Role.LEADER
            && now.ballot().equals(before.ballot())
            && now.chosenSlot() > before.chosenSlot()
            && now.appliedSlot() < before.chosenSlot();
    Wire.Cluster cluster = cluster(now, port).toBuilder().clearLeader().build();
    return isBusy ? new Beat(now.identity().node().value(), cluster, System.nanoTime()) : null;
  }

  /** Leaves out why the node has failed, because that may show the command of another client. */
  RejectedException whyNot() {
    NodeDetails details = node.details();
    String why =
        details.failure().isPresent()
            ? "the node has stopped, and its log says why"
            : details.health().reasons().stream().findFirst().orElse("it reaches no quorum");
    RejectedException refusal =
        new RejectedException(ErrorCodes.NO_QUORUM, "the member cannot serve: " + why);
    boolean isDisputed =
        details.warnings().stream().anyMatch(it -> it.code().equals(NodeWarning.STATE_DISPUTED));
    return isDisputed ? refusal.withCode(ErrorCodes.STATE_DISPUTED) : refusal;
  }

  private Wire.Cluster cluster(NodeStatus status, int port) {
    Wire.Cluster.Builder cluster =
        Wire.Cluster.newBuilder()
            .setName(status.identity().cluster().name())
            .setId(status.members().clusterId())
            .setLeader(status.leader().map(NodeId::value).orElse(0));
    status
        .members()
        .members()
        .forEach(
            (id, member) -> {
              PeerStatus peer = status.peers().get(id);
              Address address =
                  address(
                      id,
                      peer == null || peer.address().isEmpty() ? member.address() : peer.address(),
                      port);
              if (!member.isWitness()) {
                cluster.addMembers(
                    Wire.Member.newBuilder()
                        .setNode(id.value())
                        .setAddress(Objects.toString(address, "")));
              }
            });
    return cluster.build();
  }

  private @Nullable Address address(NodeId id, String memberAddress, int port) {
    Address given = addresses.of(id, node.group().isPresent());
    if (given != null || memberAddress.isEmpty()) {
      return given;
    }
    try {
      return new Address(Address.parse(memberAddress).host(), port);
    } catch (IllegalArgumentException e) {
      return null; // a custom transport has addresses of its own
    }
  }
}

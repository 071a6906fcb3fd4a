package io.github.multipaxos.system.releases;

import io.github.multipaxos.NodeWarning;
import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.client.member.Endpoint;
import io.github.multipaxos.client.member.ServiceMachine;
import io.github.multipaxos.protocol.step.SafetyViolation;
import io.github.multipaxos.system.releases.Release.Part;
import io.github.multipaxos.testkit.simulation.engine.DrivenCluster;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/** One start of a member with a release, as a plain machine or as a service. */
final class Member {

  private static final PaxosConfig CONFIG =
      PaxosConfig.builder()
          .tick(Duration.ofMillis(250))
          .heartbeat(Duration.ofMillis(250))
          .retransmit(Duration.ofMillis(250))
          .electionTimeout(Duration.ofSeconds(1))
          .build();

  final int id;
  final Release release;
  final Ledger<?> ledger;

  /** Null if the start has failed. */
  PaxosNode<Object, Object> node;

  private String refusal;

  @SuppressWarnings("unchecked") // the classes are compiled while the test runs
  Member(DrivenCluster<?, ?> cluster, int id, Release release, boolean isService) {
    this.id = id;
    this.release = release;
    this.ledger = release.types(Part.RESULT).machine(release);
    var machine = (ServiceMachine<Object, Object, Object>) ledger;
    // An endpoint starts its node itself, so the cluster only lends its parts.
    Consumer<PaxosNode.Builder<?, ?>> place =
        builder ->
            cluster
                .driver()
                .place(
                    builder
                        .self(id)
                        .members(DrivenCluster.members(3))
                        .config(CONFIG)
                        .log(cluster.driver().newLog(cluster.disk(id)))
                        .transport(cluster.network().newTransport()))
                .stopOn(SafetyViolation.class);
    try {
      if (isService) {
        node = (PaxosNode<Object, Object>) Endpoint.start(release.service(), machine, place).node();
      } else {
        var builder = PaxosNode.builder(machine, release.types(Part.COMMAND).codec);
        place.accept(builder);
        node = builder.start();
      }
    } catch (IOException e) {
      refusal = e.getMessage();
    }
  }

  Optional<String> failure() {
    return node == null ? Optional.of(refusal) : node.details().failure();
  }

  boolean isReady() {
    return node != null && node.details().health().isReady();
  }

  boolean warns(String code) {
    return node.details().warnings().stream().map(NodeWarning::code).anyMatch(code::equals);
  }

  void close() {
    if (node != null) {
      node.close();
    }
  }

  @Override
  public String toString() {
    return (release.isFirst() ? "old" : "new") + " member " + id;
  }
}

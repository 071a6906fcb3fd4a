package io.github.multipaxos.testkit.simulation;

import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.node.base.TimeSource;
import io.github.multipaxos.node.host.SteppedNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * Checks the answers of one process to requests for a leadership transfer: each comes in time, and
 * reports success only if the target leads (I17).
 */
final class TransferCheck {

  private final NodeId self;
  private final TimeSource clock;
  private final long limitNanos;
  private final List<Request> requests = new ArrayList<>();

  /** A request, whose future tells whether the answer was true when it was given. */
  private record Request(NodeId target, long beganNanos, CompletableFuture<Boolean> isTrue) {}

  TransferCheck(NodeId self, PaxosConfig config, TimeSource clock) {
    this.self = self;
    this.clock = clock;
    this.limitNanos = config.operationTimeout().plus(config.tick().multipliedBy(2)).toNanos();
  }

  /** Requests a transfer, and marks the kind of its answer as covered. */
  void request(SteppedNode<?, ?> node, NodeId target, Consumer<String> coverage) {
    CompletableFuture<Boolean> isTrue =
        node.transferLeadership(target)
            .handle(
                (nothing, failure) -> {
                  coverage.accept(failure == null ? "transfer completed" : "transfer failed");
                  return failure != null || node.status().leader().equals(Optional.of(target));
                });
    requests.add(new Request(target, clock.nanos(), isTrue));
  }

  /** Checks the requests. Called when the node has just enforced its deadlines. */
  void check() {
    for (Request request : requests) {
      SimulationFailure.require(
          request.isTrue().isDone() || clock.nanos() - request.beganNanos() <= limitNanos,
          "I17",
          "node %s does not answer the request to transfer leadership to node %s",
          self,
          request.target());
      SimulationFailure.require(
          request.isTrue().getNow(true),
          "I17",
          "node %s reports a transfer to node %s, which it does not know as the leader",
          self,
          request.target());
    }
    requests.removeIf(request -> request.isTrue().isDone());
  }
}

package io.github.multipaxos.replica.simulation;

import io.github.multipaxos.MembershipEdit;
import io.github.multipaxos.NodeDetails;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.replica.simulation.shop.Release;
import io.github.multipaxos.testkit.memory.MemoryDisk;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The single steps of the operator, who waits while the cluster runs. Each wait ends the run if an
 * invariant is broken meanwhile.
 */
final class Hands {

  /** Ends a run early. */
  static final class End extends RuntimeException {
    private static final long serialVersionUID = 1L;

    End() {
      super(null, null, false, false);
    }
  }

  /** Longer than any fault lasts, with the time to catch up. */
  private static final int PATIENCE_SECONDS = 600;

  private final Cluster cluster;
  private final Mishaps mishaps;
  private CompletableFuture<?> attempt;
  private NodeProcess attempted;
  private long nextAttemptNanos;
  private int attempts;

  Hands(Cluster cluster, Mishaps mishaps) {
    this.cluster = cluster;
    this.mishaps = mishaps;
  }

  /** Returns false if so many seconds pass before the condition holds. */
  boolean waitFor(long seconds, BooleanSupplier condition) {
    for (long left = 4 * seconds; !condition.getAsBoolean(); left--) {
      if (left == 0) {
        return false;
      }
      cluster.driver.advance(Duration.ofMillis(250));
      if (cluster.story.isOver()) {
        throw new End();
      }
    }
    return true;
  }

  void pass(long seconds) {
    waitFor(seconds, () -> false);
  }

  /** Waits for something that must happen, at the latest when the faults have ended (V6). */
  void await(String what, BooleanSupplier condition) {
    if (waitFor(PATIENCE_SECONDS / 4, condition)) {
      return;
    }
    boolean wasHeld = mishaps.isHeld();
    mishaps.hold(true);
    if (!waitFor(PATIENCE_SECONDS, condition)) {
      List<String> reasons =
          cluster.nodes().stream()
              .map(it -> it + ": " + cluster.detailsOf(it).map(its -> its.health().reasons()))
              .toList();
      cluster.story.violate("V6", "the operator has waited in vain for " + what + "; " + reasons);
      throw new End();
    }
    mishaps.hold(wasHeld);
  }

  void awaitReady() {
    await("all members to be ready", () -> cluster.nodes().stream().allMatch(cluster::isReady));
  }

  /**
   * Repeats an operation on the members that serve, every five seconds, until it has its effect.
   */
  void insist(String what, Function<Node, CompletableFuture<?>> operation, BooleanSupplier isDone) {
    attempt = CompletableFuture.completedFuture(null);
    nextAttemptNanos = 0;
    await(what, () -> isDone.getAsBoolean() || attempt(operation, isDone));
  }

  private boolean attempt(Function<Node, CompletableFuture<?>> operation, BooleanSupplier isDone) {
    List<Node> serving = cluster.serving();
    if (cluster.nanos() >= nextAttemptNanos
        && (attempt.isDone() || !attempted.isAlive())
        && !serving.isEmpty()) {
      Node node = serving.get(attempts++ % serving.size());
      nextAttemptNanos = cluster.nanos() + 5 * Cluster.SECOND;
      attempted = node.process;
      attempt = operation.apply(node);
    }
    return isDone.getAsBoolean();
  }

  /** Stops a member in good order, changes it, and starts it again. */
  void restart(Node node, Runnable change) {
    restartTogether(List.of(node), it -> change.run());
  }

  /** Does the same with several members at once. */
  void restartTogether(List<Node> nodes, Consumer<Node> change) {
    nodes.forEach(it -> it.isInService = true);
    for (Node node : nodes) {
      node.onUnhealthy();
      if (node.isUp()) {
        node.process.close();
      }
      cluster.kill(node);
      change.accept(node);
    }
    pass(1);
    for (Node node : nodes) {
      node.isInService = false;
      cluster.start(node);
    }
  }

  /** Starts a member on a new machine. */
  Node startNew(boolean isWitness, Release release) {
    int id = cluster.nextId();
    Node node = new Node(id, isWitness, new MemoryDisk(id), null, release);
    cluster.add(node);
    cluster.start(node);
    mishaps.onNewMachine(node);
    return node;
  }

  /** Changes the members, and returns when the voters are exactly the wanted ones. */
  void changeMembers(List<Node> wanted, Consumer<MembershipEdit> edit) {
    List<NodeId> ids = wanted.stream().map(Node::nodeId).sorted().toList();
    Predicate<NodeDetails> isChanged =
        it ->
            !it.members().isChanging() && List.copyOf(it.members().members().keySet()).equals(ids);
    insist(
        "the members " + ids,
        node -> {
          try {
            return node.process.node().changeMembers(edit);
          } catch (IllegalArgumentException e) { // This member has seen the change already.
            return CompletableFuture.failedFuture(e);
          }
        },
        () -> wanted.stream().allMatch(it -> cluster.detailsOf(it).filter(isChanged).isPresent()));
    cluster.nodes().stream().filter(it -> !wanted.contains(it)).forEach(cluster::remove);
  }

  /** Returns the difference between the rows of a member and the model, if it can be read. */
  Optional<String> audit(Node node, long throughSlot) {
    long began = cluster.nanos();
    for (int left = 3; left > 0 && node.isUp(); left--) {
      var audit = Audit.of(node, cluster, throughSlot);
      if (waitFor(10, audit::isDone) && !audit.isCompletedExceptionally()) {
        cluster.story.count("an audit");
        return audit.join();
      }
      var _ = audit.exceptionally(this::throwUnlessRejected).getNow(null);
    }
    boolean mustRead = cluster.rates.isOwedSince(node, began);
    return Optional.of("no read succeeds").filter(it -> mustRead);
  }

  private Optional<String> throwUnlessRejected(Throwable failure) {
    if (Answers.causeOf(failure) instanceof RejectedException) {
      return Optional.empty();
    }
    throw new IllegalStateException(failure);
  }

  /** Checks that all replicas have the rows of the model. */
  void auditAll(String invariant) {
    for (Node node : cluster.replicas()) {
      audit(node, Long.MAX_VALUE)
          .ifPresent(it -> cluster.story.violate(invariant, "on " + node + ", " + it));
    }
  }
}

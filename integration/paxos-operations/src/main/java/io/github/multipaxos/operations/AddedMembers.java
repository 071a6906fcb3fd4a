package io.github.multipaxos.operations;

import io.github.multipaxos.NodeDetails;
import io.github.multipaxos.PeerStatus;
import io.github.multipaxos.model.ConfiguredMember;
import io.github.multipaxos.model.ConfiguredMember.Kind;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.operations.text.MembershipWords.Addition;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;

/**
 * Checks the members that an operator adds although they are listed already, as one that has lost
 * its data is. A change would complete without them, and so report a success.
 *
 * @param groups gives the present status of each group that the change is for
 * @param hostOf gives the other id by which the operator may name a member
 */
record AddedMembers(
    List<Addition> additions, Supplier<List<NodeDetails>> groups, ToIntFunction<NodeId> hostOf) {

  /** A member that has just started needs a moment to connect, and on a host to take its id. */
  private static final Duration PATIENCE = Duration.ofSeconds(5);

  private static final Duration PAUSE = Duration.ofMillis(100);

  /** Makes the change as soon as those members are connected, or fails with the problem of one. */
  <T> CompletableFuture<T> whenPresent(Supplier<CompletableFuture<T>> change) {
    return whenPresent(change, PATIENCE.dividedBy(PAUSE));
  }

  private <T> CompletableFuture<T> whenPresent(
      Supplier<CompletableFuture<T>> change, long pausesLeft) {
    Optional<String> problem =
        groups.get().stream().flatMap(it -> problemIn(it).stream()).findFirst();
    if (problem.isEmpty()) {
      return change.get();
    } else if (pausesLeft == 0) {
      return CompletableFuture.failedFuture(
          new IllegalStateException(
              "nothing was changed, because an added member is listed already, but takes no part; start it with its data, or replace it: "
                  + problem.get()));
    }
    return new CompletableFuture<Long>()
        .completeOnTimeout(pausesLeft - 1, PAUSE.toMillis(), TimeUnit.MILLISECONDS)
        .thenCompose(left -> whenPresent(change, left));
  }

  private Optional<String> problemIn(NodeDetails group) {
    for (var listed : group.members().members().entrySet()) {
      NodeId id = listed.getKey();
      ConfiguredMember member = listed.getValue();
      PeerStatus peer = group.peers().get(id);
      if (peer != null
          && !peer.isConnected()
          && (peer.isRefused() || member.kind() == Kind.VOTER) // A learner may be started later.
          && additions.stream().anyMatch(it -> repeats(it, id, member, peer))) {
        return peer.describeProblem(id)
            .or(() -> Optional.of("node " + id + " (" + peer.address() + ") is not connected"));
      }
    }
    return Optional.empty();
  }

  /**
   * A member that is down may get another role, and its removal may be cancelled. A learner may
   * also get another address, because its first one may be wrong. A voter that has moved with its
   * data connects by itself, so a new address does not excuse it.
   */
  private boolean repeats(Addition addition, NodeId id, ConfiguredMember member, PeerStatus peer) {
    if (addition.id() != id.value() && addition.id() != hostOf.applyAsInt(id)) {
      return false;
    } else if (addition.isLearner()) {
      return member.kind() == Kind.LEARNER && addition.address().equals(peer.address());
    }
    return member.kind() == Kind.VOTER
        && (peer.isRefused() || addition.isWitness() == member.isWitness());
  }
}

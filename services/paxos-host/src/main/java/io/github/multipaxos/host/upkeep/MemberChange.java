package io.github.multipaxos.host.upkeep;

import io.github.multipaxos.Consistency;
import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.MembershipEdit;
import io.github.multipaxos.MembershipPreview;
import io.github.multipaxos.OutcomeUnknownException;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.host.group.HostedGroup;
import io.github.multipaxos.host.group.Replicas;
import io.github.multipaxos.host.options.HostOptions;
import io.github.multipaxos.host.options.ReplicaIds;
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.ConfiguredMember.Kind;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.node.base.Development;
import io.github.multipaxos.node.base.NodeStatus;
import io.github.multipaxos.node.handle.NodeHandle;
import io.github.multipaxos.node.observe.Details;
import io.github.multipaxos.retry.Failures;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * One edit of the members in all groups of a host. The group that stands for the host changes last:
 * until then a new host is not among the founders of any group (rule G3). While another group has
 * failed, this host stays a voter there, so that nobody founds that group again.
 */
public final class MemberChange {

  /** Each new member fetches a snapshot. */
  private static final int AT_ONCE = 4;

  private static final String NOT_STARTED =
      "it has data on this or another host, but does not run here; start it, or remove the group";

  private static final String STARTED_LATE = "it was started during the change";
  private static final String REMOVED =
      "this host is not a member of the cluster any more; repeat the change on a member";
  private static final String OUTDATED = "this host had not learnt of an earlier change";

  private static final String HELD_BACK =
      "it changes after the others, because this host would not vote any more";

  private record Step(String group, PaxosNode<?, ?> node, Consumer<MembershipEdit> edit) {}

  /** A group that seems to have the result in this epoch. */
  private record Skipped(String group, PaxosNode<?, ?> node, long epoch) {}

  private final List<Skipped> skipped = new ArrayList<>();

  /** The groups without a replica. One that is founded after the change gets the new members. */
  private final SortedMap<String, PaxosNode<?, ?>> leftOut = new TreeMap<>();

  private final Deque<Step> waiting = new ArrayDeque<>();
  private final SortedMap<String, Throwable> failures = new TreeMap<>();
  private final SortedMap<String, MembershipPreview> previews = new TreeMap<>();
  private final CompletableFuture<Void> result;
  private final Set<String> groups;
  private final Supplier<Set<String>> started;
  private int running;
  private boolean hasChanged;

  /**
   * Throws the reason of the first group if none accepts the edit. Changes nothing.
   *
   * @param started returns the groups that run when it is called
   */
  public MemberChange(
      SortedMap<String, PaxosNode<?, ?>> nodes,
      Set<String> unstarted,
      Supplier<Set<String>> started,
      Consumer<MembershipEdit> change) {
    if (nodes.isEmpty()) {
      throw new IllegalArgumentException("this host runs no group; start its groups first");
    }
    this.groups = new HashSet<>(nodes.keySet());
    groups.addAll(unstarted);
    this.started = started;
    this.result = Replicas.newFuture(nodes.values());
    Consumer<MembershipEdit> edit = to -> change.accept(to.byHost());
    Optional<ClusterConfiguration> begun =
        nodes.values().stream()
            .map(it -> NodeHandle.of(it).status().members())
            .filter(ClusterConfiguration::isChanging)
            .findFirst();
    nodes.forEach((group, node) -> plan(new Step(group, node, edit), begun));
    if (leftOut.size() == nodes.size()) { // each node holds the request until it has a replica
      nodes.forEach((group, node) -> waiting.add(new Step(group, node, edit)));
      leftOut.clear();
    }
    if (failures.size() == nodes.size()
        && failures.get(nodes.firstKey()) instanceof IllegalArgumentException refusal) {
      throw refusal;
    }
    unstarted.forEach(
        group -> failures.put(group, new RejectedException(ErrorCodes.STOPPED, NOT_STARTED)));
    if (!waiting.isEmpty()) {
      waiting.addLast(waiting.removeFirst());
    }
  }

  private void plan(Step step, Optional<ClusterConfiguration> begun) {
    NodeStatus status = NodeHandle.of(step.node()).status();
    try {
      if (status.failure().isPresent()) {
        failures.put(
            step.group(),
            new RejectedException(ErrorCodes.STOPPED, "it has stopped: " + status.failure().get()));
      } else if (HostedGroup.isWaiting(status)) {
        leftOut.put(step.group(), step.node());
      } else if (startsOverAfter(step, status)) {
        return;
      } else if (isRemoved(status)) {
        failures.put(step.group(), new RejectedException(ErrorCodes.REMOVED, REMOVED));
      } else if (!hasResult(status, status.members(), step.edit())) {
        add(step, status);
      } else if (status.members().membership().settings(status.identity().node()).isWitness()) {
        waiting.add(step); // it cannot confirm its members with a read, so it asks the leader
      } else {
        skipped.add(new Skipped(step.group(), step.node(), status.members().epoch()));
      }
    } catch (IllegalArgumentException refusal) {
      if (begun.isEmpty()
          || status.members().isChanging()
          || !planAfter(begun.get(), step, status)) {
        failures.put(step.group(), refusal);
      }
    }
  }

  /** A founding that waits for a host which is to leave is repeated without it (rule F3). */
  private static boolean startsOverAfter(Step step, NodeStatus status) {
    return step.node().group().filter(it -> !HostOptions.isMain(it)).isPresent()
        && HostedGroup.isEmpty(status)
        && !status.awaited().isEmpty()
        && !edited(status.members(), step.edit())
            .wanted()
            .members()
            .keySet()
            .containsAll(status.awaited());
  }

  private static boolean isRemoved(NodeStatus status) {
    NodeId self = status.identity().node();
    return !status.members().members().containsKey(self)
        && self.value() <= status.members().lastId();
  }

  /** Plans an edit that corrects or cancels a change which this group has not begun. */
  private boolean planAfter(ClusterConfiguration begun, Step step, NodeStatus status) {
    Consumer<MembershipEdit> earlier = to -> repeat(begun, to.byHost());
    try {
      ClusterConfiguration changing =
          status
              .members()
              .towards(edited(status.members(), earlier).wanted(), ClusterConfiguration.NO_REQUEST);
      if (!hasResult(status, changing, step.edit())) {
        add(new Step(step.group(), step.node(), earlier.andThen(step.edit())), status);
      }
      return true;
    } catch (IllegalArgumentException e) {
      return false;
    }
  }

  private static void repeat(ClusterConfiguration begun, MembershipEdit to) {
    Iterator<NodeId> leaving = begun.all(Kind.LEAVING).iterator();
    begun
        .members()
        .forEach(
            (replica, member) -> {
              int host = ReplicaIds.hostOf(replica);
              if (member.kind() != Kind.JOINING) {
                return;
              } else if (leaving.hasNext()) {
                to.replace(ReplicaIds.hostOf(leaving.next()), host, member.address());
              } else if (member.isWitness()) {
                to.addWitness(host, member.address());
              } else {
                to.add(host, member.address());
              }
            });
    leaving.forEachRemaining(it -> to.remove(ReplicaIds.hostOf(it)));
  }

  private void add(Step step, NodeStatus status) {
    MembershipPreview preview = MembershipPreview.of(Details.of(status), step.edit());
    Development.requireAlone(status.identity(), preview.members().members().keySet());
    previews.put(step.group(), preview);
    waiting.add(step);
  }

  private static MembershipEdit edited(ClusterConfiguration from, Consumer<MembershipEdit> edit) {
    MembershipEdit to = new MembershipEdit(from);
    edit.accept(to);
    return to;
  }

  /**
   * A leader in this epoch shows that a quorum of its voters has all before it (rule M2). A replica
   * that is no member hears of no later change.
   */
  private static boolean hasResult(
      NodeStatus status, ClusterConfiguration from, Consumer<MembershipEdit> edit) {
    ClusterConfiguration now = status.members();
    if (!now.members().containsKey(status.identity().node())) {
      return false;
    }
    boolean isLed = status.leader().isPresent() && status.ballot().epoch() == now.epoch();
    var wanted = edited(from, edit).wanted();
    return wanted.members().equals(now.members())
        && wanted.quorums().equals(now.quorums())
        && !wanted.isUpgrade()
        && isLed;
  }

  /** Returns whether groups should be founded only after this change. Called by any thread. */
  public boolean hasLeftOutWaitingGroups() {
    return !leftOut.isEmpty() && !result.isDone();
  }

  /** Returns what the groups that have to change would become. */
  public SortedMap<String, MembershipPreview> previews() {
    if (!failures.isEmpty()) {
      throw new IllegalArgumentException(describeFailures());
    }
    return previews;
  }

  /** Runs on {@code thread}, a single one, because the futures complete on those of the groups. */
  public CompletableFuture<Void> start(Executor thread) {
    var confirmations =
        skipped.stream().map(it -> confirm(it, thread)).toArray(CompletableFuture<?>[]::new);
    var _ = CompletableFuture.allOf(confirmations).thenRunAsync(() -> proceed(thread), thread);
    return result;
  }

  /** A replica that was just cut off or frozen still trusts its members and its leader. */
  private CompletableFuture<?> confirm(Skipped it, Executor thread) {
    return it.node()
        .urgent()
        .read(Consistency.LINEARIZABLE, () -> true)
        .handleAsync(
            (read, failure) -> {
              if (failure != null && !isDispute(failure)) {
                failures.put(it.group(), failure);
              } else if (NodeHandle.of(it.node()).status().members().epoch() != it.epoch()) {
                failures.put(it.group(), unchanged(OUTDATED));
              }
              return true;
            },
            thread);
  }

  /** A dispute rejects a read only after the leader has confirmed it (rule BD8). */
  private static boolean isDispute(Throwable failure) {
    Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
    return cause instanceof RejectedException it && it.code().equals(ErrorCodes.STATE_DISPUTED);
  }

  private void proceed(Executor thread) {
    for (String group : started.get()) {
      if (groups.add(group)) {
        failures.put(group, unchanged(STARTED_LATE));
      }
    }
    while (!result.isDone()
        && !waiting.isEmpty()
        && running < (waiting.size() == 1 ? 1 : AT_ONCE)) {
      Step step = waiting.removeFirst();
      try {
        if (waiting.isEmpty() && isAnyLeftBehind() && !staysVoter(step)) {
          throw unchanged(HELD_BACK);
        }
        var _ =
            step.node()
                .changeMembers(step.edit())
                .whenCompleteAsync((members, failure) -> onEnd(step, failure, thread), thread);
        running++;
      } catch (RuntimeException e) {
        failures.put(step.group(), e);
      }
    }
    if (running == 0 && waiting.isEmpty()) {
      finish();
    }
  }

  /** Ignores the groups that this host has left already. */
  private boolean isAnyLeftBehind() {
    return !failures.values().stream().allMatch(it -> Failures.isRejected(it, ErrorCodes.REMOVED));
  }

  private static boolean staysVoter(Step step) {
    NodeStatus status = NodeHandle.of(step.node()).status();
    var self =
        edited(status.members(), step.edit()).wanted().members().get(status.identity().node());
    return self != null && self.kind() == Kind.VOTER;
  }

  private static RejectedException unchanged(String why) {
    return new RejectedException(ErrorCodes.MEMBERS_UNCHANGED, why);
  }

  private void onEnd(Step step, @Nullable Throwable failure, Executor thread) {
    running--;
    Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
    hasChanged |= !(cause instanceof RejectedException);
    if (cause != null) {
      failures.put(step.group(), cause);
    }
    proceed(thread);
  }

  private void finish() {
    leftOut.forEach(
        (group, node) -> {
          if (NodeHandle.of(node).status().members().lastId() > 0) {
            failures.put(group, unchanged(STARTED_LATE));
          }
        });
    if (failures.isEmpty()) {
      result.complete(null);
      return;
    }
    Throwable first = failures.get(failures.firstKey());
    result.completeExceptionally(
        hasChanged
            ? new OutcomeUnknownException(ErrorCodes.MEMBERS_CHANGED, describeFailures())
                .withCause(first)
            : new RejectedException(
                    first instanceof RejectedException it
                        ? it.code()
                        : ErrorCodes.MEMBERS_UNCHANGED,
                    describeFailures())
                .withCause(first));
  }

  private String describeFailures() {
    SortedMap<String, List<String>> byReason = new TreeMap<>();
    for (Map.Entry<String, Throwable> it : failures.entrySet()) {
      byReason
          .computeIfAbsent(String.valueOf(it.getValue().getMessage()), why -> new ArrayList<>())
          .add(it.getKey());
    }
    return "the change fails in %d of %d groups; repeat it when they are repaired, or on another host. %s"
        .formatted(
            failures.size(),
            groups.size(),
            byReason.entrySet().stream()
                .map(it -> it.getValue() + ": " + it.getKey())
                .collect(Collectors.joining(". ")));
  }

  /** Begins no further group. */
  public void abandon(String reason, String why) {
    result.completeExceptionally(
        new OutcomeUnknownException(
            reason,
            why + "; some groups may have the new members, so look at them or repeat the change"));
  }
}

package io.github.multipaxos.testkit.exhaustive;

import io.github.multipaxos.message.Message;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.Membership;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.protocol.step.Envelope;
import io.github.multipaxos.testkit.exhaustive.Exploration.Violation;
import io.github.multipaxos.testkit.exhaustive.LocalStates.DurableVote;
import io.github.multipaxos.testkit.exhaustive.LocalStates.LocalState;
import io.github.multipaxos.testkit.exhaustive.LocalStates.Next;
import io.github.multipaxos.testkit.exhaustive.SentMessages.SentMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Visits every state that a small cluster can reach, in breadth-first order, and checks each one
 * against the contents of all disks. The reported path to a violation is therefore a shortest one.
 *
 * <p>A state consists of the state of each node, the set of all messages ever sent, and the part of
 * the scope that has been used up. Uses one thread only.
 */
public final class Explorer {

  private final Scope scope;
  private final List<LocalStates> locals = new ArrayList<>();
  private final SentMessages sentMessages = new SentMessages();
  private final StateTable table;
  private final Membership membership;
  private final int[] state;
  private final int[] next;
  private long transitions;
  private long nextEpochStates;
  private int at;
  private @Nullable Violation violation;

  private Explorer(Scope scope, FaultInjection faults) {
    this.scope = scope;
    TreeSet<NodeId> ids = new TreeSet<>();
    for (int id = 1; id <= scope.nodes(); id++) {
      ids.add(NodeId.of(id));
    }
    this.membership = Membership.majorityOf(ids);
    for (NodeId id : ids) {
      locals.add(new LocalStates(id, membership, scope.syncsApart(), faults));
    }
    this.state = new int[scope.nodes() + 2];
    this.next = new int[scope.nodes() + 2];
    this.table = new StateTable(state.length);
  }

  /** Explores all states within the scope. */
  public static Exploration explore(Scope scope) {
    return explore(scope, FaultInjection.NONE);
  }

  static Exploration explore(Scope scope, FaultInjection faults) {
    return new Explorer(scope, faults).run();
  }

  private Exploration run() {
    long began = System.nanoTime();
    table.add(state, -1);
    int depth = 0;
    int levelEnd = table.size();
    for (at = 0; at < table.size() && violation == null && isWithin(); at++) {
      if (at == levelEnd) {
        depth++;
        levelEnd = table.size();
      }
      table.read(at, state);
      expand();
    }
    int nodeStates = locals.stream().mapToInt(LocalStates::size).sum();
    return new Exploration(
        table.size(),
        transitions,
        depth,
        nodeStates,
        nextEpochStates,
        System.nanoTime() - began,
        violation == null && at == table.size() && isWithin(),
        Optional.ofNullable(violation));
  }

  private boolean isWithin() {
    return table.size() < scope.maxStates();
  }

  // The used part of the scope: four bits each for campaigns, commands, crashes and changes

  private int used(int kind) {
    return state[scope.nodes() + 1] >> 4 * kind & 15;
  }

  private int usedAfter(int kind) {
    return state[scope.nodes() + 1] + (1 << 4 * kind);
  }

  private void expand() {
    int budget = state[scope.nodes() + 1];
    for (int number : sentMessages.set(state[scope.nodes()])) {
      SentMessage one = sentMessages.get(number);
      go(one.to().value() - 1, number, new Action.Deliver(one.from(), one.message()), budget);
    }
    for (int node = 0; node < scope.nodes() && violation == null; node++) {
      LocalState local = locals.get(node).get(state[node]);
      if (local.unsyncedWrites() > 0) {
        go(node, "sync", new Action.Sync(), budget);
      }
      if (!local.isLeading() && used(0) < scope.campaigns()) {
        go(node, "campaign", new Action.StartElection(), usedAfter(0));
      }
      if (local.isLeading() && used(1) < scope.commands()) {
        int number = used(1) + 1;
        go(node, "propose " + number, new Action.Propose(number), usedAfter(1));
      }
      if (scope.reconfigures() && used(3) == 0 && local.isLeading() && !local.handed().isEmpty()) {
        go(node, "reconfigure", new Action.Reconfigure(), usedAfter(3));
      }
      if (used(2) < scope.crashes()) {
        for (int kept = 0; kept <= local.unsyncedRecords(); kept++) {
          go(node, "crash " + kept, new Action.PowerCut(kept), usedAfter(2));
        }
      }
    }
  }

  private void go(int node, Object key, Action action, int budget) {
    if (violation != null) {
      return;
    }
    Next came = locals.get(node).next(state[node], key, action);
    transitions++;
    System.arraycopy(state, 0, next, 0, state.length);
    next[node] = came.state();
    next[scope.nodes() + 1] = budget;
    NodeId id = NodeId.of(node + 1);
    for (Envelope<Message> envelope : came.sent()) {
      int number = sentMessages.numberOf(new SentMessage(id, envelope.to(), envelope.message()));
      next[scope.nodes()] = sentMessages.with(next[scope.nodes()], number);
    }
    if (came.violation() != null) {
      table.add(next, at);
      report(came.violation(), node, action);
    } else if (table.add(next, at)) {
      String fault = faultOfAll();
      if (fault != null) {
        report(fault, node, action);
      }
    }
  }

  // Rules for all nodes together

  private @Nullable String faultOfAll() {
    ChosenDecrees chosen = new ChosenDecrees(membership);
    for (int node = 0; node < scope.nodes(); node++) {
      for (DurableVote vote : locals.get(node).get(next[node]).votes()) {
        if (!chosen.count(NodeId.of(node + 1), vote)) {
          return "slot " + vote.slot() + " has two decrees in ballot " + vote.ballot();
        }
      }
    }
    String fault = chosen.choose();
    nextEpochStates += chosen.isAnyInNextEpoch() ? 1 : 0;
    fault = fault != null ? fault : faultOfProposals(chosen.ballots(), chosen.decrees());
    return fault != null ? fault : faultOfHanded(chosen.decrees());
  }

  private @Nullable String faultOfProposals(Map<Long, Ballot> ballots, Map<Long, Decree> chosen) {
    if (chosen.isEmpty()) {
      return null;
    }
    for (int number : sentMessages.set(next[scope.nodes()])) {
      if (sentMessages.get(number).message() instanceof Message.Accept accept) {
        Ballot ballot = ballots.get(accept.slot());
        if (ballot != null
            && accept.ballot().isAbove(ballot)
            && !accept.decree().equals(chosen.get(accept.slot()))) {
          return "slot "
              + accept.slot()
              + " is chosen in ballot "
              + ballot
              + ", and ballot "
              + accept.ballot()
              + " proposes another decree";
        }
      }
    }
    return null;
  }

  private @Nullable String faultOfHanded(Map<Long, Decree> chosen) {
    for (int node = 0; node < scope.nodes(); node++) {
      for (var handed : locals.get(node).get(next[node]).handed().entrySet()) {
        if (!handed.getValue().equals(chosen.get(handed.getKey()))) {
          return "node "
              + (node + 1)
              + " treats a decree as chosen that is not, in slot "
              + handed.getKey();
        }
      }
    }
    return null;
  }

  // The path to a violation

  private record TraceStep(int node, int from, Action action) {}

  private void report(String sentence, int node, Action action) {
    List<TraceStep> steps = new ArrayList<>();
    steps.add(new TraceStep(node, state[node], action));
    int[] after = new int[state.length];
    int[] before = new int[state.length];
    for (int index = at; table.parent(index) >= 0; index = table.parent(index)) {
      table.read(index, after);
      table.read(table.parent(index), before);
      steps.add(0, between(before, after));
    }
    List<String> path = new ArrayList<>();
    for (TraceStep step : steps) {
      path.addAll(locals.get(step.node).linesOf(step.from, step.action));
    }
    violation = new Violation(sentence, path);
  }

  /** Finds the step that led from one state to another, because only the states are stored. */
  private TraceStep between(int[] before, int[] after) {
    int[] kept = state.clone();
    System.arraycopy(before, 0, state, 0, before.length);
    try {
      for (TraceStep step : candidates(before)) {
        if (leadsTo(step, before, after)) {
          return step;
        }
      }
      throw new IllegalStateException("no step leads from a visited state to its successor");
    } finally {
      System.arraycopy(kept, 0, state, 0, kept.length);
    }
  }

  private List<TraceStep> candidates(int[] before) {
    List<TraceStep> steps = new ArrayList<>();
    for (int number : sentMessages.set(before[scope.nodes()])) {
      SentMessage one = sentMessages.get(number);
      int node = one.to().value() - 1;
      steps.add(new TraceStep(node, before[node], new Action.Deliver(one.from(), one.message())));
    }
    for (int node = 0; node < scope.nodes(); node++) {
      LocalState local = locals.get(node).get(before[node]);
      if (local.unsyncedWrites() > 0) {
        steps.add(new TraceStep(node, before[node], new Action.Sync()));
      }
      steps.add(new TraceStep(node, before[node], new Action.StartElection()));
      steps.add(new TraceStep(node, before[node], new Action.Propose(used(1) + 1)));
      if (scope.reconfigures() && local.isLeading()) {
        steps.add(new TraceStep(node, before[node], new Action.Reconfigure()));
      }
      for (int kept = 0; kept <= local.unsyncedRecords(); kept++) {
        steps.add(new TraceStep(node, before[node], new Action.PowerCut(kept)));
      }
    }
    return steps;
  }

  private boolean leadsTo(TraceStep step, int[] before, int[] after) {
    for (int node = 0; node < scope.nodes(); node++) {
      if (node != step.node && before[node] != after[node]) {
        return false;
      }
    }
    Object key =
        step.action instanceof Action.Deliver deliver
            ? (Object)
                sentMessages.numberOf(
                    new SentMessage(deliver.from(), NodeId.of(step.node + 1), deliver.message()))
            : keyOf(step.action);
    Next came = locals.get(step.node).next(step.from, key, step.action);
    int set = before[scope.nodes()];
    for (Envelope<Message> envelope : came.sent()) {
      set =
          sentMessages.with(
              set,
              sentMessages.numberOf(
                  new SentMessage(NodeId.of(step.node + 1), envelope.to(), envelope.message())));
    }
    return came.state() == after[step.node] && set == after[scope.nodes()];
  }

  private static String keyOf(Action action) {
    if (action instanceof Action.Propose propose) {
      return "propose " + propose.number();
    } else if (action instanceof Action.PowerCut crash) {
      return "crash " + crash.survivors();
    } else if (action instanceof Action.Reconfigure) {
      return "reconfigure";
    }
    return action instanceof Action.Sync ? "sync" : "campaign";
  }
}

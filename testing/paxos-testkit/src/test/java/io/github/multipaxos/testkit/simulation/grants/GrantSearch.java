package io.github.multipaxos.testkit.simulation.grants;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Consistency;
import io.github.multipaxos.Grant;
import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.message.Message;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.protocol.step.SafetyViolation;
import io.github.multipaxos.task.SteppedTask;
import io.github.multipaxos.testkit.simulation.RandomSource;
import io.github.multipaxos.testkit.simulation.engine.DrivenCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;

/**
 * Lets leader tasks propose with their grants while links are cut, votes are lost and members
 * restart, and checks invariant I39 on the applied commands.
 */
public final class GrantSearch {

  private static final int MAX_COMMAND_BYTES = 64;

  /** One run of a task, and the outcomes of its commands in the order of their calls. */
  private record Run(Task task, long token, List<CompletableFuture<Integer>> outcomes) {}

  private final RandomSource random;
  private final int size;
  private final DrivenCluster<String, Integer> cluster;
  private final Map<Integer, Entries> machines = new HashMap<>();
  private final Set<Integer> down = new TreeSet<>();
  private final List<Run> runs = new ArrayList<>();
  private final List<String> findings = new ArrayList<>();
  private boolean isCalm;

  /** Proposes at a pace of its own in each run, and goes on for a while after its grant is lost. */
  private final class Task implements SteppedTask {
    private final PaxosNode<String, Integer> node;

    Task(PaxosNode<String, Integer> node) {
      this.node = node;
    }

    @Override
    public Next begin(Grant grant) {
      runs.add(new Run(this, grant.token(), new ArrayList<>()));
      int pauseMillis = random.pick(List.of(5, 20, 1000));
      propose(runs.size() - 1, grant, pauseMillis, 3);
      return Next.END;
    }

    private void propose(int run, Grant grant, int pauseMillis, int lateCalls) {
      List<CompletableFuture<Integer>> outcomes = runs.get(run).outcomes;
      for (int count = 1 + random.below(3); count > 0; count--) {
        String padding = !isCalm && random.chance(0.002) ? " ".repeat(MAX_COMMAND_BYTES) : "";
        outcomes.add(node.propose(run + " " + outcomes.size() + padding, grant));
      }
      int left = grant.isValid() ? lateCalls : lateCalls - 1;
      if (left > 0) {
        cluster
            .driver()
            .after(millis(1, pauseMillis), () -> propose(run, grant, pauseMillis, left));
      }
    }

    @Override
    public void end() {}
  }

  private GrantSearch(long seed) {
    random = new RandomSource(seed);
    size = random.pick(List.of(3, 3, 5));
    PaxosConfig config =
        PaxosConfig.builder()
            .maxCommandBytes(MAX_COMMAND_BYTES)
            .batchBytes(random.pick(List.of(100, 10_000)))
            .snapshotBytes(random.pick(List.of(16L << 10, 1L << 30)))
            .operationTimeout(millis(500, 10_000))
            .build();
    cluster =
        new DrivenCluster<>(
            size,
            id -> {
              machines.put(id, new Entries());
              return PaxosNode.builder(machines.get(id), Codec.strings()).config(config);
            });
    cluster.delays().seed(seed).roundTrips(size, millis(1, 20)).syncs(size, millis(1, 10));
  }

  /** Returns what the run of a seed finds. */
  public static Optional<String> run(long seed) {
    GrantSearch search = new GrantSearch(seed);
    try {
      search.play();
    } catch (SafetyViolation e) {
      search.findings.add("I9: " + e.getMessage());
    }
    return search.findings.stream().findFirst().map(it -> it + " (seed=" + seed + ")");
  }

  private Duration millis(long least, long most) {
    return Duration.ofMillis(random.between(least, most));
  }

  private void start(int id) {
    cluster.start(id);
    cluster.process(id).onFailure(why -> findings.add("I18: member " + id + " stops: " + why));
    down.remove(id);
    for (int tasks = 1 + random.below(2); tasks > 0; tasks--) {
      var _ = cluster.node(id).whileLeading(new Task(cluster.node(id)));
    }
  }

  private void play() {
    for (int id = 1; id <= size; id++) {
      start(id);
    }
    cluster.driver().await(cluster.node(1).whenReady());
    for (int round = 0; round < 12 && findings.isEmpty(); round++) {
      disturb(1 + random.below(size));
      cluster.advance(millis(50, 1500));
    }

    isCalm = true;
    heal();
    cluster.advance(Duration.ofSeconds(3));
    cluster.driver().runUntil(() -> runOfTheLeader().isPresent(), Duration.ofSeconds(2));
    Run last = runOfTheLeader().orElse(runs.getLast());
    int before = last.outcomes.size();
    cluster.advance(Duration.ofSeconds(2));
    if (findings.isEmpty()) {
      judge(last, before);
    }
  }

  /** The latest run may be another one, since a leader that is cut off starts its task again. */
  private Optional<Run> runOfTheLeader() {
    long token = cluster.process(leaderOr(1)).leaderToken();
    return runs.reversed().stream().filter(it -> it.token == token).findFirst();
  }

  private void disturb(int any) {
    int leader = runs.isEmpty() ? any : leaderOr(any);
    switch (random.below(8)) {
      case 0, 1 -> {
        heal();
        cluster.isolate(leader);
      }
      case 2 -> { // The votes for some slots are lost, so the next leader finds holes.
        int oneIn = 2 + random.below(4);
        cluster
            .network()
            .loseIf(
                it -> it.message() instanceof Message.Accept accept && accept.slot() % oneIn == 0);
        cluster.advance(millis(20, 200));
        powerOff(leader);
        cluster.network().loseIf(_ -> false);
      }
      case 3 -> powerOff(any);
      case 4 -> {
        if (!down.contains(leader)) {
          var _ = cluster.node(leader).transferLeadership(NodeId.of(any));
        }
      }
      case 5 -> {
        if (!down.contains(any)) {
          var _ = cluster.node(any).snapshot();
          var _ = cluster.node(any).propose("plain");
        }
      }
      default -> heal();
    }
  }

  /** Returns the member with the highest token. */
  private int leaderOr(int other) {
    int leader = other;
    long token = 0;
    for (int id = 1; id <= size; id++) {
      if (!down.contains(id) && cluster.process(id).leaderToken() > token) {
        token = cluster.process(id).leaderToken();
        leader = id;
      }
    }
    return leader;
  }

  private void powerOff(int id) {
    cluster.cutPower(id);
    down.add(id);
  }

  private void heal() {
    cluster.network().healAll();
    List.copyOf(down).forEach(this::start);
  }

  private List<Entries.Entry> entriesOf(int id) {
    return cluster
        .driver()
        .await(cluster.node(id).read(Consistency.LINEARIZABLE, machines.get(id)::all));
  }

  private void judge(Run last, int calledBefore) {
    List<Long> acknowledged =
        runs.stream()
            .map(
                it ->
                    it.outcomes.stream().filter(one -> one.state() == Future.State.SUCCESS).count())
            .toList();
    List<Entries.Entry> entries = entriesOf(1);
    for (int id = 2; id <= size; id++) {
      List<Entries.Entry> later = entriesOf(id);
      if (later.size() < entries.size() || !later.subList(0, entries.size()).equals(entries)) {
        findings.add(
            "I39: the members " + (id - 1) + " and " + id + " have applied other commands");
      }
      entries = later;
    }

    int[] applied = new int[runs.size()];
    Map<Task, Integer> latestRun = new HashMap<>();
    for (Entries.Entry entry : entries) {
      String[] words = entry.command().split(" ", -1);
      if (words.length > 1) {
        int run = Integer.parseInt(words[0]);
        Run its = runs.get(run);
        check(
            Integer.parseInt(words[1]) == applied[run]++, entry, "does not follow its predecessor");
        check(
            latestRun.merge(its.task, run, Math::max) == run,
            entry,
            "follows a later run of its task");
        check(
            runs.stream().noneMatch(it -> it.token > its.token && it.token < entry.slot()),
            entry,
            "is applied in a later term");
      }
    }
    for (int run = 0; run < acknowledged.size(); run++) {
      check(acknowledged.get(run) <= applied[run], "of run " + run, "is acknowledged, and lost");
      List<CompletableFuture<Integer>> outcomes = runs.get(run).outcomes;
      for (int index = 0; index < outcomes.size(); index++) {
        CompletableFuture<Integer> outcome = outcomes.get(index);
        boolean isRejected =
            outcome.isCompletedExceptionally()
                && outcome.exceptionNow() instanceof RejectedException;
        check(!isRejected || index >= applied[run], run + " " + index, "is rejected, and applied");
      }
    }
    check(applied[runs.indexOf(last)] > calledBefore, "after the faults", "is never applied");
  }

  private void check(boolean holds, Object command, String otherwise) {
    if (!holds) {
      findings.add("I39: the command " + command + " " + otherwise);
    }
  }
}

package io.github.multipaxos.replica.simulation;

import io.github.multipaxos.MembershipEdit;
import io.github.multipaxos.NodeDetails;
import io.github.multipaxos.NodeWarning;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Versions;
import io.github.multipaxos.replica.simulation.shop.Release;
import io.github.multipaxos.replica.simulation.shop.Release.Mistake;
import io.github.multipaxos.replica.simulation.shop.Release.Stage;
import io.github.multipaxos.testkit.simulation.RandomSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The operator's procedures for releases, from docs/operate/upgrading.md, and invariant V2. */
final class Deployments {

  /** For so long the first upgraded member runs under the load before the next follows. */
  private static final int CANARY_SECONDS = 12;

  private final Cluster cluster;
  private final Hands hands;
  private final Mishaps mishaps;
  private final Customers customers;
  private final Callers callers;
  private final RandomSource random;

  /** Whether a member has been ready with the present mistake. */
  private boolean hasServed;

  Deployments(
      Cluster cluster,
      Hands hands,
      Mishaps mishaps,
      Customers customers,
      Callers callers,
      RandomSource random) {
    this.cluster = cluster;
    this.hands = hands;
    this.mishaps = mishaps;
    this.customers = customers;
    this.callers = callers;
    this.random = random;
    cluster.onStart(
        node -> {
          if (!node.release.isCorrect() && !node.isWitness) {
            var _ = node.process.node().whenReady().thenRun(() -> hasServed = true);
          }
        });
  }

  Release present() {
    return cluster.replicas().get(0).release;
  }

  /** Deploys the next release. Its first build often has a mistake. */
  void deployNext() {
    finish();
    Stage next = present().stage().next();
    if (next == Stage.CLEAN && cluster.plan.finalizesByHand()) { // The log began at version 1.
      hands.await("the snapshots", () -> onAll(it -> it.snapshotSlot() > 0));
    }
    if (random.chance(0.6)) {
      tryMistake(
          new Release(
              next, random.pick(Stream.of(Mistake.values()).filter(it -> it.fits(next)).toList())));
    }
    Release before = present();
    List<Node> order = leaderLast();
    if (next != Stage.CLEAN && random.chance(0.2)) {
      List<Node> upgraded = order.subList(0, 1 + random.below(order.size() - 1));
      deploy(upgraded, Release.of(next));
      cluster.story.tell("the operator rolls back", "to " + before);
      deploy(upgraded, before);
    }
    deploy(leaderLast(), Release.of(next));
    if (next == Stage.MIGRATING && random.chance(0.2)) {
      hands.pass(random.between(0, 15));
      tryMistake(new Release(next, Mistake.EARLY_CLEAN_UP));
    }
    hands.auditAll("V2");
  }

  /** Waits until the command version of the present release is active, and its migrations end. */
  void finish() {
    Stage stage = present().stage();
    int version = stage.has(Stage.MIGRATING) ? 3 : stage.has(Stage.FEES) ? 2 : 1;
    BooleanSupplier isActive =
        () ->
            onAll(
                it ->
                    it.members().versions().commands() == version
                        && it.members().versions().level() == Versions.NEWEST_LEVEL);
    if (cluster.plan.finalizesByHand() && !isActive.getAsBoolean()) {
      cluster.story.tell("the operator finalizes", "version " + version);
      hands.insist(
          "the upgrade", it -> it.process.node().changeMembers(MembershipEdit::upgrade), isActive);
    }
    hands.await("command version " + version, isActive);
    hands.await(
        "the end of the migrations, and their snapshots",
        () ->
            onAll(
                its ->
                    its.statistics().migrations().stream()
                        .allMatch(
                            it ->
                                it.finishedSlot() > 0
                                    && (it.rowsDone() == 0
                                        || it.finishedSlot() <= its.snapshotSlot()))));
  }

  private boolean onAll(Predicate<NodeDetails> condition) {
    return cluster.replicas().stream()
        .allMatch(it -> cluster.detailsOf(it).filter(condition).isPresent());
  }

  private List<Node> leaderLast() {
    Optional<NodeId> leader = cluster.leader().map(it -> it.identity().node());
    return cluster.replicas().stream()
        .sorted(Comparator.comparing(it -> leader.equals(Optional.of(it.nodeId()))))
        .toList();
  }

  private void deploy(List<Node> nodes, Release release) {
    for (Node node : nodes) {
      install(node, release);
      hands.await(node + " to be ready", () -> cluster.isReady(node));
      hands.pass(random.between(0, 6));
    }
  }

  private void install(Node node, Release release) {
    cluster.story.tell("the operator deploys " + release.stage(), release + " on " + node);
    hands.restart(node, () -> node.release = release);
  }

  /**
   * The members with a wrong release are the minority, so no other fault occurs. If a majority gets
   * the release, and one has served with it, the run ends, because the model no longer says what
   * later commands do.
   */
  private void tryMistake(Release wrong) {
    mishaps.hold(true);
    hands.awaitReady();
    hands.pass(5);
    Release before = present();
    long acknowledgedSlot = cluster.answers.acknowledgedSlot();
    var firstAnswers = cluster.answers.outcomesOf(customers.latestKeyed());
    // Only the check of a replay can notice a release that all get at once.
    boolean isAtOnce = random.chance(0.15);
    hands.pass(isAtOnce ? 4 : 0);
    List<List<Node>> waves =
        isAtOnce ? List.of(leaderLast()) : leaderLast().stream().map(List::of).toList();
    List<Node> upgraded = new ArrayList<>();
    hasServed = false;
    for (List<Node> wave : waves) {
      upgraded.addAll(wave);
      boolean isMajority = isMajority(upgraded);
      cluster.story.setJudged(!isMajority);
      if (isRefusedOn(wave, upgraded, wrong)) {
        cluster.story.tell("a mistake is refused", wrong);
        if (isMajority && !isStillRefused(upgraded)) {
          throw new Hands.End();
        }
        rollBack(upgraded, before);
        mishaps.hold(false);
        return;
      } else if (isMajority) {
        upgraded.forEach(it -> judge(wrong, it, acknowledgedSlot, firstAnswers));
        cluster.story.tell("a majority runs a mistake", wrong);
        throw new Hands.End();
      }
    }
  }

  private boolean isMajority(Collection<Node> nodes) {
    return nodes.size() > 1 && 2 * nodes.size() >= cluster.replicas().size();
  }

  /**
   * Returns whether so many of a majority have refused a release that it has never served. The
   * cluster is then down, and must have lost nothing.
   */
  private boolean isStillRefused(List<Node> upgraded) {
    hands.pass(5);
    if (hasServed || isMajority(upgraded.stream().filter(Node::isUp).toList())) {
      return false;
    }
    cluster.story.tell("a majority refuses a mistake", upgraded);
    cluster.story.judgeAfterAll();
    return true;
  }

  /** Deploys a release on further members, and returns whether the cluster objects to it soon. */
  private boolean isRefusedOn(List<Node> wave, List<Node> upgraded, Release wrong) {
    cluster.story.tell("the operator deploys " + wrong.mistake(), wrong + " on " + wave);
    if (random.chance(0.4)) { // After a snapshot in a quiet minute, the replay shows nothing.
      customers.stop();
      hands.pass(2);
      var snapshots =
          wave.stream().filter(Node::isUp).map(it -> it.process.node().snapshot()).toList();
      hands.waitFor(20, () -> snapshots.stream().allMatch(CompletableFuture::isDone));
    }
    hands.restartTogether(wave, it -> it.release = wrong);
    BooleanSupplier isRefused =
        () ->
            upgraded.stream().anyMatch(it -> it.failure != null)
                || cluster.shows(NodeWarning.STATE_DISPUTED);
    hands.waitFor(120, () -> isRefused.getAsBoolean() || wave.stream().allMatch(cluster::isReady));
    customers.resume();
    if (random.chance(0.4)) { // A member with a wrong state must deliver no rows as the leader.
      cluster.replicas().stream()
          .filter(it -> it.isUp() && it.process.driven().leaderToken() != 0)
          .forEach(
              it -> {
                var _ = it.process.node().transferLeadership(wave.get(0).nodeId());
              });
    }
    return hands.waitFor(CANARY_SECONDS, isRefused);
  }

  /** A release that a majority runs must have left alone what was acknowledged before it. */
  private void judge(
      Release wrong,
      Node node,
      long acknowledgedSlot,
      Map<Callers.KeyedOrder, Object> firstAnswers) {
    cluster.story.setJudged(false);
    Optional<String> row = hands.audit(node, acknowledgedSlot);
    Optional<String> changedKey = findChangedKey(node, firstAnswers);
    cluster.story.setJudged(true);
    String what = "a majority runs " + wrong + ", and ";
    if (row.isPresent()) {
      cluster.story.violate("V2", what + row.get());
    } else if (changedKey.isPresent()) {
      cluster.story.violate("V1", what + changedKey.get());
    }
  }

  private Optional<String> findChangedKey(Node node, Map<Callers.KeyedOrder, Object> firstAnswers) {
    for (var first : firstAnswers.entrySet()) {
      if (node.isUp() && cluster.isReady(node)) {
        var repeat = callers.call(node, first.getKey());
        hands.waitFor(10, repeat::isDone);
        Object now = repeat.exceptionally(any -> null).getNow(null);
        if (now != null && !now.equals(first.getValue())) {
          return Optional.of(first.getKey() + " got " + first.getValue() + ", and now gets " + now);
        }
      }
    }
    return Optional.empty();
  }

  /** Follows the messages: the previous release, and if that stops too, no snapshots. */
  private void rollBack(List<Node> nodes, Release before) {
    cluster.story.tell("the operator rolls back", "to " + before);
    for (Node node : nodes) {
      install(node, before);
    }
    for (Node node : nodes) {
      BooleanSupplier hasResult = () -> node.failure != null || cluster.isReady(node);
      if (!hands.waitFor(60, hasResult)) { // A long replay is no reason to delete anything.
        hands.await(
            node + " to end its replay",
            () -> hasResult.getAsBoolean() || cluster.shows(NodeWarning.STATE_DISPUTED));
      }
      if (hands.waitFor(CANARY_SECONDS, () -> node.failure != null) || !cluster.isReady(node)) {
        cluster.story.tell("the operator deletes snapshots", node);
        hands.restart(
            node, () -> node.disk.snapshots().list().forEach(node.disk.snapshots()::remove));
        hands.await(node + " to be ready", () -> cluster.isReady(node));
      }
      hands
          .audit(node, Long.MAX_VALUE)
          .ifPresent(
              it -> cluster.story.violate("V2", "after the rollback of " + node + ", " + it));
      node.isSuspect = false;
    }
    hands.awaitReady();
    hands.pass(2);
    hands.auditAll("V2");
  }
}

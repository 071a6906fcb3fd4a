package io.github.multipaxos.replica.simulation;

import io.github.multipaxos.Backup;
import io.github.multipaxos.NodeWarning;
import io.github.multipaxos.model.Members;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.replica.simulation.shop.Release;
import io.github.multipaxos.testkit.memory.MemoryDisk;
import io.github.multipaxos.testkit.simulation.RandomSource;
import io.github.multipaxos.testkit.simulation.engine.DrivenCluster;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

/** Founds the cluster, and then does a few of the manual's procedures, one after the other. */
final class Operator {

  /** No procedure begins later than this, because many short runs find more than few long ones. */
  private static final long LAST_BEGINNING = 100 * Cluster.SECOND;

  /** A backup, with the release that can read it. */
  @SuppressWarnings("ArrayRecordComponent") // backups are never compared
  private record Saved(byte[] bytes, long slot, Release release) {}

  private final Cluster cluster;
  private final RandomSource random;
  private final Mishaps mishaps;
  private final Hands hands;
  private final Callers callers;
  private final Customers customers;
  private final Erasures erasures;
  private final Deployments deployments;
  private Saved saved;
  private boolean hasRestored;

  Operator(Cluster cluster, RandomSource random) {
    this.cluster = cluster;
    this.random = random;
    mishaps = new Mishaps(cluster, random.fork());
    hands = new Hands(cluster, mishaps);
    callers = new Callers(cluster, random.fork());
    customers = new Customers(cluster, callers, random.fork());
    erasures = new Erasures(cluster, random.fork());
    deployments = new Deployments(cluster, hands, mishaps, customers, callers, random.fork());
  }

  void run() throws IOException {
    found();
    customers.start();
    new BackOffice(cluster, callers, customers, random.fork()).start();
    mishaps.start();
    erasures.start();
    new Remedies(cluster, callers, random.fork()).start();
    for (long left = random.between(1, 3); left > 0 && cluster.nanos() < LAST_BEGINNING; left--) {
      hands.pass(random.between(5, 30));
      switch (random.below(10)) {
        case 0, 1 -> replace();
        case 2 -> switchStore();
        case 3 -> restore();
        default -> deployments.deployNext();
      }
    }
    end();
  }

  private void found() {
    Plan plan = cluster.plan;
    Members founders = DrivenCluster.members(plan.size() - (plan.hasWitness() ? 1 : 0));
    for (NodeId id : founders.ids()) {
      Node node =
          new Node(
              id.value(),
              false,
              new MemoryDisk(id.value()),
              founders,
              Release.of(plan.firstStage()));
      node.hasTablesOnDisk = random.chance(0.1);
      cluster.add(node);
      cluster.start(node);
    }
    hands.awaitReady();
    if (plan.finalizesByHand()) {
      deployments.finish();
    }
    grow(Release.of(plan.firstStage()));
  }

  /** Adds the members that the plan lacks. */
  private void grow(Release release) {
    List<Node> added = new ArrayList<>();
    while (cluster.nodes().size() < cluster.plan.size()) {
      boolean isLast = cluster.nodes().size() == cluster.plan.size() - 1;
      added.add(hands.startNew(isLast && cluster.plan.hasWitness(), release));
    }
    hands.changeMembers(
        cluster.nodes(),
        to ->
            added.forEach(
                it -> {
                  if (it.isWitness) {
                    to.addWitness(it.id, "memory:" + it.id);
                  } else {
                    to.add(it.id, "memory:" + it.id);
                  }
                }));
  }

  private void replace() {
    Node old = random.pick(cluster.nodes());
    Release release = deployments.present();
    boolean isLost = random.chance(0.5) && cluster.nodes().stream().allMatch(cluster::isReady);
    cluster.story.tell(
        isLost ? "the operator replaces a lost member" : "the operator moves a member", old);
    if (isLost) {
      cluster.remove(old);
    }
    Node next = hands.startNew(old.isWitness, release);
    hands.changeMembers(
        cluster.nodes().stream().filter(it -> it.id != old.id).toList(),
        to -> to.replace(old.id, next.id, "memory:" + next.id));
  }

  private void switchStore() {
    Node node = random.pick(cluster.replicas());
    cluster.story.tell(
        "the operator switches a store",
        node + (node.hasTablesOnDisk ? " to the heap" : " to disk"));
    hands.restart(node, () -> node.hasTablesOnDisk = !node.hasTablesOnDisk);
    hands.await(node + " to be ready", () -> cluster.isReady(node));
  }

  private void backUp() {
    long acknowledgedSlot = cluster.answers.acknowledgedSlot();
    Release release = deployments.present();
    saved = null;
    hands.insist(
        "a backup",
        node ->
            node.process.node().backup().thenAcceptAsync(it -> save(it, release), cluster.driver),
        () -> saved != null);
    cluster.story.tell("the operator takes a backup", "through slot " + saved.slot);
    if (saved.slot < acknowledgedSlot) {
      cluster.story.violate("V1", "a backup lacks the acknowledged slot " + acknowledgedSlot);
    }
  }

  private void save(InputStream backup, Release release) {
    try (backup) {
      byte[] bytes = backup.readAllBytes();
      saved = new Saved(bytes, Backup.readHeader(new ByteArrayInputStream(bytes)).slot(), release);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Takes a backup, loses the cluster later, and restores it with other clocks, perhaps in a later
   * release.
   */
  private void restore() throws IOException {
    // No backup can tell of a wrong clock if its cluster has outlived it by more than its own age.
    hands.pass(hasRestored ? 45 : 0);
    backUp();
    hands.pass(random.between(1, 30));
    mishaps.hold(true);
    cluster.abandon();
    cluster.story.tell("the operator restores a backup", "as " + cluster.name());
    cluster.answers.rollBackTo(saved.slot);
    cluster.receiver.onRestore();
    hands.pass(5);
    Duration error = Duration.ofSeconds(random.between(-60, 30));
    if (Backups.accepts(
        saved.bytes, Instant.ofEpochMilli(cluster.driver.wallMillis()).plus(error))) {
      cluster.driver.shiftWallClocks(error); // Otherwise the operator corrects the clocks.
    }
    hasRestored = true;
    Instant now = Instant.ofEpochMilli(cluster.driver.wallMillis());
    Backups.Restored first = Backups.restore(saved.bytes, cluster.name(), now, random.fork());
    Members alone = Members.parse(first.id() + "=memory:" + first.id());
    Release.Stage next = saved.release.stage().next();
    Release release =
        next != Release.Stage.CLEAN && random.chance(0.3) ? Release.of(next) : saved.release;
    Node node = new Node(first.id(), false, first.disk(), alone, release);
    cluster.add(node);
    cluster.start(node);
    hands.awaitReady();
    customers.endAllReminders();
    mishaps.hold(false);
    grow(release);
    hands.auditAll("V2");
  }

  /** Invariant V6. */
  private void end() {
    hands.pass(random.between(0, 10));
    cluster.story.tell("the faults end", "");
    mishaps.hold(true);
    erasures.stop();
    hands.awaitReady();
    deployments.finish();
    customers.stop();
    hands.pass(6);
    customers.endAllReminders();
    hands.await("the end of the jobs", () -> !cluster.answers.model().hasJobs());
    hands.await("the rows of the outbox", () -> !cluster.receiver.awaitsRows());
    hands.await("the events of the watches", callers::haveWatchedAll);
    long nowMillis = cluster.driver.wallMillis();
    hands.await("the timers", () -> cluster.answers.model().firstDeadlineMillis() > nowMillis);
    hands.await(
        "the seats of ended sessions",
        () -> cluster.answers.model().seats() <= cluster.replicas().size());
    AtomicBoolean isErased = new AtomicBoolean();
    hands.insist(
        "a complete erasure",
        node -> erasures.erase(node).thenAccept(it -> isErased.set(it.isComplete())),
        isErased::get);
    hands.auditAll("V6");
    // The warning about a failed call lasts an hour.
    cluster.rates.excuse();
    cluster.driver.shiftWallClocks(Duration.ofHours(2));
    // Members whose releases have differed compare all again only after 64 further slots.
    customers.keepPinging();
    hands.await(
        "the end of the warnings",
        () -> cluster.warnings().allMatch(it -> it.code().equals(NodeWarning.OPTIONS)));
  }
}

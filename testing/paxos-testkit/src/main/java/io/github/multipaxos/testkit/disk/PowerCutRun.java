package io.github.multipaxos.testkit.disk;

import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.model.Bytes;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Versions;
import io.github.multipaxos.node.handle.NodeHandle;
import io.github.multipaxos.node.observe.Details;
import io.github.multipaxos.protocol.step.SafetyViolation;
import io.github.multipaxos.testkit.simulation.RandomSource;
import io.github.multipaxos.testkit.simulation.engine.DrivenCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.BooleanSupplier;

/**
 * Leads a cluster through every kind of power cut, in a seeded order. Nodes 1 and 2 never fail, and
 * node 1 is the reference.
 */
final class PowerCutRun<C, R> {

  private static final int MAX_TICKS = 2000;
  private static final int MAX_TRIES = 20;

  private final Subject<?, C, R> subject;
  private final Script<C> script;
  private final RandomSource random;
  private final Path root;
  private final SharedFiles shared;
  private final Reference reference;
  private final DrivenCluster<C, R> nodes;
  private final Victim<C, R> victim;
  private final List<WiredStore<C, R>> healthy = new ArrayList<>();
  private int batches;

  /** Brings about a power cut, and returns what is left of the store. */
  private interface Outage {
    Image cause() throws IOException;
  }

  private interface Action {
    void run() throws IOException;
  }

  PowerCutRun(
      Subject<?, C, R> subject,
      Script<C> script,
      RandomSource random,
      Path root,
      boolean comparesResults,
      List<String> events)
      throws IOException {
    this.subject = subject;
    this.script = script;
    this.random = random;
    this.root = root;
    this.shared = new SharedFiles(root.resolve("shared"));
    this.reference = new Reference(comparesResults);
    this.nodes = new DrivenCluster<>(3);
    this.victim = new Victim<>(subject, nodes, root.resolve("3"), shared, reference, events);
  }

  /** Runs the check. The nodes log nothing, because they would report each cut as an error. */
  void run() throws IOException {
    Optional<IOException> failure =
        AsyncLogger.diverted(
            line -> {},
            () -> {
              try (Subject.Instance<C, R> first = create(1);
                  Subject.Instance<C, R> second = create(2);
                  victim) {
                found(first, second);
                cutEverywhere();
                return Optional.empty();
              } catch (IOException e) {
                return Optional.of(e);
              }
            });
    if (failure.isPresent()) {
      throw failure.get();
    }
    shared.requireUnchanged();
  }

  private Subject.Instance<C, R> create(int id) throws IOException {
    return subject.create(Files.createDirectory(root.resolve(Integer.toString(id))));
  }

  private void found(Subject.Instance<C, R> first, Subject.Instance<C, R> second)
      throws IOException {
    healthy.add(new WiredStore<>(first, root.resolve("1"), shared, reference::add));
    healthy.add(new WiredStore<>(second, root.resolve("2"), shared, end -> {}));
    for (int id = 1; id <= 2; id++) {
      healthy.get(id - 1).start(nodes, id, subject.codec(), it -> it.config(SlowTicks.config(0)));
    }
    reference.add(new WiredStore.SlotEnd(0, Bytes.EMPTY, List.of(), first.digest()));
    victim.start(Image.EMPTY, List.of());
    await(
        "the founding of the cluster",
        () ->
            NodeHandle.of(nodes.node(1)).status().members().versions().level()
                    == Versions.NEWEST_LEVEL
                && NodeHandle.of(nodes.node(1)).status().leader().isPresent());
    catchUp();
    // If the victim led, the reference could be the last to learn of a slot.
    int leader = NodeHandle.of(nodes.node(1)).status().leader().orElseThrow().value();
    if (leader != 1) {
      await("the transfer of leadership", nodes.node(leader).transferLeadership(NodeId.of(1)));
    }
  }

  private void cutEverywhere() throws IOException {
    survive(() -> inSlot(CutPoint.BETWEEN_COMMANDS, true), false); // before any snapshot
    for (boolean isTwice : List.of(false, true)) {
      List<Outage> outages = outages(isTwice);
      while (!outages.isEmpty()) {
        survive(outages.remove(random.below(outages.size())), isTwice);
      }
    }
  }

  private List<Outage> outages(boolean flushes) {
    List<Outage> outages = new ArrayList<>();
    CutPoint.OF_SLOT.forEach(point -> outages.add(() -> inSlot(point, flushes)));
    // A slot in which the store also deletes files allows no verdict, so there are more of these.
    outages.addAll(Collections.nCopies(2, () -> inSlot(CutPoint.WITHIN_END_SLOT, flushes)));
    CutPoint.OF_LINK.forEach(point -> outages.add(() -> inSnapshot(point)));
    CutPoint.OF_RESTORE.forEach(point -> outages.add(() -> inStart(point)));
    CutPoint.OF_RESTORE.forEach(point -> outages.add(() -> inInstallation(point)));
    outages.add(this::afterSnapshot);
    outages.add(this::withLostWrites);
    outages.add(this::withLostLog);
    outages.add(this::withLostStore);
    return outages;
  }

  private void survive(Outage outage, boolean isTwice) throws IOException {
    commit(1 + random.below(2));
    Image left = outage.cause();
    if (isTwice) {
      victim.start(left, List.of(random.pick(CutPoint.OF_RESTORE), CutPoint.BETWEEN_COMMANDS));
      left = cutDuring(" during the recovery", () -> commit(1));
    }
    victim.start(left, List.of());
    commit(1);
  }

  private Image inSlot(CutPoint point, boolean flushes) throws IOException {
    victim.store().arm(List.of(point), flushes);
    return cutDuring("", () -> commit(1));
  }

  private Image inSnapshot(CutPoint point) throws IOException {
    victim.store().arm(List.of(point), false);
    return cutDuring("", () -> snapshot(Victim.ID));
  }

  private Image inStart(CutPoint point) throws IOException {
    snapshot(Victim.ID);
    commit(1);
    Image image = victim.image();
    victim.stop("between two slots, and the node cannot use the mark");
    victim.hideMark();
    victim.start(image, List.of(point));
    return victim.afterCut(" at a start", random);
  }

  private Image inInstallation(CutPoint point) throws IOException {
    if (point == CutPoint.AFTER_RESTORE) {
      // Only without a restart does the store's memory have to follow a restore.
      int restores = victim.store().restores();
      repeat(() -> victim.store().restores() > restores, this::fallBehind);
      commit(1);
    }
    victim.store().arm(List.of(point), false);
    return cutDuring(" of a peer's snapshot", this::fallBehind);
  }

  /** Lets the others delete the log that the victim needs. They keep it for two snapshots. */
  private void fallBehind() throws IOException {
    nodes.isolate(Victim.ID);
    for (int i = 0; i < SlowTicks.PIN_TICKS; i++) {
      tick();
    }
    for (int i = 0; i < 2; i++) {
      propose();
      propose();
      snapshot(1);
      snapshot(2);
    }
    nodes.network().healAll();
    catchUp();
  }

  private Image afterSnapshot() throws IOException {
    snapshot(Victim.ID);
    Image image = victim.image();
    victim.stop("after a snapshot");
    return image;
  }

  private Image withLostWrites() throws IOException {
    Image older = victim.image();
    commit(2);
    if (random.chance(0.5)) {
      snapshot(Victim.ID);
    }
    victim.stop("and the store loses its latest writes");
    return older;
  }

  private Image withLostLog() throws IOException {
    nodes.disk(Victim.ID).stallSyncs();
    propose();
    propose();
    tick();
    victim.store().instance().store().flush();
    Image image = victim.image();
    victim.stop("and the log loses its latest writes");
    return image;
  }

  private Image withLostStore() throws IOException {
    victim.stop("and the store loses all its files");
    return Image.EMPTY;
  }

  private Image cutDuring(String occasion, Action action) throws IOException {
    repeat(victim::isCut, action);
    return victim.afterCut(occasion, random);
  }

  private void repeat(BooleanSupplier isDone, Action action) throws IOException {
    for (int tries = 0; !isDone.getAsBoolean(); tries++) {
      if (tries == MAX_TRIES) {
        throw new IllegalStateException(
            "the check cannot reach a power cut; use commands of which five fit into 8 MiB");
      }
      action.run();
    }
  }

  private void commit(int slots) throws IOException {
    for (int i = 0; i < slots; i++) {
      propose();
    }
    catchUp();
  }

  /** Proposes a batch between two steps, so that it shares a slot. */
  private void propose() throws IOException {
    CompletableFuture<?>[] results =
        script.batch(batches++).stream()
            .map(command -> nodes.node(1).propose(command))
            .toArray(CompletableFuture<?>[]::new);
    await("a command", CompletableFuture.allOf(results));
  }

  private void catchUp() throws IOException {
    long slot = NodeHandle.of(nodes.node(1)).status().appliedSlot();
    await(
        "catching up",
        () ->
            victim.isCut() || NodeHandle.of(nodes.node(Victim.ID)).status().appliedSlot() >= slot);
  }

  private void snapshot(int id) throws IOException {
    CompletableFuture<Long> taken = nodes.node(id).snapshot();
    await("a snapshot", () -> taken.isDone() || victim.isCut());
    if (!victim.isCut()) {
      await("a snapshot", taken);
    }
  }

  private void await(String what, CompletableFuture<?> future) throws IOException {
    await(what, future::isDone);
    try {
      future.join();
    } catch (CompletionException e) {
      throw new Defect(what + " fails: " + e.getCause(), "see the cause of this exception", e);
    }
  }

  private void await(String what, BooleanSupplier isDone) throws IOException {
    for (int ticks = 0; !isDone.getAsBoolean(); ticks++) {
      if (ticks == MAX_TICKS) {
        throw new Defect(
            what + " does not end: " + Details.of(NodeHandle.of(nodes.node(1)).status()).health(),
            "an error in the library; please report it");
      }
      tick();
    }
  }

  private void tick() throws IOException {
    try {
      nodes.advance(SlowTicks.TICK);
    } catch (SafetyViolation e) {
      // The node has stopped, and the checks below know more about the cause.
    }
    for (int id = 1; id <= 2; id++) {
      Exception thrown = healthy.get(id - 1).thrown();
      Optional<String> failure = NodeHandle.of(nodes.node(id)).status().failure();
      if (thrown != null || failure.isPresent()) {
        shared.requireUnchanged();
        throw new Defect(
            "a node without faults fails: " + failure.orElse(String.valueOf(thrown)),
            "an error that needs no power cut",
            thrown);
      }
    }
    victim.verify();
  }
}

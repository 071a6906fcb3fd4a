package io.github.multipaxos.testkit.disk;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Consistency;
import io.github.multipaxos.Moment;
import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.StateMachine;
import io.github.multipaxos.model.Versions;
import io.github.multipaxos.testkit.simulation.RandomSource;
import io.github.multipaxos.testkit.simulation.engine.DrivenCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/**
 * Runs a cluster with stores on disk through seeded power cuts, partitions and snapshots. The last
 * member is a witness. All nodes must have the same state at the same slot.
 */
final class Storm<C, R> {

  /** Snapshots every few slots. A witness compacts its log only by this limit. */
  private static final PaxosConfig CONFIG = SlowTicks.config(/* snapshotBytes= */ 600);

  private final Subject<?, C, R> subject;
  private final BiConsumer<StateMachine<C, R>, PaxosNode.Builder<C, R>> setUp;
  private final int replicas;
  private final Path root;
  private final RandomSource random;
  private final SharedFiles shared;
  private final DrivenCluster<C, R> nodes;
  private final Map<Integer, WiredStore<C, R>> stores = new TreeMap<>();
  private final Map<Integer, Image> down = new TreeMap<>();
  private final Map<Integer, Image> older = new TreeMap<>();
  private final Map<Integer, Integer> restoresAtStart = new TreeMap<>();
  private final Map<Long, Optional<Object>> digests = new HashMap<>();
  private final List<String> differences = new ArrayList<>();
  private CompletableFuture<?> latest = new CompletableFuture<>();
  private int apart;
  private int roundsApart;
  private int kept;
  private int installed;

  Storm(
      Subject<?, C, R> subject,
      BiConsumer<StateMachine<C, R>, PaxosNode.Builder<C, R>> setUp,
      int replicas,
      Path root,
      long seed)
      throws IOException {
    this.subject = subject;
    this.setUp = setUp;
    this.replicas = replicas;
    this.root = root;
    this.random = new RandomSource(seed);
    this.shared = new SharedFiles(root.resolve("shared"));
    this.nodes = new DrivenCluster<>(replicas);
    for (int id = 1; id <= replicas; id++) {
      start(id, Image.EMPTY);
    }
    startWitness();
    await(() -> nodes.node(1).details().members().versions().level() == Versions.NEWEST_LEVEL);
    int witness = replicas + 1;
    await(nodes.node(1).changeMembers(to -> to.addWitness(witness, "memory:" + witness)));
  }

  private void startWitness() {
    nodes.start(replicas + 1, PaxosNode.<C, R>witness().config(CONFIG));
  }

  private Path directoryOf(int id) {
    return root.resolve(Integer.toString(id));
  }

  private void start(int id, Image image) throws IOException {
    image.writeTo(directoryOf(id));
    Subject.Instance<C, R> instance = subject.create(directoryOf(id));
    WiredStore<C, R> store =
        new WiredStore<>(instance, directoryOf(id), shared, end -> compare(id, end));
    store.start(
        nodes,
        id,
        subject.codec(),
        builder -> {
          setUp.accept(instance.machine(), builder);
          return builder.config(CONFIG);
        });
    stores.put(id, store);
    restoresAtStart.put(id, store.restores());
    kept += store.restores() == 0 ? 1 : 0;
  }

  private void compare(int id, WiredStore.SlotEnd end) {
    Optional<Object> digest = Optional.ofNullable(end.digest());
    Optional<Object> first = digests.computeIfAbsent(end.slot(), slot -> digest);
    if (!first.equals(digest)) {
      differences.add("slot %d: node %d has %s, not %s".formatted(end.slot(), id, digest, first));
    }
  }

  /** Proposes commands in one batch on any connected replica. */
  List<CompletableFuture<R>> propose(List<C> commands) throws IOException {
    if (down.size() + (apart == 0 ? 0 : 1) > replicas / 2) {
      restartAll();
    }
    List<Integer> connected = stores.keySet().stream().filter(id -> id != apart).toList();
    PaxosNode<C, R> node = nodes.node(random.pick(connected));
    List<CompletableFuture<R>> results = commands.stream().map(it -> node.propose(it)).toList();
    latest = results.get(0);
    return results;
  }

  /** Injects a fault or ends one, and lets time pass. */
  void disturb() throws IOException {
    if (--roundsApart == 0) {
      apart = 0;
      nodes.network().healAll();
    }
    int id = 1 + random.below(replicas);
    WiredStore<C, R> store = stores.get(id);
    if (roundsApart == 1 || roundsApart == 2) {
      compactLogs();
    } else if (store == null) {
      start(id, Objects.requireNonNull(down.remove(id)));
    } else {
      disturb(id, store);
    }
    tick();
    // Mostly wait for an election, or the cluster would hardly choose anything.
    for (int ticks = random.chance(0.8) ? 70 : 0; ticks > 0 && !latest.isDone(); ticks--) {
      tick();
    }
  }

  private void disturb(int id, WiredStore<C, R> store) throws IOException {
    switch (random.below(16)) {
      case 0, 1 -> store.arm(List.of(random.pick(List.of(CutPoint.values()))), false);
      case 2 -> stop(id, older.getOrDefault(id, Image.EMPTY));
      case 3 -> older.put(id, Image.of(directoryOf(id), shared));
      case 4 -> {
        nodes.disk(id).stallSyncs();
        tick();
        if (stores.containsKey(id)) {
          stop(id, Image.of(directoryOf(id), shared));
        }
      }
      case 5, 6 -> {
        if (roundsApart <= 0) {
          apart = 1 + random.below(replicas + 1);
          nodes.isolate(apart);
          roundsApart = 1 + random.below(15);
        }
      }
      case 7 -> {
        nodes.cutPower(replicas + 1);
        startWitness();
      }
      case 8 -> requestSnapshots();
      default -> restartAll();
    }
  }

  /** Two of these in a row leave an isolated member no way back but a snapshot. */
  private void compactLogs() throws IOException {
    for (int ticks = 0; ticks < SlowTicks.PIN_TICKS; ticks++) {
      tick();
    }
    requestSnapshots();
  }

  private void requestSnapshots() {
    for (int running : stores.keySet()) {
      var _ = nodes.node(running).snapshot();
    }
  }

  private void stop(int id, Image left) {
    WiredStore<C, R> store = Objects.requireNonNull(stores.remove(id));
    installed += store.restores() - restoresAtStart.getOrDefault(id, 0);
    nodes.cutPower(id);
    down.put(id, left);
  }

  private void restartAll() throws IOException {
    for (Map.Entry<Integer, Image> stopped : down.entrySet()) {
      start(stopped.getKey(), stopped.getValue());
    }
    down.clear();
  }

  private void tick() throws IOException {
    nodes.advance(SlowTicks.TICK);
    assertThat(differences).isEmpty();
    assertThat(nodes.node(replicas + 1).details().failure()).isEmpty();
    for (Map.Entry<Integer, WiredStore<C, R>> running : new TreeMap<>(stores).entrySet()) {
      WiredStore.Cut cut = running.getValue().cut();
      assertThat(running.getValue().thrown()).isNull();
      if (cut == null) {
        assertThat(nodes.node(running.getKey()).details().failure()).isEmpty();
      } else {
        stop(running.getKey(), random.chance(0.5) ? cut.before() : cut.after());
      }
    }
  }

  <T> T await(CompletableFuture<T> future) throws IOException {
    await(future::isDone);
    return future.join();
  }

  private void await(BooleanSupplier isDone) throws IOException {
    for (int ticks = 0; !isDone.getAsBoolean(); ticks++) {
      assertThat(ticks).as("ticks of waiting").isLessThan(1000);
      tick();
    }
  }

  /** Restarts every replica, ends all faults, and returns the digests once all is quiet. */
  List<Object> calmDown() throws IOException {
    for (int id : List.copyOf(stores.keySet())) {
      stop(id, Image.of(directoryOf(id), shared));
    }
    restartAll();
    nodes.network().healAll();
    await(nodes.node(1).read(Consistency.LINEARIZABLE, Moment::slot));
    for (int ticks = 0; ticks < 30; ticks++) {
      tick();
    }
    List<Object> found = new ArrayList<>();
    for (Map.Entry<Integer, WiredStore<C, R>> running : stores.entrySet()) {
      Function<Moment, Object> query =
          at -> Objects.requireNonNull(running.getValue().instance().digest());
      PaxosNode<C, R> node = nodes.node(running.getKey());
      found.add(await(node.read(Consistency.LINEARIZABLE, query)));
    }
    shared.requireUnchanged();
    return found;
  }

  /** Returns how many starts have kept a store. */
  int kept() {
    return kept;
  }

  /** Returns how many snapshots of peers were installed. */
  int installed() {
    return installed;
  }
}

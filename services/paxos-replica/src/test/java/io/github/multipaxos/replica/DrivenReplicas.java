package io.github.multipaxos.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.NodeWarning;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.model.Versions;
import io.github.multipaxos.node.base.Levels;
import io.github.multipaxos.protocol.step.SafetyViolation;
import io.github.multipaxos.replica.member.ReplicaHandle;
import io.github.multipaxos.replica.run.ServedMachine;
import io.github.multipaxos.replica.transaction.Transactions;
import io.github.multipaxos.replica.types.MachineTypes;
import io.github.multipaxos.session.SessionLimits;
import io.github.multipaxos.table.store.Stores;
import io.github.multipaxos.testkit.memory.MemoryDisk;
import io.github.multipaxos.testkit.memory.MemoryLog;
import io.github.multipaxos.testkit.simulation.engine.DrivenCluster;
import io.github.multipaxos.testkit.simulation.engine.DrivenNode;
import io.github.multipaxos.testkit.simulation.engine.Driver;
import io.github.multipaxos.text.Settings;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Replicas in virtual time, each of which may get another release at each start. */
final class DrivenReplicas implements AutoCloseable {

  final Driver driver = new Driver();

  /** How long each task on the snapshots takes, for the members that start from now on. */
  Duration snapshotTime = Duration.ZERO;

  private final int size;
  private final Map<String, String> settings;
  private final Map<Integer, MemoryDisk> disks = new HashMap<>();
  private final Map<Integer, MemoryLog> logs = new HashMap<>();
  private final Map<Integer, DrivenNode> processes = new HashMap<>();
  private final Map<Integer, Replica<?, ?, ?>> replicas = new TreeMap<>();
  private final Map<Integer, ServedMachine<?, ?, ?>> machines = new HashMap<>();
  private final Map<Integer, String> failedStarts = new TreeMap<>();

  DrivenReplicas(int size, Supplier<ReplicaMachine<?, ?, ?>> release) {
    this(size, release, Map.of());
  }

  DrivenReplicas(
      int size, Supplier<ReplicaMachine<?, ?, ?>> release, Map<String, String> settings) {
    this(size, release, settings, Versions.NEWEST_LEVEL);
  }

  /** Returns replicas that support only the features up to a level. */
  static DrivenReplicas atLevel(int level, int size, Supplier<ReplicaMachine<?, ?, ?>> release) {
    return new DrivenReplicas(size, release, Map.of(), level);
  }

  private DrivenReplicas(
      int size,
      Supplier<ReplicaMachine<?, ?, ?>> release,
      Map<String, String> settings,
      int level) {
    driver.serveAt(Levels.upTo(level));
    this.size = size;
    this.settings = settings;
    for (int id = 1; id <= size; id++) {
      start(id, release);
    }
    driver.elect(1);
    replica(1).whenReady().join();
  }

  /** Starts a member, after killing it if it runs. Member 2 has its tables in the heap. */
  void start(int id, Supplier<ReplicaMachine<?, ?, ?>> release) {
    start(id, release, Map.of());
  }

  /** Starts a member with further settings. Only the test proposes the steps of migrations. */
  void start(int id, Supplier<ReplicaMachine<?, ?, ?>> release, Map<String, String> further) {
    Map<String, String> all = new HashMap<>(settings);
    all.putAll(further);
    kill(id);
    ReplicaMachine<?, ?, ?> machine = release.get();
    if (machine instanceof TableMachine<?, ?, ?> tables && id != 2) {
      Stores.place(Transactions.of(tables).store());
    }
    Consumer<PaxosNode.Builder<?, ?>> place =
        node -> {
          place(id, node.settings(Settings.of(all)));
          if (!snapshotTime.isZero()) {
            process(id).snapshotsCost(snapshotTime::toNanos);
          }
        };
    try {
      ServedMachine<?, ?, ?> served = served(machine);
      replicas.put(id, ReplicaHandle.startInTest(served, SessionLimits.defaults(), place));
      machines.put(id, served);
    } catch (IOException e) {
      kill(id);
      failedStarts.put(id, e.getMessage());
    }
  }

  /** Starts a witness that joins, after killing it if it runs. */
  PaxosNode<?, ?> startWitness(int id) throws IOException {
    kill(id);
    var witness = PaxosNode.witness().cluster(node(1).details().identity().cluster().name());
    place(id, witness);
    return witness.start();
  }

  /** A member whose id is above the size of the cluster joins. */
  private void place(int id, PaxosNode.Builder<?, ?> node) {
    node.self(id).members(DrivenCluster.members(Math.max(id, size)));
    logs.put(id, driver.newLog(id, disk(id)));
    node.log(logs.get(id)).transport(driver.newTransport());
    processes.put(id, driver.place(id > size ? node.joins() : node));
    processes.get(id).stopOn(SafetyViolation.class);
  }

  MemoryDisk disk(int id) {
    return disks.computeIfAbsent(id, any -> new MemoryDisk(id));
  }

  /** Makes a local fact of a running member unreadable. */
  void voidFact(int id, String name) {
    logs.get(id).facts().orElseThrow().put(name, new byte[0]);
  }

  DrivenNode process(int id) {
    return processes.get(id);
  }

  private static <S, C, R> ServedMachine<S, C, R> served(ReplicaMachine<S, C, R> machine) {
    return new ServedMachine<>(machine, MachineTypes.of(machine));
  }

  /** Stops a member in good order. */
  void stop(int id) {
    replica(id).close();
    kill(id);
  }

  void kill(int id) {
    DrivenNode process = processes.remove(id);
    if (process != null) {
      process.kill();
      disk(id).kill();
    }
    // The end of a real process would close the files of its tables on disk.
    Optional.ofNullable(machines.remove(id)).ifPresent(ServedMachine::closeFiles);
    replicas.remove(id);
    failedStarts.remove(id);
  }

  @SuppressWarnings("unchecked") // each test knows the types of its release
  <S> Replica<S, Object, Object> replica(int id) {
    return (Replica<S, Object, Object>) replicas.get(id);
  }

  PaxosNode<?, ?> node(int id) {
    return replica(id).node();
  }

  Object propose(int id, Object command) {
    return replica(id).propose(command).join();
  }

  /** Lets so much time pass that a leader is elected, and the replicas compare their states. */
  void rest() {
    driver.advance(Duration.ofSeconds(8));
  }

  /** Lets time pass without a warning, and asks for it each second as a node on threads does. */
  void assertQuietFor(int seconds, Supplier<String> warning) {
    for (int second = 0; second < seconds; second++) {
      assertThat(warning.get()).as("the warning at second %d", second).isEmpty();
      driver.advance(Duration.ofSeconds(1));
    }
  }

  /** Returns why a member has not started, or has stopped by itself. */
  Optional<String> failure(int id) {
    return replicas.containsKey(id)
        ? node(id).details().failure()
        : Optional.ofNullable(failedStarts.get(id));
  }

  /** Returns the members that have failed. */
  List<Integer> failed() {
    return disks.keySet().stream().sorted().filter(id -> failure(id).isPresent()).toList();
  }

  /** Returns the messages of a member's warnings with a code. */
  List<String> warnings(int id, String code) {
    return node(id).details().warnings().stream()
        .filter(it -> it.code().equals(code))
        .map(NodeWarning::message)
        .toList();
  }

  @Override
  public void close() {
    List.copyOf(processes.keySet()).forEach(this::kill);
  }
}

package io.github.multipaxos.testkit.erase;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Consistency;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.log.Durability;
import io.github.multipaxos.log.FileLogOptions;
import io.github.multipaxos.log.memory.SimulatedDirectory;
import io.github.multipaxos.log.memory.SimulatedLog;
import io.github.multipaxos.testkit.simulation.RandomSource;
import io.github.multipaxos.testkit.simulation.engine.DrivenCluster;
import io.github.multipaxos.testkit.simulation.engine.Driver;
import io.github.multipaxos.testkit.simulation.engine.TimelineThreads;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.IntFunction;

/** Replicas of {@link Notes} in virtual time, with the real log on simulated disks. */
final class NotesCluster {

  /** Shows a whole command, so that an erasure has a text to drop. */
  private static final Codec<String> QUOTING =
      new Codec<>() {
        @Override
        public byte[] encode(String command) {
          return Codec.strings().encode(command);
        }

        @Override
        public String decode(ByteBuffer bytes) {
          return Codec.strings().decode(bytes);
        }

        @Override
        public String describe(String command) {
          return command;
        }
      };

  static final String SECRET = "secret-of-ann";

  private static final FileLogOptions LOG =
      new FileLogOptions(8 << 10, 512, Durability.FSYNC, 1L << 30);

  final DrivenCluster<String, Integer> nodes;
  final Driver driver;

  /** Creates the state machine of a node; null for a witness. */
  IntFunction<Notes> machines = id -> new Notes();

  Consumer<PaxosNode.Builder<String, Integer>> settings = builder -> {};

  private final int size;
  private final RandomSource random;
  private final Map<Integer, SimulatedDirectory> disks = new TreeMap<>();
  private final Map<Integer, TimelineThreads> threads = new TreeMap<>();
  private final Map<Integer, Notes> running = new TreeMap<>();

  NotesCluster(int size, long seed) {
    this.size = size;
    this.random = new RandomSource(seed);
    this.nodes = new DrivenCluster<>(size, this::builder);
    this.driver = nodes.driver();
  }

  private PaxosNode.Builder<String, Integer> builder(int id) {
    Notes machine = machines.apply(id);
    running.put(id, machine);
    return machine == null ? PaxosNode.witness() : PaxosNode.builder(machine, QUOTING);
  }

  NotesCluster found() {
    for (int id = 1; id <= size; id++) {
      start(id);
    }
    for (int id = 1; id <= size; id++) {
      node(id).whenReady().join();
    }
    return this;
  }

  void start(int id) {
    var writer = new TimelineThreads(driver.timeline(), () -> random.between(50_000, 3_000_000));
    threads.put(id, writer);
    nodes.start(
        id,
        builder ->
            settings.accept(builder.log(SimulatedLog.in(disk(id), LOG, writer, random::nextLong))));
    nodes.process(id).stopOnErrors();
  }

  void crash(int id, boolean isPowerLost) {
    nodes.kill(id);
    threads.remove(id).stop();
    disk(id).disableFaults();
    if (isPowerLost) {
      disk(id).restartMachine();
    } else {
      disk(id).killProcess();
    }
  }

  boolean isUp(int id) {
    return threads.containsKey(id);
  }

  PaxosNode<String, Integer> node(int id) {
    return nodes.node(id);
  }

  SimulatedDirectory disk(int id) {
    return disks.computeIfAbsent(
        id, it -> new SimulatedDirectory("/data-" + id, random.fork()::nextLong));
  }

  void write(String key, String text) {
    node(1).propose(key + "=" + text).join();
  }

  /** Leaves the secret in snapshots, in the log and in recycled segments, but not in the state. */
  NotesCluster writeAndForget() {
    for (int round = 0; round < 3; round++) {
      for (int i = 0; i < 12; i++) {
        write("ann", SECRET.repeat(3) + i); // the stamp of a sector may cut one
      }
      threads.keySet().stream()
          .filter(id -> running.get(id) != null)
          .forEach(id -> node(id).snapshot().join());
    }
    write("ann", SECRET.repeat(3));
    write("bob", "stays");
    write("ann", "");
    return this;
  }

  Map<String, String> textsOf(int id) {
    Notes machine = running.get(id);
    return node(id).read(Consistency.LINEARIZABLE, () -> Map.copyOf(machine.texts)).join();
  }

  /** Returns the files that have a text now, or would have it after a power cut. */
  List<String> filesWith(String text, int id) {
    return List.of(disk(id), disk(id).afterCrash(SimulatedDirectory.NOTHING)).stream()
        .flatMap(
            disk ->
                disk.names().stream()
                    .filter(name -> new String(disk.bytes(name), ISO_8859_1).contains(text)))
        .distinct()
        .toList();
  }

  List<String> snapshotsOf(int id) {
    return disk(id).names().stream().filter(it -> it.startsWith("snapshot-")).toList();
  }

  void pass(long seconds) {
    driver.advance(Duration.ofSeconds(seconds));
  }
}

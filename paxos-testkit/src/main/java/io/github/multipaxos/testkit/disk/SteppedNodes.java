package io.github.multipaxos.testkit.disk;

import io.github.multipaxos.Codec;
import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.StateMachine;
import io.github.multipaxos.model.ClusterId;
import io.github.multipaxos.model.Members;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Versions;
import io.github.multipaxos.node.base.Attachments;
import io.github.multipaxos.node.base.NodeSettings;
import io.github.multipaxos.node.base.TimeSource;
import io.github.multipaxos.node.host.SteppedNode;
import io.github.multipaxos.spi.Transport;
import io.github.multipaxos.testkit.memory.MemoryDisk;
import io.github.multipaxos.testkit.memory.MemoryLog;
import io.github.multipaxos.testkit.memory.MemoryNetwork;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Real nodes in one thread and in virtual time, with logs and a network in memory. */
final class SteppedNodes<C, R> {

  static final long FIRST_MILLIS = 1_700_000_000_000L;
  static final Duration TIMEOUT = Duration.ofHours(1);

  /** Longer than a node keeps an old snapshot, and the log after it, for a peer. */
  static final int PIN_TICKS = 12;

  private static final Duration TICK = Duration.ofSeconds(1);

  private final PaxosConfig config;
  private final int founders;
  private final Codec<C> codec;
  private final MemoryNetwork network = MemoryNetwork.stepped();
  private final Map<Integer, MemoryDisk> disks = new TreeMap<>();
  private final Map<Integer, Running<C, R>> running = new TreeMap<>();
  private final Set<Integer> unsynced = new HashSet<>();
  private final Time time = new Time();

  private record Running<C, R>(
      SteppedNode<C, R> node, MemoryLog log, Transport transport, BooleanSupplier hasPower) {

    boolean isAlive() {
      return hasPower.getAsBoolean() && node.failure().isEmpty();
    }
  }

  private static final class Time implements TimeSource {
    private long millis;

    @Override
    public long nanos() {
      return millis * 1_000_000;
    }

    @Override
    public long wallMillis() {
      return FIRST_MILLIS + millis;
    }
  }

  /** Prepares a cluster whose first members are 1 to {@code founders}. Higher ids join. */
  SteppedNodes(int founders, Codec<C> codec, long snapshotBytes) {
    this.config =
        PaxosConfig.builder()
            .tick(TICK)
            .heartbeat(TICK)
            .retransmit(TICK.multipliedBy(2))
            .electionTimeout(TICK.multipliedBy(30))
            .operationTimeout(TIMEOUT)
            .batchBytes(PaxosConfig.COMMAND_BYTES_LIMIT)
            .maxCommandBytes(PaxosConfig.COMMAND_BYTES_LIMIT)
            .snapshotBytes(snapshotBytes)
            .build();
    this.founders = founders;
    this.codec = codec;
  }

  /** Starts a node, which takes no further step once {@code hasPower} is false. */
  void start(int id, StateMachine<C, R> machine, Attachments<C> parts, BooleanSupplier hasPower)
      throws IOException {
    Members members =
        Members.parse(
            IntStream.rangeClosed(1, Math.max(id, founders))
                .mapToObj(it -> it + "=memory:" + it)
                .collect(Collectors.joining(",")));
    MemoryLog log =
        MemoryLog.stepped(disks.computeIfAbsent(id, incarnation -> new MemoryDisk(incarnation)));
    Transport transport = network.newTransport();
    NodeSettings<C, R> settings =
        new NodeSettings<>(
            new ClusterId("disk-check"),
            NodeId.of(id),
            members,
            id > founders,
            machine,
            codec,
            log,
            transport,
            config,
            event -> {},
            time,
            Versions.NEWEST_LEVEL,
            false,
            parts);
    SteppedNode<C, R> node =
        SteppedNode.start(settings, Runnable::run, (core, inputs, effects) -> {}, () -> false);
    running.put(id, new Running<>(node, log, transport, hasPower));
  }

  SteppedNode<C, R> node(int id) {
    return Objects.requireNonNull(running.get(id), "the node is down").node;
  }

  /** Ends a node, if it runs. Its log loses what it has not synced. */
  void cutPower(int id) {
    Running<C, R> ended = running.remove(id);
    unsynced.remove(id);
    if (ended != null) {
      Objects.requireNonNull(disks.get(id)).cutPower();
      ended.node.crash("the power is cut");
      ended.transport.close();
    }
  }

  /** Syncs nothing more in the log of a node until its power is cut. */
  void stopSyncing(int id) {
    unsynced.add(id);
  }

  void resumeSyncing(int id) {
    unsynced.remove(id);
  }

  void isolate(int id) {
    network.isolate(NodeId.of(id), disks.keySet().stream().map(NodeId::of).toList());
  }

  void heal() {
    network.healAll();
  }

  /** Advances the time by a second, and does all the work that follows. */
  void tick() {
    time.millis += TICK.toMillis();
    running.values().stream().filter(Running::isAlive).forEach(it -> it.node.runOnce());
    boolean isBusy = true;
    while (isBusy) {
      running.forEach(
          (id, it) -> {
            if (it.isAlive() && !unsynced.contains(id)) {
              it.log.sync();
            }
          });
      isBusy = network.deliverAll() > 0;
      for (Running<C, R> it : running.values()) {
        isBusy |= work(it);
      }
    }
  }

  private boolean work(Running<C, R> it) {
    boolean hasWorked = it.isAlive() && it.node.hasEvents();
    if (hasWorked) {
      it.node.runOnce();
    }
    while (it.isAlive() && it.node.apply()) {
      hasWorked = true;
    }
    return hasWorked;
  }
}

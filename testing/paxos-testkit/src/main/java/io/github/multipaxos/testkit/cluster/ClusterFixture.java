package io.github.multipaxos.testkit.cluster;

import io.github.multipaxos.Consistency;
import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.log.FileLog;
import io.github.multipaxos.log.tool.SimulatedCommands;
import io.github.multipaxos.model.ClusterId;
import io.github.multipaxos.model.Member;
import io.github.multipaxos.model.Members;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Role;
import io.github.multipaxos.node.handle.NodeHandle;
import io.github.multipaxos.node.observe.Details;
import io.github.multipaxos.testkit.memory.MemoryDisk;
import io.github.multipaxos.testkit.memory.MemoryLog;
import io.github.multipaxos.testkit.memory.MemoryNetwork;
import io.github.multipaxos.testkit.simulation.engine.HeldClock;
import io.github.multipaxos.transport.netty.Loopback;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Runs members in the process of a test, on threads, with disks and a network in memory. A subclass
 * says what a member is, and adds its servers and clients.
 *
 * <p>The nodes run on a {@link HeldClock}, so the leader changes only after a fault that the test
 * causes, however slow the machine is. Wall clocks and clients stay on real time.
 *
 * <p>One thread at a time changes the cluster; any may look at it. A wait ends only with its
 * condition, or with the interrupt by which JUnit stops a test.
 *
 * @param <T> what a member is: a node, or something that owns one
 */
public abstract class ClusterFixture<T extends AutoCloseable> implements AutoCloseable {

  /** The settings of the nodes, which replace a failed leader within about half a second. */
  public static final PaxosConfig CONFIG =
      PaxosConfig.builder()
          .heartbeat(Duration.ofMillis(50))
          .electionTimeout(Duration.ofMillis(300))
          .retransmit(Duration.ofMillis(100))
          .operationTimeout(Duration.ofSeconds(30))
          .closeTimeout(Duration.ZERO)
          .build();

  /** Servers announce it to their clients, so it must need no name service. */
  private static final String LOOPBACK = "127.0.0.1";

  private static final int MAX_ANNOUNCED_ID = 6;

  private final String host;
  private final @Nullable HeldClock clock;
  private final MemoryNetwork network = MemoryNetwork.threaded();
  private final Map<Integer, MemoryDisk> disks = new ConcurrentSkipListMap<>();
  private final Map<Integer, T> running = new ConcurrentSkipListMap<>();
  private final Map<Integer, AutoCloseable> servers = new ConcurrentHashMap<>();
  private final Map<Integer, Integer> ports = new ConcurrentHashMap<>();
  private final Deque<AutoCloseable> owned = new ArrayDeque<>();
  private @Nullable Members founders;
  private volatile Duration ahead = Duration.ZERO;

  /** Starts a member, given what sets the id, members, settings, log and transport of its node. */
  public interface Launcher<M> {
    M launch(int id, Consumer<PaxosNode.Builder<?, ?>> place) throws IOException;
  }

  protected ClusterFixture() {
    this(LOOPBACK, new HeldClock());
  }

  /**
   * Creates a cluster whose members have addresses on a host, which no socket uses.
   *
   * @param clock null for real time
   */
  protected ClusterFixture(String host, @Nullable HeldClock clock) {
    this.host = host;
    this.clock = clock;
  }

  /** Starts a member in the usual way; see {@link Launcher}. */
  protected abstract T launch(int id, Consumer<PaxosNode.Builder<?, ?>> place) throws IOException;

  protected abstract PaxosNode<?, ?> nodeOf(T member);

  /** Makes a node the only member of a cluster in memory. No timeout ends its term. */
  public static <C, R> PaxosNode.Builder<C, R> alone(PaxosNode.Builder<C, R> node) {
    return node.self(1)
        .members("1=" + LOOPBACK + ":1")
        .log(MemoryLog.threaded(new MemoryDisk()))
        .transport(MemoryNetwork.threaded().newTransport());
  }

  /** Starts the members 1 to {@code size}, and waits until each is ready or has stopped. */
  public final void found(int size) {
    if (founders != null) {
      throw new IllegalStateException("the cluster has been founded");
    }
    founders = Members.of(IntStream.rangeClosed(1, size).mapToObj(this::memberOf).toList());
    IntStream.rangeClosed(1, size).forEach(this::start);
    for (int id : running.keySet()) {
      await(
          () ->
              Details.of(NodeHandle.of(node(id)).status()).health().isReady()
                  || NodeHandle.of(node(id)).status().role() == Role.STOPPED);
    }
    if (clock != null) { // a leader transfers only to a member whose progress it knows
      clock.advance(CONFIG.heartbeat().multipliedBy(2));
    }
  }

  /** Starts the members 1, 2 and so on as {@link #found(int)} does, on disks that have data. */
  public final void foundOn(List<MemoryDisk> prepared) {
    IntStream.range(0, prepared.size()).forEach(it -> disks.put(it + 1, prepared.get(it)));
    found(prepared.size());
  }

  /** Starts a member, or starts it again. One that is no founder waits to be added. */
  public final T start(int id) {
    try {
      return start(id, this::launch);
    } catch (IOException e) {
      throw new IllegalStateException("node " + id + " cannot be started: " + e.getMessage(), e);
    }
  }

  /** Starts a member in another way than usual, for instance with another release. */
  public final <M extends T> M start(int id, Launcher<M> launcher) throws IOException {
    if (running.containsKey(id)) {
      throw new IllegalStateException(
          "node " + id + " is already running; the nodes are " + disks.keySet());
    }
    Members first = Objects.requireNonNull(founders, "found the cluster first");
    MemoryDisk disk = disks.computeIfAbsent(id, any -> new MemoryDisk());
    M member =
        launcher.launch(
            id,
            node -> {
              place(node, id).log(MemoryLog.threaded(disk));
              if (first.get(NodeId.of(id)).isPresent()) {
                node.members(first);
              } else {
                node.members(first.with(memberOf(id))).joins();
              }
            });
    running.put(id, member);
    return member;
  }

  private PaxosNode.Builder<?, ?> place(PaxosNode.Builder<?, ?> node, int id) {
    if (clock != null) {
      clock.attach(node);
    }
    return node.self(id)
        .config(CONFIG)
        .transport(network.newTransport())
        .wallClock(() -> now().plus(ahead));
  }

  /** Returns the time of the wall clocks, without their {@linkplain #stepClocks steps}. */
  protected Instant now() {
    return Instant.now();
  }

  /**
   * Replaces three founders by member 4 of the cluster "again", restored from a backup. It takes
   * over the {@link #port} of member 1, where clients look for it.
   */
  public final void restore(Path backup, Path data) throws IOException {
    running.keySet().forEach(this::kill);
    SimulatedCommands.restoreInRealTime(backup, new ClusterId("again"), data);
    ports.put(4, port(1));
    running.put(4, launch(4, restoredMember(data)));
  }

  /** Returns what sets the place of the member that {@link #restore} has created. */
  public final Consumer<PaxosNode.Builder<?, ?>> restoredMember(Path data) {
    String members = "4=" + addressOf(4);
    return it -> place(it, 4).cluster("again").members(members).log(FileLog.in(data)).existing();
  }

  /** Cuts the power of a member. Records that its log has not synced are lost. */
  public final void kill(int id) {
    T member = member(id);
    close(servers.remove(id));
    disk(id).cutPower();
    close(member);
    running.remove(id);
  }

  /** Closes a member and its server in an orderly way. */
  public final void stop(int id) {
    close(servers.remove(id));
    close(member(id));
    running.remove(id);
  }

  /** Returns a running member. */
  public final T member(int id) {
    T member = running.get(id);
    if (member == null) {
      throw new IllegalStateException(
          "node " + id + " is not running; the running nodes are " + running.keySet());
    }
    return member;
  }

  public PaxosNode<?, ?> node(int id) {
    return nodeOf(member(id));
  }

  /** Returns a member's node when it has applied all that was answered before. */
  public final PaxosNode<?, ?> caughtUp(int id) {
    node(id).read(Consistency.LINEARIZABLE, at -> true).join();
    return node(id);
  }

  /** Returns the ids of all members that have been started, in ascending order. */
  public final Set<Integer> ids() {
    return disks.keySet();
  }

  /** Returns the ids of the running members, in ascending order. */
  public final Set<Integer> runningIds() {
    return running.keySet();
  }

  /** Waits until exactly one member leads, and returns it. */
  public final int leader() {
    int[] found = new int[1];
    await(
        () -> {
          List<Integer> leaders = running.keySet().stream().filter(this::leads).toList();
          found[0] = leaders.size() == 1 ? leaders.get(0) : 0;
          return found[0] != 0;
        });
    return found[0];
  }

  /** Returns when a member leads, whichever led before. */
  public final void elect(int target) {
    await(
        () -> {
          for (int id : running.keySet()) {
            // Not awaited: on a leader that is cut off, the request lasts until its timeout.
            var _ = node(id).transferLeadership(NodeId.of(target));
          }
          return leads(target);
        });
  }

  private boolean leads(int id) {
    return NodeHandle.of(node(id)).status().role() == Role.LEADER;
  }

  private void await(BooleanSupplier condition) {
    while (!Thread.currentThread().isInterrupted() && !condition.getAsBoolean()) {
      if (clock == null) {
        LockSupport.parkNanos(1_000_000);
      } else {
        clock.advance(CONFIG.tick());
      }
    }
  }

  public final MemoryDisk disk(int id) {
    return Objects.requireNonNull(disks.get(id), "no such member");
  }

  public final MemoryNetwork network() {
    return network;
  }

  /** Cuts all links of a member, which keeps running. */
  public final void isolate(int id) {
    network.isolate(NodeId.of(id), disks.keySet().stream().map(NodeId::of).toList());
  }

  /** Restores all links. */
  public void heal() {
    network.healAll();
  }

  /** Sets the wall clocks of all members forward. */
  public final void stepClocks(Duration step) {
    ahead = ahead.plus(step);
  }

  /** Returns the address of a member on the network in memory. */
  public final String addressOf(int id) {
    return memberOf(id).address();
  }

  private Member memberOf(int id) {
    return new Member(NodeId.of(id), host, id);
  }

  /** Returns the loopback port for the clients of a member, which a restart keeps. */
  protected final int port(int id) {
    return ports.computeIfAbsent(id, any -> Loopback.freePort());
  }

  /** Returns the addresses that a server announces; nothing listens at those that it hides. */
  protected final String clientAddresses(IntPredicate isHidden) {
    return IntStream.rangeClosed(1, MAX_ANNOUNCED_ID)
        .mapToObj(id -> id + "=" + LOOPBACK + ":" + port(isHidden.test(id) ? -id : id))
        .collect(Collectors.joining(","));
  }

  /** Closes a server when its member ends. */
  protected final void ownServer(int id, AutoCloseable server) {
    servers.put(id, server);
  }

  /** Closes a client or another resource with the cluster: the latest first, and all before it. */
  public final <R extends AutoCloseable> R own(R resource) {
    owned.push(resource);
    return resource;
  }

  @Override
  public void close() {
    if (!owned.isEmpty()) {
      heal(); // or a client would wait in vain for the end of its session
    }
    while (!owned.isEmpty()) {
      close(owned.pop());
    }
    running.keySet().forEach(this::stop);
    close(clock);
  }

  private static void close(@Nullable AutoCloseable resource) {
    try {
      if (resource != null) {
        resource.close();
      }
    } catch (Exception e) {
      throw new IllegalStateException(e);
    }
  }
}

package io.github.multipaxos.testkit.node;

import io.github.multipaxos.NodeEvent;
import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.StateMachine;
import io.github.multipaxos.model.Member;
import io.github.multipaxos.model.Members;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.node.host.Guest;
import io.github.multipaxos.node.host.SharedThreads;
import io.github.multipaxos.testkit.memory.MemoryNetwork;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * Nodes in one process, on disks and a network in memory.
 *
 * @param <M> their state machine
 */
final class Cluster<M extends StateMachine<String, String>> implements AutoCloseable {

  /** Leads a steady cluster of more than one node. */
  static final int LEADER = 2;

  private static final AtomicInteger NAMES = new AtomicInteger();
  private static final Duration QUICK = Duration.ofMillis(150);
  private static final Duration CALM = Duration.ofMinutes(10);

  /** Whether the members of the clusters that are created share their threads. */
  static volatile boolean sharesThreads;

  private final String name = "cluster" + NAMES.incrementAndGet();
  private final MemoryNetwork network = MemoryNetwork.threaded();
  private final Observations<NodeEvent> events = new Observations<>();
  private final SortedMap<NodeId, TestMember<M>> testMembers = new TreeMap<>();
  private final Optional<SharedThreads> host =
      sharesThreads
          ? Optional.of(new SharedThreads("host-of-" + name, PaxosConfig.defaults(), why -> {}))
          : Optional.empty();

  Cluster(int size, Function<NodeId, M> machines) {
    for (int number = 1; number <= size; number++) {
      NodeId id = NodeId.of(number);
      testMembers.put(id, new TestMember<>(id, this, machines, shortTimes()));
      host.ifPresent(it -> testMember(id.value()).hostedBy(it.tenancy("n" + id, new Guest<>() {})));
    }
  }

  private static PaxosConfig.Builder shortTimes() {
    return PaxosConfig.builder()
        .tick(Duration.ofMillis(5))
        .heartbeat(Duration.ofMillis(20))
        .electionTimeout(QUICK)
        .retransmit(Duration.ofMillis(50))
        .operationTimeout(Duration.ofSeconds(50))
        .closeTimeout(Duration.ZERO);
  }

  /** A cluster in which a silent leader is soon replaced. Not started yet. */
  static Cluster<Journal> quick(int size) {
    Cluster<Journal> cluster = new Cluster<>(size, Journal::new);
    cluster
        .testMembers()
        .forEach(testMember -> testMember.config(it -> it.applyApart(true))); // it may be held up
    return cluster;
  }

  /**
   * A cluster in which {@link #LEADER} leads for as long as the test runs, even if threads of this
   * process stall: node 1 campaigns early and transfers leadership, and the others have election
   * timeouts of minutes. Not started yet.
   */
  static Cluster<Journal> steady(int size) {
    Cluster<Journal> cluster = quick(size);
    cluster.testMembers().stream()
        .skip(size == 1 ? 0 : 1) // a sole voter campaigns at once
        .forEach(testMember -> testMember.config(it -> it.electionTimeout(CALM)));
    return cluster;
  }

  /** As {@link #quick}, but {@link #LEADER} goes on believing that it leads for minutes. */
  static Cluster<Journal> stubborn(int size) {
    Cluster<Journal> cluster = quick(size);
    cluster
        .testMembers()
        .forEach(testMember -> testMember.config(it -> it.electionTimeout(QUICK.multipliedBy(4))));
    cluster.testMember(LEADER).config(it -> it.electionTimeout(CALM));
    return cluster;
  }

  // Starting and stopping

  /** Starts every node, and waits for a leader. */
  Cluster<M> start() {
    testMembers().forEach(TestMember::start);
    awaitLeader();
    return this;
  }

  /** Starts every node, and waits until {@link #LEADER} leads. */
  Cluster<M> startLed() {
    start();
    if (testMembers.size() > 1) {
      makeLead(LEADER);
    }
    return this;
  }

  /** Requests leadership transfers until that node leads. */
  void makeLead(int id) {
    while (!testMember(id).leads()) {
      OperationResult.of(awaitLeader().node().transferLeadership(NodeId.of(id)));
    }
    testMember(id)
        .events()
        .awaitOne("node " + id + " to be told so", event -> isLeadBy(NodeId.of(id), event));
  }

  private static boolean isLeadBy(NodeId id, NodeEvent event) {
    return event instanceof NodeEvent.LeaderChanged changed
        && changed.leader().equals(Optional.of(id));
  }

  /** Closes what is still up, all at the same time. */
  @Override
  public void close() {
    network.healAll();
    List<Thread> closers = new ArrayList<>();
    for (TestMember<M> testMember : testMembers()) {
      testMember.disk().resumeSyncs();
      if (testMember.isUp()) {
        closers.add(new Thread(testMember::close, "closer-" + testMember.id()));
      }
    }
    closers.forEach(Thread::start);
    closers.forEach(Cluster::join);
    host.ifPresent(SharedThreads::close);
  }

  private static void join(Thread thread) {
    try {
      thread.join();
    } catch (InterruptedException e) {
      throw new AssertionError("interrupted while closing", e);
    }
  }

  // Members

  String name() {
    return name;
  }

  MemoryNetwork network() {
    return network;
  }

  Members members() {
    return Members.of(
        testMembers.keySet().stream().map(id -> new Member(id, "memory", id.value())).toList());
  }

  Collection<TestMember<M>> testMembers() {
    return testMembers.values();
  }

  List<TestMember<M>> running() {
    return testMembers().stream().filter(TestMember::isUp).toList();
  }

  TestMember<M> testMember(int id) {
    return testMembers.get(NodeId.of(id));
  }

  List<TestMember<M>> others(TestMember<M> one) {
    return testMembers().stream().filter(testMember -> testMember != one).toList();
  }

  /** Isolates that node from all others. */
  void isolate(NodeId id) {
    network.isolate(id, testMembers.keySet());
  }

  void happened(NodeEvent event) {
    events.add(event);
  }

  /** Waits until one of these nodes leads, or one of all if none is named; returns it. */
  TestMember<M> awaitLeader(int... ids) {
    List<TestMember<M>> among =
        ids.length == 0
            ? List.copyOf(testMembers())
            : IntStream.of(ids).mapToObj(this::testMember).toList();
    events.await(
        "a leader among " + Arrays.toString(ids),
        all -> among.stream().anyMatch(TestMember::leads));
    return among.stream().filter(TestMember::leads).findFirst().orElseGet(() -> awaitLeader(ids));
  }

  TestMember<M> awaitLeaderAmong(List<TestMember<M>> testMembers) {
    return awaitLeader(
        testMembers.stream().mapToInt(testMember -> testMember.id().value()).toArray());
  }
}

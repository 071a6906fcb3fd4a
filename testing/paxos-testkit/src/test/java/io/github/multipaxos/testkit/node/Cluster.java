package io.github.multipaxos.testkit.node;

import io.github.multipaxos.NodeEvent;
import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.StateMachine;
import io.github.multipaxos.message.Message;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.Member;
import io.github.multipaxos.model.Members;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.testkit.memory.MemoryNetwork;
import io.github.multipaxos.testkit.memory.MemoryNetwork.SentMessage;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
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

  /** Of one width, so that no name is a prefix of another: tests find threads by their names. */
  private static final AtomicInteger NAMES = new AtomicInteger(100_000);

  private final String name;
  private final Runner runner;
  private final SortedMap<NodeId, TestMember<M>> testMembers = new TreeMap<>();

  Cluster(Runner runner, int size, Function<NodeId, M> machines) {
    this.runner = runner;
    this.name = runner instanceof Runner.Virtual ? "virtual" : "cluster" + NAMES.incrementAndGet();
    for (int number = 1; number <= size; number++) {
      NodeId id = NodeId.of(number);
      testMembers.put(id, new TestMember<>(id, this, machines, shortTimes()));
    }
  }

  /** Only for nodes whose clock waits for them. */
  static PaxosConfig.Builder shortTimes() {
    return PaxosConfig.builder()
        .tick(Duration.ofMillis(5))
        .heartbeat(Duration.ofMillis(20))
        .electionTimeout(Duration.ofMillis(150))
        .retransmit(Duration.ofMillis(50))
        .operationTimeout(Duration.ofSeconds(50))
        .closeTimeout(Duration.ZERO);
  }

  // Starting and stopping

  /** Starts every node, and waits until all are ready. */
  Cluster<M> start() {
    testMembers().forEach(TestMember::start);
    await("all nodes to be ready", () -> testMembers().stream().allMatch(TestMember::isReady));
    runner.settle();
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
    runner.settle();
  }

  private static boolean isLeadBy(NodeId id, NodeEvent event) {
    return event instanceof NodeEvent.LeaderChanged changed
        && changed.leader().equals(Optional.of(id));
  }

  /** Closes what is still up. */
  @Override
  public void close() {
    network().healAll();
    testMembers().forEach(testMember -> testMember.disk().resumeSyncs());
    running().forEach(TestMember::close);
    runner.close();
  }

  // Waiting

  Runner runner() {
    return runner;
  }

  void await(String what, BooleanSupplier condition) {
    runner.await(what, condition);
  }

  /** Returns an empty list for whose entries the test can wait. */
  <T> Observations<T> observations() {
    return new Observations<>(runner);
  }

  /** Returns the messages that are sent from now on. None is lost any more. */
  Observations<SentMessage> sentMessages() {
    Observations<SentMessage> seen = observations();
    network()
        .loseIf(
            sent -> {
              seen.add(sent);
              return false;
            });
    return seen;
  }

  /** Begins a change of the members that cannot end before messages are no longer lost. */
  void beginChange() {
    Observations<Message> stopSigns = observations();
    network()
        .loseIf(
            sent -> {
              if (sent.message() instanceof Message.Accept accept
                  && accept.decree() instanceof Decree.StopSign) {
                stopSigns.add(accept);
              }
              return sent.message() instanceof Message.Accepted;
            });
    awaitLeader().node().changeMembers(to -> to.addLearner(9, "memory:9"));
    stopSigns.awaitOne("the stop sign", it -> true);
  }

  // Members

  String name() {
    return name;
  }

  MemoryNetwork network() {
    return runner.network();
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
    network().isolate(id, testMembers.keySet());
  }

  /** Waits until one of these nodes leads, or one of all if none is named; returns it. */
  TestMember<M> awaitLeader(int... ids) {
    List<TestMember<M>> among =
        ids.length == 0
            ? List.copyOf(testMembers())
            : IntStream.of(ids).mapToObj(this::testMember).toList();
    await(
        "a leader among " + Arrays.toString(ids), () -> among.stream().anyMatch(TestMember::leads));
    return among.stream().filter(TestMember::leads).findFirst().orElseGet(() -> awaitLeader(ids));
  }

  TestMember<M> awaitLeaderAmong(List<TestMember<M>> testMembers) {
    return awaitLeader(
        testMembers.stream().mapToInt(testMember -> testMember.id().value()).toArray());
  }
}

package io.github.multipaxos.replica.simulation;

import io.github.multipaxos.NodeDetails;
import io.github.multipaxos.NodeWarning;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Role;
import io.github.multipaxos.testkit.simulation.engine.Driver;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The members of one run, what their status shows, and the judges that watch them. */
final class Cluster {

  static final long SECOND = 1_000_000_000L;

  final Driver driver = new Driver();
  final Plan plan;
  final Story story;
  final Answers answers;
  final Receiver receiver;
  final Rates rates = new Rates(this);

  private final SortedMap<Integer, Node> nodes = new TreeMap<>();
  private final SortedMap<Integer, NodeDetails> details = new TreeMap<>();
  private final List<Consumer<Node>> startListeners = new ArrayList<>();
  private final Map<String, Long> shownNanos = new HashMap<>();
  private final Set<Integer> ready = new TreeSet<>();

  /** For each size of heap, the largest tables that a healthy member has had in it. */
  private final Map<Long, Long> acceptedBytes = new HashMap<>();

  /** The last look at which the voters of that time had no healthy majority. */
  private long withoutMajorityNanos = Long.MIN_VALUE;

  private int restores;
  private int lastId;

  Cluster(Plan plan, Consumer<String> trace) {
    this.plan = plan;
    this.story = new Story(driver, trace);
    this.answers = new Answers(story, driver::nanos);
    this.receiver = new Receiver(story, answers, plan.receiverRows());
  }

  long nanos() {
    return driver.nanos();
  }

  String name() {
    return restores == 0 ? "shop" : "shop-" + restores;
  }

  /** Forgets all members, so that a cluster with a new name can follow. */
  void abandon() {
    nodes().forEach(this::remove);
    restores++;
  }

  /** Runs a task again and again, from one period on. */
  void every(Duration period, Runnable task) {
    driver.after(
        period,
        () -> {
          every(period, task);
          task.run();
        });
  }

  List<Node> nodes() {
    return List.copyOf(nodes.values());
  }

  List<Node> replicas() {
    return nodes.values().stream().filter(it -> !it.isWitness).toList();
  }

  /** Returns the replicas to which a load balancer would send requests. */
  List<Node> serving() {
    return replicas().stream().filter(it -> isReady(it) && !it.isInService).toList();
  }

  int nextId() {
    return lastId + 1;
  }

  void add(Node node) {
    for (int other : nodes.keySet()) {
      driver.delays().roundTrip(node.id, other, Duration.ofNanos(600_000));
    }
    driver.delays().sync(node.id, Duration.ofMillis(1));
    nodes.put(node.id, node);
    lastId = Math.max(lastId, node.id);
  }

  void remove(Node node) {
    kill(node);
    node.isInService = true;
    nodes.remove(node.id);
  }

  void onStart(Consumer<Node> listener) {
    startListeners.add(listener);
  }

  /** Starts a member, after killing it if it runs. */
  void start(Node node) {
    kill(node);
    node.failure = null;
    node.isSuspect |= !node.release.isCorrect();
    NodeProcess process = new NodeProcess(driver);
    node.process = process;
    try {
      process.start(node, this);
      startListeners.forEach(it -> it.accept(node));
    } catch (IOException e) {
      onFailure(node, process, e.getMessage());
    }
  }

  /** Ends the process of a member at once. */
  void kill(Node node) {
    if (node.isUp()) {
      node.process.kill();
      node.disk.kill();
      node.process = null;
    }
    node.onUnhealthy();
    details.remove(node.id);
    ready.remove(node.id);
  }

  /** A member may stop by itself only because of a release with a mistake (V2 and V4). */
  @SuppressWarnings("ReferenceEquality") // each start has a process of its own
  void onFailure(Node node, NodeProcess process, String why) {
    if (node.process == process) {
      kill(node);
      node.failure = why;
      story.tell("a member stops by itself", node + ": " + why);
      if (!node.isSuspect) {
        story.violate(
            "V2", node + " has the correct release " + node.release + ", and stops: " + why);
      }
    }
  }

  /** Notes the size of the tables in the heap of a member that the others hear. */
  void onAccepted(Node node, long tableBytes) {
    acceptedBytes.merge(node.heapBytes, tableBytes, Math::max);
  }

  /**
   * Stops a member whose heap is exhausted. That may happen only if the others could not know that
   * it was full, and never for rows alone that a member with such a heap has accepted (V4).
   *
   * @param tableBytes the size of its tables if they alone exhaust the heap, and otherwise 0
   */
  @SuppressWarnings("ReferenceEquality") // each start has a process of its own
  void onExhaustedHeap(Node node, NodeProcess process, long tableBytes, String contents) {
    if (node.process == process) {
      story.tell("a heap is exhausted", node + " has " + contents);
      if (node.isHealthySince(nanos() - 10 * SECOND)) {
        story.violate("V4", "the heap of the healthy " + node + " is exhausted by " + contents);
      } else if (tableBytes > 0 && tableBytes <= acceptedBytes.getOrDefault(node.heapBytes, 0L)) {
        story.violate("V4", node + " cannot hold the rows that were accepted: " + contents);
      }
      kill(node);
      node.lacksHeap = true;
    }
  }

  /** Reads the status of every running member. */
  void look() {
    ready.clear();
    for (Node node : nodes()) {
      if (node.isUp()) {
        NodeDetails its = node.process.node().details();
        details.put(node.id, its);
        if (its.health().isReady()) {
          ready.add(node.id);
          node.onReady(nanos());
        }
        for (NodeWarning warning : its.warnings()) {
          String key = node.id + warning.code();
          Long last = shownNanos.put(key, nanos());
          if (last == null || nanos() - last > 20 * SECOND) {
            story.tell("warning " + warning.code(), node + ": " + warning.message());
          }
        }
      }
    }
    // A member that the operator has removed may run on, but owes its callers nothing.
    foremost()
        .map(it -> it.members().members().keySet())
        .ifPresent(
            ids ->
                nodes().stream()
                    .filter(it -> !ids.contains(it.nodeId()))
                    .forEach(Node::onUnhealthy));
    if (!hasHealthyVotersSince(nanos())) {
      withoutMajorityNanos = nanos();
    }
  }

  /** Returns the status of a member at the last {@link #look}, if it has run since. */
  Optional<NodeDetails> detailsOf(Node node) {
    return Optional.ofNullable(details.get(node.id));
  }

  boolean isReady(Node node) {
    return ready.contains(node.id);
  }

  Stream<NodeWarning> warnings() {
    return details.values().stream().flatMap(it -> it.warnings().stream());
  }

  Stream<NodeWarning> warnings(String code) {
    return warnings().filter(it -> it.code().equals(code));
  }

  boolean shows(String code) {
    return warnings(code).findAny().isPresent();
  }

  /** Returns the status of the member that leads with the highest ballot. */
  Optional<NodeDetails> leader() {
    return details.values().stream()
        .filter(it -> it.role() == Role.LEADER)
        .max(Comparator.comparing(it -> it.ballot()));
  }

  boolean leads(Node node) {
    return leader().filter(it -> it.identity().node().equals(node.nodeId())).isPresent();
  }

  /** Returns the status of the member that has applied the most. */
  Optional<NodeDetails> foremost() {
    return replicas().stream()
        .flatMap(it -> detailsOf(it).stream())
        .max(Comparator.comparingLong(it -> it.appliedSlot()));
  }

  /** Returns whether a majority of the voters, whoever they were, has been healthy since a time. */
  boolean hasMajoritySince(long nanos) {
    return withoutMajorityNanos <= nanos && hasHealthyVotersSince(nanos);
  }

  private boolean hasHealthyVotersSince(long nanos) {
    Set<NodeId> voters =
        foremost().<Set<NodeId>>map(it -> it.members().membership().voters()).orElse(Set.of());
    long healthy =
        nodes().stream()
            .filter(it -> voters.contains(it.nodeId()) && it.isHealthySince(nanos))
            .count();
    return 2 * healthy > voters.size();
  }
}

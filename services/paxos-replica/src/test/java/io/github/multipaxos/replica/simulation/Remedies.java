package io.github.multipaxos.replica.simulation;

import io.github.multipaxos.NodeWarning;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.replica.simulation.shop.Books;
import io.github.multipaxos.replica.simulation.shop.Requests;
import io.github.multipaxos.testkit.simulation.RandomSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;

/** What the operator does about warnings, mostly with commands of the application. */
final class Remedies {

  private static final Pattern ROW = Pattern.compile("fails for the row '(.*?)'");

  /** Chance alone could leave a warning unread until the run has given up waiting. */
  private static final int LATEST_SECONDS = 200;

  private final Cluster cluster;
  private final Callers callers;
  private final RandomSource random;

  Remedies(Cluster cluster, Callers callers, RandomSource random) {
    this.cluster = cluster;
    this.callers = callers;
    this.random = random;
  }

  /** Nobody reads a warning at once, and one that is only advice waits longer. */
  void start() {
    cluster.every(
        Duration.ofSeconds(1),
        () -> {
          cluster.nodes().forEach(this::raiseExhaustedHeap);
          List<Node> serving = cluster.serving().stream().filter(it -> !it.isSuspect).toList();
          if (!serving.isEmpty()) {
            Node node = random.pick(serving);
            on(NodeWarning.STATE_FULL, 0.1, it -> removeRows(node));
            on(NodeWarning.LARGE_STATE, 0.01, it -> removeRows(node));
            on(NodeWarning.MIGRATION_STALLED, 0.3, it -> repairRow(node, it));
            on(NodeWarning.TIMERS_PARKED, 0.05, it -> rescheduleParked(node));
            on(NodeWarning.UNSAFE_STATE, 0.05, it -> repairUnindexed(node));
            if (cluster.shows(NodeWarning.WRITERS_PACED)) {
              on(NodeWarning.WRITERS_PACED, 0.1, it -> speedUpPacingMembers());
            }
          }
        });
  }

  private void on(String code, double chance, Consumer<String> remedy) {
    if (random.chance(chance) || cluster.nanos() / Cluster.SECOND % LATEST_SECONDS == 0) {
      cluster
          .warnings(code)
          .findFirst()
          .ifPresent(
              it -> {
                cluster.story.tell("the operator follows " + code, "");
                remedy.accept(it.message());
              });
    }
  }

  private void raiseExhaustedHeap(Node node) {
    if (node.lacksHeap && !node.isUp() && !node.isInService && random.chance(0.2)) {
      cluster.story.tell("the operator raises a heap", node);
      node.lacksHeap = false;
      node.heapBytes *= 2;
      cluster.start(node);
    }
  }

  /** Gives the members that the warning names the processor time that they lack. */
  private void speedUpPacingMembers() {
    List<NodeId> named =
        cluster.warnings(NodeWarning.WRITERS_PACED).flatMap(it -> it.peer().stream()).toList();
    cluster.nodes().stream()
        .filter(it -> named.contains(it.nodeId()))
        .forEach(it -> it.slowness = 1);
  }

  /** Removes documents in parts that are no larger than an upload. */
  private void removeRows(Node node) {
    List<Integer> parts = new ArrayList<>(List.of(0));
    long bytes = 0;
    for (int length : cluster.answers.model().documentsThrough(Long.MAX_VALUE).values()) {
      bytes += length;
      if (parts.get(parts.size() - 1) == 200 || bytes > 512 << 10) {
        parts.add(0);
        bytes = length;
      }
      parts.set(parts.size() - 1, parts.get(parts.size() - 1) + 1);
    }
    discard(node, node.process, parts.subList(0, (parts.size() + 1) / 2));
  }

  private void discard(Node node, NodeProcess process, List<Integer> parts) {
    if (!parts.isEmpty() && process.isAlive()) {
      callers.callUrgently(node, new Requests.Discard(callers.nextId(), parts.get(0)));
      process.after(
          Cluster.SECOND / 3, () -> discard(node, process, parts.subList(1, parts.size())));
    }
  }

  private void repairRow(Node node, String message) {
    ROW.matcher(message).results().forEach(it -> register(node, it.group(1)));
  }

  private void register(Node node, String name) {
    long id = callers.nextId();
    var _ = callers.call(node, new Requests.Register(id, name, id + "@example.org", "Oslo", ""));
  }

  private void repairUnindexed(Node node) {
    read(
        node,
        it -> List.copyOf(it.customers().unindexed(Books.REGION).keySet()),
        it -> register(node, it));
  }

  private void rescheduleParked(Node node) {
    var unusedCount = callers.call(node, new Requests.Resume(callers.nextId()));
    read(
        node,
        it -> it.due().parked(),
        name -> {
          var _ = callers.call(node, new Requests.Remind(callers.nextId(), name, Optional.empty()));
        });
    read(
        node,
        Books::endlessHolds,
        key -> {
          String[] parts = key.split("/", 2);
          var _ = callers.call(node, new Requests.Hold(callers.nextId(), parts[0], parts[1], 0));
        });
  }

  private void read(Node node, Function<Books, List<String>> find, Consumer<String> repair) {
    NodeProcess process = node.process;
    var _ =
        process
            .replica()
            .read(find)
            .thenAccept(keys -> process.after(0, () -> keys.forEach(repair)));
  }
}

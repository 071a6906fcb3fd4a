package io.github.multipaxos.testkit.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Consistency;
import io.github.multipaxos.Moment;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.testkit.simulation.engine.DrivenCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Links between healthy nodes that stay broken. A node that is connected to a majority, through any
 * number of relays, must be served: after five seconds, and then within one.
 *
 * <p>Five nodes have 45,960 topologies in which links may work in one direction only. The build
 * tries one of {@code -Dtopologies.each} of them (100), beginning with {@code -Dtopologies.first}
 * (0). With 1, all of them take ten minutes.
 */
class PartialConnectivityTest {

  private static final Duration SETTLING = Duration.ofSeconds(5);
  private static final Duration ANSWER = Duration.ofSeconds(1);
  private static final int EACH = Integer.getInteger("topologies.each", 100);
  private static final int FIRST = Integer.getInteger("topologies.first", 0);

  /**
   * The links that are left. Node 0 is the leader of the time before.
   *
   * @param size how many nodes there are
   * @param links for each ordered pair of nodes whether the first can send to the second
   */
  private record Topology(int size, boolean[][] links) {

    /** Reads the links from the bits of a number: of both directions at once, or of each. */
    static Topology of(int size, int bits, boolean isDirected) {
      boolean[][] links = new boolean[size][size];
      int left = bits;
      for (int from = 0; from < size; from++) {
        for (int to = 0; to < size; to++) {
          if (isDirected ? from != to : from < to) {
            links[from][to] = (left & 1) == 1;
            links[to][from] = isDirected ? links[to][from] : links[from][to];
            left >>>= 1;
          }
        }
      }
      return new Topology(size, links);
    }

    /** Returns the nodes that are connected with a majority by links that work both ways. */
    Set<Integer> served() {
      Set<Integer> served = new TreeSet<>();
      for (int node = 0; node < size; node++) {
        Set<Integer> reached = reachedFrom(node);
        if (reached.size() > size / 2) {
          served.add(node);
        }
      }
      return served;
    }

    private Set<Integer> reachedFrom(int start) {
      Set<Integer> reached = new TreeSet<>(Set.of(start));
      List<Integer> next = new ArrayList<>(reached);
      while (!next.isEmpty()) {
        int node = next.remove(0);
        for (int other = 0; other < size; other++) {
          if (links[node][other] && links[other][node] && reached.add(other)) {
            next.add(other);
          }
        }
      }
      return reached;
    }

    /** Returns the same for every topology that differs in the names of the followers only. */
    String shape() {
      String least = null;
      for (int[] order : orders(size)) {
        StringBuilder shape = new StringBuilder();
        for (int from : order) {
          for (int to : order) {
            shape.append(links[from][to] ? '1' : '0');
          }
        }
        if (least == null || shape.compareTo(new StringBuilder(least)) < 0) {
          least = shape.toString();
        }
      }
      return least;
    }

    @Override
    public String toString() {
      StringBuilder text = new StringBuilder(size + " nodes, links");
      for (int from = 0; from < size; from++) {
        for (int to = 0; to < size; to++) {
          if (links[from][to] && !(links[to][from] && to < from)) {
            text.append(' ').append(from).append(links[to][from] ? "-" : ">").append(to);
          }
        }
      }
      return text.toString();
    }
  }

  /** Returns every order of the nodes that begins with node 0. */
  private static List<int[]> orders(int size) {
    List<int[]> orders = new ArrayList<>(List.of(new int[] {0}));
    for (int length = 1; length < size; length++) {
      List<int[]> longer = new ArrayList<>();
      for (int[] order : orders) {
        for (int node = 1; node < size; node++) {
          int next = node;
          if (Arrays.stream(order).noneMatch(it -> it == next)) {
            int[] more = Arrays.copyOf(order, length + 1);
            more[length] = node;
            longer.add(more);
          }
        }
      }
      orders = longer;
    }
    return orders;
  }

  /** Returns the nodes of a topology that are not served although they should be. */
  private static Set<Integer> unserved(Topology topology) {
    DrivenCluster<Long, Long> cluster = Echo.cluster(topology.size);
    while (cluster.leader() == 0) {
      cluster.advance(ANSWER);
    }
    int leader = cluster.leader();
    for (int from = 0; from < topology.size; from++) {
      for (int to = 0; to < topology.size; to++) {
        if (from != to && !topology.links[from][to]) {
          cluster
              .network()
              .cut(NodeId.of(id(from, leader, topology)), NodeId.of(id(to, leader, topology)));
        }
      }
    }
    cluster.advance(SETTLING);
    TreeMap<Integer, CompletableFuture<?>> answers = new TreeMap<>();
    for (int node : topology.served()) {
      int id = id(node, leader, topology);
      CompletableFuture<Long> proposal = cluster.node(id).propose((long) id, ANSWER);
      answers.put(
          node,
          CompletableFuture.allOf(
              proposal, cluster.node(id).read(Consistency.LINEARIZABLE, Moment::slot, ANSWER)));
    }
    cluster.advance(ANSWER);
    Set<Integer> unserved = new TreeSet<>(answers.keySet());
    unserved.removeIf(
        node -> answers.get(node).isDone() && !answers.get(node).isCompletedExceptionally());
    return unserved;
  }

  /** The leader's place in the topology is 0; the others follow in the order of their ids. */
  private static int id(int node, int leader, Topology topology) {
    return (leader - 1 + node) % topology.size + 1;
  }

  private static void requireAllServed(Iterable<Topology> topologies) {
    TreeMap<String, Set<Integer>> unserved = new TreeMap<>();
    for (Topology topology : topologies) {
      Set<Integer> nodes = unserved(topology);
      if (!nodes.isEmpty()) {
        unserved.put(topology.toString(), nodes);
      }
    }
    assertThat(unserved).isEmpty();
  }

  /** Returns one of each shape. */
  private static List<Topology> all(int size, int links, boolean isDirected) {
    Set<String> shapes = new HashSet<>();
    List<Topology> all = new ArrayList<>();
    for (int bits = 0; bits < 1 << links; bits++) {
      Topology topology = Topology.of(size, bits, isDirected);
      if (shapes.add(topology.shape())) {
        all.add(topology);
      }
    }
    return all;
  }

  @Test
  void servesWhoeverIsConnectedWithAMajorityOfThree() {
    List<Topology> topologies = all(3, 6, true);

    assertThat(topologies).hasSize(36);
    requireAllServed(topologies);
  }

  @Test
  @Tag("full")
  void servesWhoeverIsConnectedWithAMajorityOfFive() {
    List<Topology> topologies = all(5, 10, false);

    assertThat(topologies).hasSize(90);
    requireAllServed(topologies);
  }

  /**
   * Returns the bits of each topology of five whose links may work in one direction only, one of
   * each shape.
   */
  private static List<Integer> shapesOfFive() {
    List<int[]> renamings =
        orders(5).stream().map(PartialConnectivityTest::renamingOfLinks).toList();
    List<Integer> shapes = new ArrayList<>();
    for (int bits = 0; bits < 1 << 20; bits++) {
      int topology = bits;
      if (renamings.stream().allMatch(links -> renamed(topology, links) >= topology)) {
        shapes.add(bits);
      }
    }
    return shapes;
  }

  /** Returns for each link, in the order of its bit, the bit that it has after a renaming. */
  private static int[] renamingOfLinks(int[] order) {
    int[] links = new int[20];
    int link = 0;
    for (int from = 0; from < 5; from++) {
      for (int to = 0; to < 5; to++) {
        if (from != to) {
          int before = order[to] < order[from] ? order[to] : order[to] - 1;
          links[link++] = 4 * order[from] + before;
        }
      }
    }
    return links;
  }

  private static int renamed(int bits, int[] links) {
    int renamed = 0;
    for (int link = 0; link < links.length; link++) {
      renamed |= (bits >>> link & 1) << links[link];
    }
    return renamed;
  }

  @Test
  @Tag("full")
  void servesWhoeverIsConnectedWithAMajorityOfFiveWhereLinksBreakOneWay() {
    List<Integer> shapes = shapesOfFive();
    List<Topology> topologies = new ArrayList<>();
    for (int i = FIRST; i < shapes.size(); i += EACH) {
      Topology topology = Topology.of(5, shapes.get(i), true);
      if (!topology.served().isEmpty()) {
        topologies.add(topology);
      }
    }

    assertThat(shapes).hasSize(45_960);
    requireAllServed(topologies);
  }
}

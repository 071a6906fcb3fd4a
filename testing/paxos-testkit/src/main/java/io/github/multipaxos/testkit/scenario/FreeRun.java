package io.github.multipaxos.testkit.scenario;

import io.github.multipaxos.model.Role;
import io.github.multipaxos.testkit.network.Packet;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;

/**
 * A cluster of five that needs no script: messages arrive after a few ticks, and the nodes hold
 * elections when their own timers expire. The nodes compact their logs and no step is recorded, so
 * a tick costs the same however long the run is.
 */
public final class FreeRun {

  /** A log holds at least this many slots, and about twice as many at most. */
  static final int SNAPSHOT_SLOTS = 16;

  /** A round trip takes up to eight ticks, which must fit each of these several times. */
  private static final String CLUSTER =
      "cluster nodes=1,2,3,4,5 election=30 heartbeat=10 retransmit=15";

  private final ScenarioPlayer player = new ScenarioPlayer();
  private final ScriptedCluster cluster;
  private IdentityHashMap<Packet, Long> sentTicks = new IdentityHashMap<>();
  private long now;

  /**
   * How far a message has come.
   *
   * @param age the ticks since it was sent
   * @param ticks the age at which it arrives
   */
  public record Flight(int age, int ticks) {}

  /**
   * The election timer of a follower.
   *
   * @param id the follower
   * @param ticksLeft the ticks until it asks for pre-votes, unless a message resets the timer
   */
  public record Timer(int id, int ticksLeft) {}

  /** Starts the nodes, none of which leads. */
  public FreeRun() {
    player.perform(CLUSTER);
    cluster = player.cluster();
  }

  /** Delivers the messages that are due and lets one tick pass. Returns the output. */
  public List<String> tick() {
    now++;
    for (Packet packet : cluster.inFlight()) {
      Flight flight = flight(packet);
      if (flight.age() >= flight.ticks()) {
        cluster.deliver(List.of(packet), cluster.node(packet.to()));
      }
    }
    for (ScriptedNode node : cluster.nodes()) {
      long slots = node.handedThrough() - node.disk().snapshots().newestSlot();
      if (node.isUp() && slots >= SNAPSHOT_SLOTS) {
        node.takeSnapshot();
      }
    }
    return perform("tick all");
  }

  /**
   * Carries out a directive as {@link ScenarioPlayer#perform} does, except that a cut also loses
   * the messages that are on the link.
   */
  public List<String> perform(String directive) {
    List<String> output = player.perform(directive);
    IdentityHashMap<Packet, Long> flying = new IdentityHashMap<>();
    for (Packet packet : cluster.inFlight()) {
      if (cluster.network().isCut(packet.from(), packet.to())) {
        cluster.remove(packet);
      } else {
        flying.put(packet, sentTicks.getOrDefault(packet, now));
      }
    }
    sentTicks = flying;
    return output;
  }

  /** Returns the present state of the cluster. */
  public ClusterView view() {
    return player.view();
  }

  /** Returns the members of the cluster. */
  public MembersView members() {
    return player.members();
  }

  /** Returns how far each message of the {@link #view} has come, in the same order. */
  public List<Flight> flights() {
    return cluster.inFlight().stream().map(this::flight).toList();
  }

  /** Links differ in length, so that not all answers arrive at once. Each keeps its order. */
  private Flight flight(Packet packet) {
    int ticks = 3 + (packet.from().value() + packet.to().value()) % 2;
    return new Flight((int) (now - sentTicks.getOrDefault(packet, now)), ticks);
  }

  /** Returns the timers of the running followers, as their protocol cores have set them. */
  public List<Timer> timers() {
    List<Timer> timers = new ArrayList<>();
    for (ScriptedNode node : cluster.nodes()) {
      if (node.isUp() && node.core().role() == Role.FOLLOWER) {
        long left = node.core().campaignTick() - node.tick();
        timers.add(new Timer(node.id().value(), (int) Math.max(1, left)));
      }
    }
    return timers;
  }
}

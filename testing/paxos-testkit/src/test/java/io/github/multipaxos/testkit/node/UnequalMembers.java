package io.github.multipaxos.testkit.node;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;

import io.github.multipaxos.Codec;
import io.github.multipaxos.NodeDetails;
import io.github.multipaxos.NodeEvent;
import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.model.Role;
import io.github.multipaxos.testkit.Stateless;
import io.github.multipaxos.testkit.simulation.engine.DrivenCluster;
import io.github.multipaxos.testkit.simulation.engine.OpenLoad;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;

/** Members in virtual time, each of whose state machines has a speed of its own. */
final class UnequalMembers {

  final DrivenCluster<Long, Long> cluster;

  /** The nodes that have become the leader since node 1 did. */
  final List<Integer> leaders = new ArrayList<>();

  private final long[] applyNanos = new long[8];

  private final PaxosConfig config;

  UnequalMembers(int founders) {
    this(founders, PaxosConfig.defaults());
  }

  UnequalMembers(int founders, PaxosConfig config) {
    this.config = config;
    cluster = new DrivenCluster<>(founders, this::builder);
    cluster.delays().roundTrips(5, ofMillis(2)).syncs(5, ofMillis(1));
  }

  private PaxosNode.Builder<Long, Long> builder(int id) {
    Stateless<Long, Long> machine =
        (command, at) -> {
          if (applyNanos[id] > 0) {
            cluster.process(id).spend(applyNanos[id]);
          }
          return command;
        };
    return PaxosNode.builder(machine, Codec.longs())
        .config(config)
        .listener(
            event -> {
              if (event instanceof NodeEvent.RoleChanged it && it.role() == Role.LEADER) {
                leaders.add(id);
              }
            });
  }

  /** Starts a member for each speed, and lets node 1 lead. */
  void start(int... commandsPerSecond) {
    for (int id = 1; id <= commandsPerSecond.length; id++) {
      setSpeed(id, commandsPerSecond[id - 1]);
    }
    cluster.startAll().driver().elect(1);
    pass(1);
    leaders.clear();
  }

  void setSpeed(int id, int commandsPerSecond) {
    applyNanos[id] = 1_000_000_000L / commandsPerSecond;
  }

  /** Kills a member, and starts it again at once. Without a snapshot, it replays its whole log. */
  void restart(int id, int commandsPerSecond) {
    cluster.kill(id);
    setSpeed(id, commandsPerSecond);
    cluster.start(id);
  }

  /** Ends the restore of a member that was started with {@link DrivenCluster#startRestoring}. */
  void endRestore(int id) {
    try {
      cluster.process(id).stepped().restore();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  OpenLoad write(int id, double perSecond) {
    return OpenLoad.start(
        cluster.driver(), perSecond, ofSeconds(5), it -> cluster.node(id).propose(1L, it));
  }

  void pass(int seconds) {
    cluster.advance(ofSeconds(seconds));
  }

  /** Lets time pass until a condition holds at a full second, and fails at the limit. */
  void await(String what, Duration limit, BooleanSupplier holds) {
    for (long second = 0; !holds.getAsBoolean(); second++) {
      if (second >= limit.toSeconds()) {
        throw new AssertionError("waited " + limit + " in vain for " + what);
      }
      pass(1);
    }
  }

  NodeDetails details(int id) {
    return cluster.node(id).details();
  }

  boolean isReady(int id) {
    return details(id).health().isReady();
  }
}

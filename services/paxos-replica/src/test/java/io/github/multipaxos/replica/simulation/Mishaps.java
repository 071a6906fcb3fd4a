package io.github.multipaxos.replica.simulation;

import io.github.multipaxos.testkit.memory.MemoryNetwork;
import io.github.multipaxos.testkit.simulation.RandomSource;
import io.github.multipaxos.testkit.simulation.engine.DrivenNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;

/** The faults of a run. Most strike a minority, and a few strike all members or the receiver. */
final class Mishaps {

  /** No fault begins later, or a deployment that waits for slow members could last very long. */
  private static final long LAST_BEGINNING = 180 * Cluster.SECOND;

  enum Kind {
    SLOW,
    HUNG_APPLY,
    PAUSED,
    DOWN,
    POWER_CUT,
    RESTARTING,
    ISOLATED,
    DEAF,
    LOSSY_LINKS,
    SLOW_DISK,
    STALLED_DISK,
    FULL_OF_OWN_DATA,
    WRONG_CLOCK,
    RECEIVER_DOWN,
    BLACKOUT,
    CLOCKS_JUMP
  }

  private final Cluster cluster;
  private final RandomSource random;
  private final List<Kind> kinds = new ArrayList<>();
  private final List<Runnable> endings = new ArrayList<>();
  private boolean isHeld;

  /** Each run leaves out some kinds, and one in six has none. */
  Mishaps(Cluster cluster, RandomSource random) {
    this.cluster = cluster;
    this.random = random;
    if (random.below(6) > 0) {
      Stream.of(Kind.values()).filter(it -> random.chance(0.5)).forEach(kinds::add);
      kinds.addAll(Collections.nCopies(random.below(5), Kind.SLOW));
    }
  }

  void start() {
    cluster.every(
        Duration.ofSeconds(1),
        () -> {
          if (!isHeld
              && !kinds.isEmpty()
              && cluster.nanos() < LAST_BEGINNING
              && random.chance(endings.isEmpty() ? 0.08 : 0.02)) {
            strike(random.pick(kinds), random.pick(cluster.nodes()));
          }
        });
  }

  boolean isHeld() {
    return isHeld;
  }

  /** Ends all faults and lets no further one begin, or lets them begin again. */
  void hold(boolean isHeld) {
    this.isHeld = isHeld;
    if (isHeld) {
      List.copyOf(endings).forEach(this::end);
    }
  }

  /** A new machine may be slower than the others. */
  void onNewMachine(Node node) {
    if (!isHeld && kinds.contains(Kind.SLOW) && random.chance(0.5)) {
      strike(Kind.SLOW, node);
    }
  }

  private void end(Runnable ending) {
    if (endings.remove(ending)) {
      ending.run();
    }
  }

  private void strike(Kind kind, Node node) {
    if (node.hasMishap() || node.isInService || !node.isUp()) {
      return;
    }
    Duration time =
        Duration.ofSeconds(
            random.chance(kind == Kind.SLOW ? 0.6 : 0.15)
                ? random.between(80, 140)
                : random.between(2, 30));
    boolean isOfNode = kind.compareTo(Kind.RECEIVER_DOWN) < 0;
    cluster.story.tell(
        "fault " + kind, (isOfNode ? node + " " : "") + "for at most " + time.toSeconds() + " s");
    if (isOfNode) {
      node.beginMishap();
    }
    Runnable undo = begin(kind, node);
    Runnable ending =
        () -> {
          cluster.story.tell("the end of a fault", kind + (isOfNode ? " of " + node : ""));
          undo.run();
          if (isOfNode) {
            node.endMishap();
          }
        };
    endings.add(ending);
    cluster.driver.after(kind == Kind.BLACKOUT ? Duration.ofSeconds(2) : time, () -> end(ending));
  }

  /** Begins a fault, and returns what ends it. */
  private Runnable begin(Kind kind, Node node) {
    DrivenNode process = node.process.driven();
    return switch (kind) {
      case SLOW -> {
        // The member keeps up with between nearly all and a twentieth of the load.
        node.slowness =
            random.pick(List.of(0.9, 1.3, 2.0, 2.5, 4.0, 20.0)) / cluster.plan.busyShare();
        cluster.story.tell(
            "a slow member",
            node + " takes " + Math.round(node.slowness * 10) / 10.0 + " times as long");
        if (random.chance(0.4)) {
          cluster.start(node);
        }
        yield () -> node.slowness = 1;
      }
      case HUNG_APPLY -> {
        process.holdStateMachine(true);
        yield () -> process.holdStateMachine(false);
      }
      case PAUSED -> {
        process.pause();
        node.paused = node.process;
        yield () -> {
          node.paused = null;
          process.resume();
        };
      }
      case DOWN, POWER_CUT -> stop(List.of(node), kind == Kind.POWER_CUT);
      case BLACKOUT ->
          stop(cluster.nodes().stream().filter(it -> it.isUp() && !it.isInService).toList(), true);
      case RESTARTING -> restartAgainAndAgain(node);
      case ISOLATED, DEAF, LOSSY_LINKS -> breakLinks(kind, node);
      case SLOW_DISK -> {
        cluster.driver.delays().sync(node.id, Duration.ofMillis(random.between(20, 400)));
        yield () -> cluster.driver.delays().sync(node.id, Duration.ofMillis(1));
      }
      case STALLED_DISK -> {
        // A log that closes would wait for ever, so the disk only takes very long.
        cluster.driver.delays().sync(node.id, Duration.ofSeconds(15));
        yield () -> {
          cluster.driver.delays().sync(node.id, Duration.ofMillis(1));
          node.beginMishap();
          cluster.driver.after(Duration.ofSeconds(15), node::endMishap);
        };
      }
      case FULL_OF_OWN_DATA -> {
        node.hasCache = true;
        yield () -> node.hasCache = false;
      }
      case WRONG_CLOCK -> {
        node.clockErrorMillis = random.pick(List.of(-3_600_000L, -20_000L, 20_000L, 600_000L));
        yield () -> node.clockErrorMillis = 0;
      }
      case RECEIVER_DOWN -> {
        cluster.receiver.setDown(true);
        yield () -> cluster.receiver.setDown(false);
      }
      case CLOCKS_JUMP -> {
        cluster.rates.excuse();
        cluster.driver.shiftWallClocks(Duration.ofSeconds(random.pick(List.of(5, 600, 36_000))));
        yield () -> {};
      }
    };
  }

  private Runnable stop(List<Node> nodes, boolean losesPower) {
    for (Node node : nodes) {
      cluster.kill(node);
      if (losesPower) {
        node.disk.cutPower();
      }
    }
    return () -> nodes.stream().filter(it -> !it.isUp()).forEach(this::restart);
  }

  private void restart(Node node) {
    if (!node.isInService && node.failure == null) {
      cluster.start(node);
    }
  }

  private Runnable restartAgainAndAgain(Node node) {
    AtomicBoolean hasEnded = new AtomicBoolean();
    restartUntil(node, hasEnded);
    return () -> hasEnded.set(true);
  }

  private void restartUntil(Node node, AtomicBoolean hasEnded) {
    if (!hasEnded.get()) {
      restart(node);
      cluster.driver.after(
          Duration.ofMillis(random.between(2000, 12_000)), () -> restartUntil(node, hasEnded));
    }
  }

  private Runnable breakLinks(Kind kind, Node node) {
    List<Node> others = cluster.nodes().stream().filter(it -> it.id != node.id).toList();
    MemoryNetwork network = cluster.driver.network();
    node.losesMessages = kind == Kind.LOSSY_LINKS;
    for (Node other : others) {
      if (kind == Kind.LOSSY_LINKS) {
        cluster.driver.delays().loss(node.id, other.id, 0.1).loss(other.id, node.id, 0.1);
      } else {
        network.cut(other.nodeId(), node.nodeId());
      }
      if (kind == Kind.ISOLATED) {
        network.cut(node.nodeId(), other.nodeId());
      }
    }
    return () -> {
      node.losesMessages = false;
      for (Node other : others) {
        cluster.driver.delays().loss(node.id, other.id, 0).loss(other.id, node.id, 0);
        network.heal(other.nodeId(), node.nodeId());
        network.heal(node.nodeId(), other.nodeId());
      }
    };
  }
}

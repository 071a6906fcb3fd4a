package io.github.multipaxos.testkit.simulation.minority;

import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.testkit.memory.MemoryDisk;
import io.github.multipaxos.testkit.memory.MemoryNetwork;
import io.github.multipaxos.testkit.simulation.RandomSource;
import io.github.multipaxos.testkit.simulation.engine.Delays;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

/** Gives one member of the minority an ailment after another, and another speed with some. */
final class Ailments {

  private enum Ailment {
    NONE,
    DEAD,
    RESTARTED,
    CRASH_LOOP,
    SLOW_RESTORE,
    FADING,
    HUNG,
    PAUSED,
    THROTTLED,
    DEAF,
    MUTE,
    ISOLATED,
    DISTANT,
    SLOW_DISK,
    STALLED_DISK,
    FULL_DISK
  }

  private final Cluster cluster;
  private final Member member;
  private final RandomSource random;
  private double speedShare = 1;
  private Runnable cure = () -> {};
  private int spell; // counts the ailments, so that the timers of an earlier one do nothing
  private long lastBeginNanos;

  Ailments(Cluster cluster, Member member, RandomSource random) {
    this.cluster = cluster;
    this.member = member;
    this.random = random;
  }

  /** Begins the first ailment. The one that the member has at {@code lastBeginNanos} stays. */
  void start(long lastBeginNanos) {
    this.lastBeginNanos = lastBeginNanos;
    next();
  }

  private void next() {
    if (spell > 0 && cluster.driver().nanos() > lastBeginNanos) {
      return;
    }
    spell++;
    cure.run();
    if (random.chance(0.6)) {
      setSpeed(random.chance(0.2) ? 1 + random.fraction() : 0.02 + random.fraction());
    }
    // Half of the time, only the speed and the starts of the member are amiss, as in most clusters.
    Ailment ailment =
        random.chance(0.5)
            ? random.pick(List.of(Ailment.NONE, Ailment.RESTARTED, Ailment.FADING))
            : random.pick(List.of(Ailment.values()));
    cluster.verdict().count("fault " + ailment);
    tell(String.format(Locale.ROOT, "%s, at %.2f of the speed", ailment, speedShare));
    cure = begin(ailment);
    later(millis(500, 60_000), this::next);
  }

  /** Begins an ailment, and returns what ends it. */
  private Runnable begin(Ailment ailment) {
    MemoryDisk disk = cluster.nodes().disk(member.id());
    Delays delays = cluster.nodes().delays();
    return switch (ailment) {
      case NONE -> () -> {};
      case DEAD -> {
        member.kill(random.chance(0.5));
        yield member::start;
      }
      case RESTARTED -> {
        restart();
        yield () -> {};
      }
      case CRASH_LOOP -> repeat(millis(500, 20_000), this::restart);
      case SLOW_RESTORE -> restoreSlowly();
      case FADING -> {
        double factor = 0.6 + 0.35 * random.fraction();
        yield repeat(millis(1000, 10_000), () -> setSpeed(Math.max(0.02, speedShare * factor)));
      }
      case HUNG -> {
        member.process().holdStateMachine(true);
        yield () -> member.process().holdStateMachine(false);
      }
      case PAUSED -> {
        member.setPaused(true);
        yield () -> member.setPaused(false);
      }
      case THROTTLED -> {
        Duration period = millis(100, 3000);
        Duration stopped = period.multipliedBy(random.between(10, 95)).dividedBy(100);
        tell("stops for " + stopped + " of each " + period);
        member.process().throttle(stopped, period);
        yield () -> member.process().throttle(Duration.ZERO, period);
      }
      case DEAF -> cut(true, false);
      case MUTE -> cut(false, true);
      case ISOLATED -> cut(true, true);
      case DISTANT -> {
        Duration time = millis(20, 2000);
        tell("has round trips of " + time);
        forEachPeer(peer -> delays.roundTrip(member.id(), peer, time));
        yield () -> forEachPeer(peer -> delays.roundTrip(member.id(), peer, cluster.roundTrip()));
      }
      case SLOW_DISK -> {
        Duration time = millis(20, 5000);
        tell("syncs in " + time);
        delays.sync(member.id(), time);
        yield () -> delays.sync(member.id(), cluster.sync());
      }
      case STALLED_DISK -> {
        disk.stallSyncs();
        yield disk::resumeSyncs;
      }
      case FULL_DISK -> {
        disk.beginShortage("the disk is full");
        yield disk::endShortage;
      }
    };
  }

  private void setSpeed(double share) {
    speedShare = share;
    member.setSpeed(share * cluster.speed());
  }

  private void restart() {
    member.kill(random.chance(0.5));
    member.start();
  }

  private Runnable restoreSlowly() {
    if (!cluster.isFounder(member)) {
      restart();
      return () -> {};
    }
    member.kill(false);
    member.startRestoring();
    return () -> {
      try {
        if (member.process().stepped().awaitsRestore()) {
          member.process().stepped().restore();
        }
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    };
  }

  /** Cuts the links with all peers. Those with other ailing members heal when either is cured. */
  private Runnable cut(boolean isDeaf, boolean isMute) {
    MemoryNetwork network = cluster.nodes().network();
    member.setCutOff(true);
    if (isDeaf) {
      forEachPeer(peer -> network.cut(NodeId.of(peer), member.nodeId()));
    }
    if (isMute) {
      forEachPeer(peer -> network.cut(member.nodeId(), NodeId.of(peer)));
    }
    return () -> {
      member.setCutOff(false);
      forEachPeer(peer -> network.heal(NodeId.of(peer), member.nodeId()));
      forEachPeer(peer -> network.heal(member.nodeId(), NodeId.of(peer)));
    };
  }

  private void forEachPeer(IntConsumer action) {
    IntStream.rangeClosed(1, Cluster.LAST_ID).filter(it -> it != member.id()).forEach(action);
  }

  /** Runs a task now, and again in each period until the ailment ends. */
  private Runnable repeat(Duration period, Runnable task) {
    task.run();
    later(period, () -> repeat(period, task));
    return () -> {};
  }

  private void later(Duration delay, Runnable task) {
    int current = spell;
    cluster
        .driver()
        .after(
            delay,
            () -> {
              if (spell == current) {
                task.run();
              }
            });
  }

  /** Draws a time of which each order of magnitude is about equally likely. */
  private Duration millis(long least, long most) {
    double factor = StrictMath.pow((double) most / least, random.fraction());
    return Duration.ofMillis((long) (least * factor));
  }

  private void tell(String what) {
    cluster.verdict().tell(member + ": " + what);
  }
}

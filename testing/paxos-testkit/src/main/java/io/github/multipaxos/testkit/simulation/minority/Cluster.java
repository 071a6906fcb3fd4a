package io.github.multipaxos.testkit.simulation.minority;

import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.node.handle.NodeHandle;
import io.github.multipaxos.testkit.simulation.RandomSource;
import io.github.multipaxos.testkit.simulation.engine.DrivenCluster;
import io.github.multipaxos.testkit.simulation.engine.Driver;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;

/** The members of a run. The seed chooses their number, their speed, and the healthy majority. */
final class Cluster {

  /** The highest id, which leaves room for a witness or a joiner. */
  static final int LAST_ID = 6;

  private static final int BURST = 500;

  private final int founders;
  private final boolean hasWitness;
  private final int speed;
  private final Duration roundTrip;
  private final Duration sync;
  private final PaxosConfig config;
  private final DrivenCluster<Long, Long> nodes;
  private final Verdict verdict;
  private final Ledger ledger;
  private final List<Member> members = new ArrayList<>();
  private final List<Member> healthy = new ArrayList<>();
  private final List<Member> minority = new ArrayList<>();

  Cluster(RandomSource random) {
    founders = random.pick(List.of(3, 3, 3, 3, 3, 3, 4, 5));
    hasWitness = founders == 3 && random.chance(0.35);
    speed = (int) random.between(25, 50);
    roundTrip = Duration.ofNanos(random.between(200_000, 10_000_000));
    sync = Duration.ofNanos(random.between(200_000, 5_000_000));
    config =
        random.chance(0.3) // with short logs, a member needs a snapshot to catch up
            ? PaxosConfig.builder().snapshotBytes(20_000L << random.below(4)).build()
            : PaxosConfig.builder().build();
    nodes = new DrivenCluster<>(founders, id -> members.get(id - 1).builder(config));
    nodes.delays().seed(random.nextLong()).roundTrips(LAST_ID, roundTrip).syncs(LAST_ID, sync);
    verdict = new Verdict(driver().timeline());
    ledger = new Ledger(verdict);
  }

  /** Starts the members, divides them, and lets any of the replicas lead. */
  void found(RandomSource random) {
    for (int i = 0; i < founders; i++) {
      healthy.add(add(false));
    }
    healthy.forEach(Member::start);
    driver().elect(1);
    if (hasWitness) {
      Member witness = add(true);
      healthy.add(witness);
      witness.start();
      driver()
          .await(healthy.get(0).node().changeMembers(it -> it.remove(3).addWitness(4, "memory:4")));
      healthy.remove(2).kill(false);
    }
    driver().elect(random.pick(healthyReplicas()).id());
    if (random.chance(0.25)) {
      writeHistory(random.between(50, 200) * speed);
    }
    while (minority.size() < (founders - 1) / 2) {
      minority.add(healthy.remove(random.below(healthy.size())));
    }
    verdict.tell(this.toString());
  }

  /**
   * Gives the cluster a long log, as if it had run for minutes. The commands cost nothing now, but
   * do in a replay. The members then have to forget the rate of this burst (rule C11).
   */
  private void writeHistory(long commands) {
    verdict.tell("the log begins with " + commands + " commands");
    healthy.forEach(it -> it.setSpeed(Double.POSITIVE_INFINITY));
    for (long first = 0; first < commands; first += BURST) {
      CompletableFuture<?>[] answers =
          LongStream.range(first, Math.min(commands, first + BURST))
              .mapToObj(healthy.get(0).node()::propose)
              .toArray(CompletableFuture<?>[]::new);
      driver().await(CompletableFuture.allOf(answers));
    }
    driver().advance(Duration.ofSeconds(33));
    healthy.forEach(it -> it.setSpeed(speed));
  }

  /** Adds a machine with the next id, and does not start it. */
  Member add(boolean isWitness) {
    Member member = new Member(members.size() + 1, isWitness, nodes, ledger);
    member.setSpeed(speed);
    members.add(member);
    return member;
  }

  /** Returns the ballot of the leader that all healthy members follow, or {@link Ballot#NONE}. */
  Ballot leader() {
    List<Ballot> leaders =
        healthy.stream()
            .map(it -> NodeHandle.of(it.node()).status())
            .map(it -> it.leader().isPresent() ? it.ballot() : Ballot.NONE)
            .distinct()
            .toList();
    return leaders.size() == 1 ? leaders.get(0) : Ballot.NONE;
  }

  /** Returns the commands that a healthy member can apply in a second. */
  int speed() {
    return speed;
  }

  Duration roundTrip() {
    return roundTrip;
  }

  Duration sync() {
    return sync;
  }

  boolean isFounder(Member member) {
    return member.id() <= founders;
  }

  boolean hasWitness() {
    return hasWitness;
  }

  /** Returns all machines, including those that are members no more. */
  List<Member> members() {
    return members;
  }

  List<Member> healthy() {
    return healthy;
  }

  List<Member> healthyReplicas() {
    return healthy.stream().filter(it -> !it.isWitness()).toList();
  }

  /** Returns the first members that may ail. */
  List<Member> minority() {
    return minority;
  }

  DrivenCluster<Long, Long> nodes() {
    return nodes;
  }

  Driver driver() {
    return nodes.driver();
  }

  Verdict verdict() {
    return verdict;
  }

  Ledger ledger() {
    return ledger;
  }

  @Override
  public String toString() {
    return "%s stay healthy beside %s%s; speed %s, round trip %s, sync %s, snapshot-bytes %s"
        .formatted(
            healthy,
            minority,
            hasWitness ? ", and node 4 is a witness" : "",
            speed,
            roundTrip,
            sync,
            config.snapshotBytes());
  }
}

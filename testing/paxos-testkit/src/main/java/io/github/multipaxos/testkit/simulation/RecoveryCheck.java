package io.github.multipaxos.testkit.simulation;

import io.github.multipaxos.log.tool.SimulatedRecovery;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.Decree.StopSign;
import io.github.multipaxos.model.Vote;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Predicate;

/**
 * Checks invariant I27 on the tier {@link Tier#FULL}: {@code paxos recover} gives a prefix of the
 * history from any of the directories at any moment, and all of it from enough of them. Beyond what
 * it can prove, it keeps the chosen commands that they have votes for. The check works on copies
 * and has its own random numbers, so it does not change the run.
 */
final class RecoveryCheck {

  static final String INVARIANT = "I27";
  private static final long SALT = 0x7265636F766572L;

  /** How often a run is interrupted to see whether the members have changed. */
  private static final int PAUSES = 10_000;

  /** How many moments of a run are drawn, on average, and at most how many follow stop signs. */
  private static final int MOMENTS = 5;

  private static final int SUBSETS = 4;

  private final World<?, ?> world;
  private final RandomSource random;

  RecoveryCheck(World<?, ?> world) {
    this.world = world;
    this.random = new RandomSource(world.plan().line().seed() ^ SALT);
  }

  /** Lets {@code nanos} pass, and recovers at random moments and right after stop signs. */
  void runWithChecks(LivenessPhase.Runner runner, long nanos) {
    long end = world.timeline().nanos() + nanos;
    int afterSigns = 0;
    for (int i = 1; i < PAUSES && world.plan().line().tier() == Tier.FULL; i++) {
      long epoch = world.epochs().latest().epoch();
      runner.run(nanos / PAUSES);
      if (world.epochs().latest().epoch() > epoch && afterSigns < MOMENTS) {
        afterSigns++;
        checkNow();
      } else if (random.below(PAUSES) < MOMENTS) {
        checkNow();
      }
    }
    runner.run(end - world.timeline().nanos());
  }

  private void checkNow() {
    List<LeftDirectory> all = LeftDirectory.allOf(world, random);
    for (int i = 0; i < SUBSETS && !all.isEmpty(); i++) {
      List<LeftDirectory> given = new ArrayList<>(all);
      for (int lost = random.below(all.size()); lost > 0; lost--) {
        given.remove(random.below(given.size()));
      }
      check(given);
    }
  }

  private void check(List<LeftDirectory> given) {
    SimulatedRecovery recovery;
    try {
      recovery = new SimulatedRecovery(given.stream().map(LeftDirectory::content).toList());
    } catch (IOException e) {
      if (given.stream().allMatch(LeftDirectory::isIntact)
          && world.nodes().stream().noneMatch(it -> it.diskReplacement().wasUnmounted())) {
        throw new SimulationFailure(INVARIANT, "recover refuses intact directories: " + e, e);
      }
      world.coverage().mark("recovery refused");
      return;
    }
    try {
      SortedMap<Long, Decree> decrees = RecoveredLog.decreesOf(recovery, random);
      requirePrefix(given, recovery, decrees.headMap(recovery.provedThrough() + 1));
      requireVotesKept(given, recovery, decrees);
    } catch (IOException e) {
      throw failure(recovery, "writes a log that cannot be read: " + e.getMessage());
    }
    requireEnough(given, recovery);
  }

  private void requirePrefix(
      List<LeftDirectory> given, SimulatedRecovery recovery, SortedMap<Long, Decree> decrees) {
    decrees.forEach(
        (slot, decree) -> {
          Optional<Decree> chosen = world.global().chosen(slot);
          if (chosen.isPresent() && !chosen.get().equals(decree)) {
            throw failure(
                recovery,
                "puts " + decree + " into slot " + slot + ", where " + chosen.get() + " is chosen");
          }
        });
    long through = recovery.provedThrough();
    if (through <= world.global().chosenThrough()) {
      if (through == recovery.throughSlot() && recovery.members().epoch() != epochAfter(through)) {
        throw failure(recovery, "ends in epoch " + recovery.members().epoch());
      }
      return;
    }
    // A quorum may have votes on its disks that it has not yet reported as durable.
    long epoch = world.epochs().latest().epoch();
    long nodes = bits(given, it -> true);
    if (isQuorum(epoch, ~nodes) && !isQuorum(epoch, nodes)) {
      throw failure(recovery, "keeps slots in which the other nodes can still choose anything");
    }
    world.coverage().mark("recovery fills open slots");
  }

  /** Checks the first slot in which the recovered history leaves the chosen one. */
  private void requireVotesKept(
      List<LeftDirectory> given, SimulatedRecovery recovery, SortedMap<Long, Decree> decrees) {
    long slot = recovery.provedThrough() + 1;
    while (decrees.containsKey(slot) && isChosen(slot, decrees.get(slot))) {
      world.coverage().mark("recovery keeps a chosen vote without proof");
      slot++;
    }
    long next = slot;
    Optional<Vote> highest =
        given.stream()
            .flatMap(it -> it.content().openVoteIn(next).stream())
            .max(Comparator.comparing(Vote::ballot));
    if (given.stream().allMatch(LeftDirectory::isIntact)
        && highest.isPresent()
        && highest.get().decree() instanceof Decree.CommandBatch batch
        && isChosen(slot, batch)) {
      throw failure(recovery, "drops the chosen commands of slot " + slot + ", which it was given");
    }
  }

  private boolean isChosen(long slot, Decree decree) {
    return world.global().chosen(slot).equals(Optional.of(decree));
  }

  private void requireEnough(List<LeftDirectory> given, SimulatedRecovery recovery) {
    long chosen = world.global().chosenThrough();
    boolean isLoss = recovery.throughSlot() < chosen;
    if (isLoss && recovery.isComplete()) {
      throw failure(recovery, "reports that nothing is lost");
    }
    // Until it is confirmed, a directory cannot be told from one that replaces a lost disk.
    if (isLoss
        && world.votingRights().areAllAdmitted()
        && !isQuorum(epochAfter(chosen - 1), ~bits(given, LeftDirectory::isIntact))) {
      throw failure(recovery, "loses slots, although it has an intact member of every quorum");
    }
    world.coverage().mark(isLoss ? "recovery gives a prefix" : "recovery keeps everything");
    if (recovery.members().epoch() > 0) {
      world.coverage().mark("recovery after a stop sign");
    }
  }

  private long epochAfter(long chosenSlot) {
    for (long slot = chosenSlot; slot > 0; slot--) {
      if (world.global().chosen(slot).orElseThrow() instanceof StopSign sign) {
        return sign.next().epoch();
      }
    }
    return 0;
  }

  private boolean isQuorum(long epoch, long nodesBits) {
    return world.epochs().isQuorum(Ballot.lowestOf(epoch), nodesBits);
  }

  private static long bits(List<LeftDirectory> directories, Predicate<LeftDirectory> which) {
    return directories.stream()
        .filter(which)
        .mapToLong(it -> EpochHistory.bit(it.node()))
        .reduce(0, (some, one) -> some | one);
  }

  private SimulationFailure failure(SimulatedRecovery recovery, String what) {
    return new SimulationFailure(
        INVARIANT,
        "recover "
            + what
            + "; slots up to "
            + world.global().chosenThrough()
            + " are chosen, and it reports\n"
            + recovery.report());
  }
}

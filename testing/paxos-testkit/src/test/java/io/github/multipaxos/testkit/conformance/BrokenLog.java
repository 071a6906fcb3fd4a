package io.github.multipaxos.testkit.conformance;

import io.github.multipaxos.model.Boots;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.Identity;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.spi.DurableLog;
import io.github.multipaxos.testkit.memory.MemoryDisk;
import io.github.multipaxos.testkit.memory.MemoryLog;
import io.github.multipaxos.testkit.memory.MemoryPeers;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;

/** Ways to break a log, each with the checks that must notice. */
enum BrokenLog {
  NAMES_ANOTHER_NODE(
      (disk, log) ->
          BrokenLogs.misnaming(
              log,
              identity ->
                  new Identity(
                      identity.cluster(), NodeId.of(9), identity.incarnation(), identity.boots())),
      "createsAnEmptyLogForTheGivenClusterAndNode"),
  REUSES_A_BOOT_COUNT(
      (disk, log) ->
          BrokenLogs.misnaming(
              log, identity -> booted(identity, Boots.latest(1, identity.boots().bootId()))),
      "increasesTheBootCountAtEachOpening",
      "makesTheBootCountDurableWhenItOpens"),
  FORGETS_WHOSE_ITS_BOOTS_WERE(
      (disk, log) ->
          BrokenLogs.misnaming(
              log,
              identity ->
                  booted(identity, Boots.latest(identity.boot(), identity.boots().bootId()))),
      "keepsTheProcessNumbersOfEarlierBoots",
      "makesTheProcessNumberDurableWhenItOpens"),
  DRAWS_NO_PROCESS(
      (disk, log) ->
          BrokenLogs.misnaming(
              log, identity -> booted(identity, Boots.latest(identity.boot(), identity.boot()))),
      "drawsANewProcessNumberAtEachOpening"),
  DRAWS_AN_INCARNATION_AT_EVERY_OPENING(
      (disk, log) -> BrokenLogs.misnaming(log, identity -> reborn(identity, nextNumber())),
      "keepsTheIncarnationAfterRestartsAndCrashes"),
  HAS_THE_SAME_INCARNATION_AS_ANY_OTHER(
      (disk, log) -> BrokenLogs.misnaming(log, identity -> reborn(identity, 4)),
      "drawsANewIncarnationForEachNewLog"),
  LOSES_RECORDS_ON_REOPENING(
      (disk, log) -> BrokenLogs.replaying(log, BrokenLogs::withoutTheLast),
      "replaysEveryKindOfRecordInOrder",
      "replaysTheSameRecordsAtEachOpening",
      "appendsAfterTheRecordsThatSurvivedACrash",
      "makesAllRecordsDurableOnClose",
      "keepsDurableRecordsAfterAPowerCut"),
  REPLAYS_THE_NEWEST_FIRST(
      (disk, log) -> BrokenLogs.replaying(log, BrokenLogs::newestFirst),
      "replaysEveryKindOfRecordInOrder",
      "keepsDurableRecordsAfterAKill"),
  FORGETS_WHOM_IT_HAS_MET(
      (disk, log) -> BrokenLogs.knowing(log, new MemoryPeers()),
      "keepsEntriesAfterRestartsAndCrashes",
      "runsCallbacksOfEntriesAfterThoseOfEarlierAppends"),
  HAS_BEEN_ADMITTED_AND_SEES_NOBODY(
      (disk, log) -> BrokenLogs.knowing(log, BrokenLogs.shyPeers()),
      "hasNoPeersAndIsNotAdmittedWhenNew",
      "returnsANewEntryAtOnce"),
  FORGETS_ITS_FACTS(
      (disk, log) -> BrokenLogs.forgettingFacts(log), "keepsTheLatestFactsAfterRestartsAndKills"),
  SEALS_NO_SLOT(
      (disk, log) -> BrokenLogs.sealingNoSlot(log), "erasesTheSealedRecordsAndKeepsLaterOnes"),
  OPENS_FOR_ANYBODY(
      (disk, log) -> BrokenLogs.openingForAnybody(log),
      "refusesToOpenForAnotherCluster",
      "refusesToOpenForAnotherNode"),
  OPENS_FOR_ANY_VOTERS(
      (disk, log) -> BrokenLogs.openingForAnyVoters(log),
      "refusesToOpenWithOtherVoters",
      "makesTheVotersDurableWhenItOpens"),
  OPENS_WHAT_IS_OPEN(
      (disk, log) -> BrokenLogs.openingWhatIsOpen(disk, log), "refusesToOpenWhileInUse"),
  SWALLOWS_WHAT_REPLAY_THROWS(
      (disk, log) -> BrokenLogs.swallowingWhatReplayThrows(log), "failsToOpenIfReplayThrows"),
  BELIEVES_WHAT_IT_FINDS(BrokenLogs::believingWhatItFinds, "syncsReplayedRecordsBeforeOpenReturns"),
  REORDERS_CALLBACKS(
      (disk, log) -> BrokenLogs.swappingTheFirstCallbacks(log), "runsCallbacksInOrder"),
  OVERLAPS_CALLBACKS(
      (disk, log) -> BrokenLogs.overlappingCallbacks(log), "runsCallbacksOneAtATime"),
  CONFIRMS_BEFORE_IT_WRITES(
      (disk, log) -> BrokenLogs.confirmingBeforeItWrites(log),
      "keepsDurableRecordsAfterAKill",
      "keepsDurableRecordsAfterAPowerCut"),
  CONFIRMS_BEFORE_IT_SYNCS(
      (disk, log) -> BrokenLogs.confirmingBeforeItSyncs(log), "acceptsRecordsWhileASyncHangs"),
  CONFIRMS_AT_ONCE_FOR_NOTHING(
      (disk, log) -> BrokenLogs.confirmingAtOnceForNothing(log),
      "runsTheCallbackOfAnEmptyAppendAfterEarlierCallbacks"),
  SYNCS_FOR_NOTHING(
      (disk, log) -> BrokenLogs.syncingForNothing(log), "needsNoSyncForAnEmptyAppend"),
  WAITS_FOR_THE_DISK(
      (disk, log) -> BrokenLogs.waitingForTheDisk(log),
      "runsCallbacksOnItsOwnThread",
      "acceptsRecordsWhileASyncHangs"),
  READS_THE_FIRST_VOTE(
      (disk, log) -> BrokenLogs.readingFromATable(log, false), "readsTheLatestDecreeOfASlot"),
  READS_WHATEVER_IT_HAS(
      (disk, log) -> BrokenLogs.readingFromATable(log, true),
      "stopsAtASlotWithoutARecord",
      "readsOnlyDurableRecords",
      "readsAtMostMaxBytes"),
  READS_NO_OPS(
      (disk, log) ->
          BrokenLogs.reading(
              log,
              (inner, firstSlot, throughSlot, maxBytes) ->
                  inner.read(firstSlot, throughSlot, maxBytes).stream()
                      .map(decree -> (Decree) Decree.Noop.INSTANCE)
                      .toList()),
      "readsEveryKindOfDecree"),
  READS_NOTHING_TOO_LARGE(
      (disk, log) -> BrokenLogs.reading(log, BrokenLogs::nothingTooLarge),
      "readsOneDecreeThatExceedsMaxBytes"),
  READS_ON_ONE_THREAD(
      (disk, log) -> BrokenLogs.readingOnOneThread(log), "readsWhileRecordsAreAppended"),
  READS_WHAT_WAS_LEARNT_FOR_A_VOTE(
      (disk, log) -> BrokenLogs.readingVotes(log, BrokenLogs::withTheLatestDecrees),
      "readsTheLatestVoteOfASlotWithItsBallot"),
  READS_ALL_VOTES_AT_ONCE(
      (disk, log) ->
          BrokenLogs.readingVotes(
              log,
              (inner, firstSlot, throughSlot, maxBytes) ->
                  inner.readVotes(firstSlot, throughSlot, Long.MAX_VALUE)),
      "readsVotesUpToAGapOrALimit"),
  DROPS_ALL_BEFORE_A_COMPACTION(
      (disk, log) -> BrokenLogs.replaying(log, BrokenCompactions::fromTheMarkOn),
      "keepsRecordsAboveTheCompactedSlot"),
  DROPS_THE_MARK_OF_A_COMPACTION(
      (disk, log) -> BrokenLogs.replaying(log, BrokenCompactions::behindTheMark),
      "keepsTheCompactedRecordAndAllLaterRecords",
      "keepsTheCompactedLogAfterAKill",
      "keepsTheCompactedLogAfterAPowerCut",
      "compactsWhileRecordsAreAppended"),
  DROPS_LOW_SLOTS_WHEREVER_THEY_ARE(
      (disk, log) -> BrokenLogs.replaying(log, BrokenCompactions::withoutLowSlots),
      "deletesOnlyTheOldestRecords",
      "keepsTheCompactedLogAfterAKill",
      "keepsTheCompactedLogAfterAPowerCut"),
  LOSES_TRACK_OF_WHAT_IT_KEPT(
      (disk, log) -> BrokenCompactions.losingTrack(log), "readsDecreesAboveTheCompactedSlot"),
  THROWS_FOR_WHAT_HAS_GONE(
      (disk, log) -> BrokenCompactions.throwingForWhatHasGone(log),
      "readsCorrectDecreesOrNoneUpToTheCompactedSlot"),
  COMPACTS_ON_ONE_THREAD(
      (disk, log) -> BrokenCompactions.compactingOnOneThread(log),
      "compactsWhileRecordsAreAppended"),
  REFUSES_LOWER_SLOTS(
      (disk, log) -> BrokenCompactions.refusingLowerSlots(log), "ignoresACompactionUpToALowerSlot"),
  LEAVES_WITHOUT_A_WORD(
      (disk, log) -> BrokenLogs.leavingWithoutAWord(disk), "makesAllRecordsDurableOnClose"),
  KEEPS_HOLD(
      (disk, log) -> BrokenLogs.keepingHold(log),
      "canBeReopenedAfterClose",
      "increasesTheBootCountAtEachOpening"),
  REPORTS_NO_FAILURE(
      (disk, log) -> BrokenLogs.listeningWith(log, listener -> (reason, cause) -> {}),
      "reportsAFailureOnce"),
  REPORTS_A_FAILURE_TWICE(
      (disk, log) ->
          BrokenLogs.listeningWith(
              log,
              listener ->
                  (reason, cause) -> {
                    listener.failed(reason, cause);
                    listener.failed(reason, cause);
                  }),
      "reportsAFailureOnce"),
  CONFIRMS_AFTER_A_FAILURE(
      (disk, log) ->
          BrokenLogs.afterAFailure(
              log, (records, whenDurable) -> BrokenLogs.runElsewhere(whenDurable)),
      "runsNoCallbackAfterAFailure"),
  THROWS_AFTER_A_FAILURE(
      (disk, log) ->
          BrokenLogs.afterAFailure(
              log,
              (records, whenDurable) -> {
                throw new IllegalStateException("broken on purpose");
              }),
      "doesNotThrowOnAppendAfterAFailure"),
  WRITES_AFTER_A_FAILURE(
      (disk, log) ->
          BrokenLogs.afterAFailure(
              log, (records, whenDurable) -> BrokenLogs.appendBehindItsBack(disk, records)),
      "keepsDurableRecordsAndIgnoresAppendsAfterAFailure");

  private static final AtomicLong NUMBERS = new AtomicLong(100);

  private final BiFunction<MemoryDisk, MemoryLog, DurableLog> maker;
  private final Set<String> noticing;

  BrokenLog(BiFunction<MemoryDisk, MemoryLog, DurableLog> maker, String... noticing) {
    this.maker = maker;
    this.noticing = Set.copyOf(List.of(noticing));
  }

  DurableLog on(MemoryDisk disk, MemoryLog log) {
    return maker.apply(disk, log);
  }

  /** Returns the names of the checks that must fail. */
  Set<String> noticing() {
    return noticing;
  }

  private static long nextNumber() {
    return NUMBERS.incrementAndGet();
  }

  private static Identity reborn(Identity identity, long incarnation) {
    return new Identity(identity.cluster(), identity.node(), incarnation, identity.boots());
  }

  private static Identity booted(Identity identity, Boots boots) {
    return new Identity(identity.cluster(), identity.node(), identity.incarnation(), boots);
  }
}

package io.github.multipaxos.testkit.conformance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.multipaxos.model.Boots;
import io.github.multipaxos.model.ClusterId;
import io.github.multipaxos.model.Identity;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.record.LogRecord;
import io.github.multipaxos.spi.DurableLog;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Checks {@link DurableLog#open}. Part of {@link DurableLogConformance}. */
interface LogOpeningConformance extends LogFixture {

  /** "Opens the log, or creates it if it does not exist." */
  @Test
  default void createsAnEmptyLogForTheGivenClusterAndNode() throws Exception {
    LogStorage storage = newStorage();

    try (LogProbe log = LogProbe.open(this, storage)) {
      assertTrue(log.replayed().isEmpty(), "a new log must not replay any records");
      assertEquals(
          LogProbe.CLUSTER,
          log.identity().cluster(),
          "the identity must name the cluster passed to open");
      assertEquals(
          LogProbe.NODE, log.identity().node(), "the identity must name the node passed to open");
      assertTrue(log.identity().boot() >= 1, "the first boot count must be at least 1");
    }
  }

  /** "Passes every surviving record to replay, oldest first." */
  @Test
  default void replaysEveryKindOfRecordInOrder() throws Exception {
    LogStorage storage = newStorage();
    List<LogRecord> records = SampleRecords.everyKind();
    try (LogProbe log = LogProbe.open(this, storage)) {
      for (LogRecord record : records) {
        log.append(record);
      }
    }

    List<LogRecord> replayed = LogProbe.replayOf(this, storage);

    assertEquals(
        records, replayed, "open must replay all records as they were appended, oldest first");
  }

  /** Opening the log changes only its boot history, not its records. */
  @Test
  default void replaysTheSameRecordsAtEachOpening() throws Exception {
    LogStorage storage = newStorage();
    List<LogRecord> records = new ArrayList<>(SampleRecords.votedThrough(3));
    try (LogProbe log = LogProbe.open(this, storage)) {
      log.persist(records);
    }

    LogProbe.replayOf(this, storage);
    try (LogProbe log = LogProbe.open(this, storage)) {
      assertEquals(records, log.replayed(), "each opening must replay the same records");
      log.persist(SampleRecords.voted(4));
    }

    assertEquals(
        SampleRecords.votedThrough(4),
        LogProbe.replayOf(this, storage),
        "new records must follow those that were replayed");
  }

  /**
   * "The boot count of the returned identity is … higher than the boot count of any earlier call."
   */
  @Test
  default void increasesTheBootCountAtEachOpening() throws Exception {
    LogStorage storage = newStorage();
    long boot = 0;
    for (int i = 0; i < 4; i++) {
      try (LogProbe log = LogProbe.open(this, storage)) {
        assertTrue(log.identity().boot() > boot, "each opening must return a higher boot count");
        boot = log.identity().boot();
      }
    }
  }

  /**
   * "The boot count of the returned identity is durable": also if the process crashes before it
   * appends anything.
   */
  @Test
  default void makesTheBootCountDurableWhenItOpens() throws Exception {
    LogStorage storage = newStorage();
    try (LogProbe log = LogProbe.open(this, storage)) {
      List<LogStorage> crashed = afterEachKindOfCrash(storage);
      for (LogStorage left : crashed) {
        try (LogProbe next = LogProbe.open(this, left)) {
          assertTrue(
              next.identity().boot() > log.identity().boot(),
              "the boot count must be durable when open returns, even if a crash follows at once");
        }
      }
    }
  }

  /** "The identity also contains the random ids of earlier boots." */
  @Test
  default void keepsTheProcessNumbersOfEarlierBoots() throws Exception {
    LogStorage storage = newStorage();
    Boots seen = Boots.NONE;
    for (int i = 0; i < Boots.MAX_BOOT_IDS + 2; i++) {
      try (LogProbe log = LogProbe.open(this, storage)) {
        Boots boots = log.identity().boots();
        assertEquals(
            seen.opened(boots.bootId()),
            boots,
            "Identity.boots must contain the earlier boots with their boot ids");
        seen = boots;
      }
    }
  }

  /**
   * "Generates a random number that identifies this boot": a copy of the log therefore gets another
   * number, although it has the same boot count.
   */
  @Test
  default void drawsANewProcessNumberAtEachOpening() throws Exception {
    LogStorage storage = newStorage();
    LogProbe.replayOf(this, storage);
    LogStorage copy = storage.afterKill();
    try (LogProbe one = LogProbe.open(this, storage);
        LogProbe other = LogProbe.open(this, copy)) {
      assertEquals(
          one.identity().boot(),
          other.identity().boot(),
          "a log and its copy must have the same boot count when each is opened once");
      assertNotEquals(
          one.identity().boots().bootId(),
          other.identity().boots().bootId(),
          "each opening must draw a new random boot id");
    }
  }

  /** "Stores it durably": also if the process crashes before it appends anything. */
  @Test
  default void makesTheProcessNumberDurableWhenItOpens() throws Exception {
    LogStorage storage = newStorage();
    try (LogProbe log = LogProbe.open(this, storage)) {
      Boots boots = log.identity().boots();
      for (LogStorage left : afterEachKindOfCrash(storage)) {
        try (LogProbe next = LogProbe.open(this, left)) {
          Boots found = next.identity().boots();
          assertEquals(
              OptionalLong.of(boots.bootId()),
              found.bootIdOf(boots.boot()),
              "the boot id must be durable when open returns");
        }
      }
    }
  }

  /** The incarnation is drawn when the log is created, and never changes (rule N1). */
  @Test
  default void keepsTheIncarnationAfterRestartsAndCrashes() throws Exception {
    LogStorage storage = newStorage();
    LogProbe.replayOf(this, storage);
    try (LogProbe log = LogProbe.open(this, storage)) {
      List<LogStorage> crashed = afterEachKindOfCrash(storage);
      for (LogStorage left : crashed) {
        try (LogProbe next = LogProbe.open(this, left)) {
          assertEquals(
              log.identity().incarnation(),
              next.identity().incarnation(),
              "the incarnation of a log must never change");
        }
      }
      log.closeNow();
      try (LogProbe next = LogProbe.open(this, storage)) {
        assertEquals(
            log.identity().incarnation(),
            next.identity().incarnation(),
            "the incarnation of a log must never change");
      }
    }
  }

  private List<LogStorage> afterEachKindOfCrash(LogStorage storage) throws Exception {
    List<LogStorage> crashed = new ArrayList<>();
    crashed.add(storage.afterKill());
    if (storage.faults().isPresent()) {
      crashed.add(storage.faults().get().afterPowerCut());
    }
    return crashed;
  }

  /**
   * A log that was lost and created again needs another incarnation, because its promises are lost
   * (rule N1).
   */
  @Test
  default void drawsANewIncarnationForEachNewLog() throws Exception {
    try (LogProbe one = LogProbe.open(this, newStorage());
        LogProbe other = LogProbe.open(this, newStorage())) {
      assertNotEquals(
          one.identity().incarnation(),
          other.identity().incarnation(),
          "each new log must draw a new random incarnation");
    }
  }

  /** "IOException if the log … belongs to another cluster." */
  @Test
  default void refusesToOpenForAnotherCluster() throws Exception {
    assertRefusesToOpen(new ClusterId("another"), LogProbe.NODE, LogProbe.VOTERS);
  }

  /** "IOException if the log … belongs to another … node." */
  @Test
  default void refusesToOpenForAnotherNode() throws Exception {
    assertRefusesToOpen(LogProbe.CLUSTER, NodeId.of(2), LogProbe.VOTERS);
  }

  /** "Opening an existing log fails if voters differs" from the recorded voters. */
  @Test
  default void refusesToOpenWithOtherVoters() throws Exception {
    assertRefusesToOpen(LogProbe.CLUSTER, LogProbe.NODE, ids(1, 2, 4));
    assertRefusesToOpen(LogProbe.CLUSTER, LogProbe.NODE, ids(1, 2));
    assertRefusesToOpen(LogProbe.CLUSTER, LogProbe.NODE, ids(1, 2, 3, 4));
  }

  /** "A new log durably records the voters before this method returns." */
  @Test
  default void makesTheVotersDurableWhenItOpens() throws Exception {
    LogStorage storage = newStorage();
    try (LogProbe log = LogProbe.open(this, storage)) {
      assertEquals(LogProbe.VOTERS, log.firstVoters(), "the log must report its first voters");
      for (LogStorage crashed : afterEachKindOfCrash(storage)) {
        assertThrows(
            IOException.class,
            () ->
                tryOpen(
                    crashed.newLog(), log.identity().cluster(), LogProbe.NODE, ids(1), it -> {}),
            "the voters must be durable when open returns: opening with others must fail");
      }
    }
  }

  private static Set<NodeId> ids(int... values) {
    return IntStream.of(values).mapToObj(NodeId::of).collect(Collectors.toSet());
  }

  private void assertRefusesToOpen(ClusterId cluster, NodeId node, Set<NodeId> voters)
      throws Exception {
    LogStorage storage = newStorage();
    try (LogProbe log = LogProbe.open(this, storage)) {
      log.persist(SampleRecords.voted(1));
    }

    DurableLog foreign = storage.newLog();
    IOException refusal =
        assertThrows(
            IOException.class,
            () -> tryOpen(foreign, cluster, node, voters, record -> {}),
            "open must throw an IOException for cluster "
                + cluster
                + ", node "
                + node
                + " and voters "
                + voters
                + ", because the log belongs to others");

    assertNotNull(refusal.getMessage(), "the IOException must have a message");
    assertEquals(
        SampleRecords.votedThrough(1),
        LogProbe.replayOf(this, storage),
        "a refused opening must leave the records unchanged");
  }

  /** "IOException if the log … is in use." */
  @Test
  default void refusesToOpenWhileInUse() throws Exception {
    LogStorage storage = newStorage();
    try (LogProbe log = LogProbe.open(this, storage)) {
      DurableLog second = storage.newLog();

      assertThrows(
          IOException.class,
          () -> tryOpen(second, LogProbe.CLUSTER, LogProbe.NODE, LogProbe.VOTERS, record -> {}),
          "open must throw an IOException while the log is in use");

      log.persist(SampleRecords.voted(1));
    }
    assertEquals(
        SampleRecords.votedThrough(1),
        LogProbe.replayOf(this, storage),
        "a failed opening must leave the log usable and its records unchanged");
  }

  /** "An exception that it throws cancels the call." The log can be opened again afterwards. */
  @Test
  default void failsToOpenIfReplayThrows() throws Exception {
    LogStorage storage = newStorage();
    try (LogProbe log = LogProbe.open(this, storage)) {
      log.persist(SampleRecords.voted(1));
    }

    DurableLog abandoned = storage.newLog();
    IllegalStateException thrown = new IllegalStateException("giving up on purpose");
    Exception seen =
        assertThrows(
            Exception.class,
            () ->
                tryOpen(
                    abandoned,
                    LogProbe.CLUSTER,
                    LogProbe.NODE,
                    LogProbe.VOTERS,
                    record -> {
                      throw thrown;
                    }),
            "open must throw if replay throws");

    assertTrue(
        seen == thrown || seen.getCause() == thrown,
        "open must throw the exception of replay, or one with that cause");
    assertEquals(
        SampleRecords.votedThrough(1),
        LogProbe.replayOf(this, storage),
        "a failed opening must leave the log usable and its records unchanged");
  }

  /** Opens a log, and closes it if that succeeds, so that a failed check leaves no log open. */
  private static Identity tryOpen(
      DurableLog log,
      ClusterId cluster,
      NodeId node,
      Set<NodeId> voters,
      Consumer<LogRecord> replay)
      throws IOException {
    Identity identity = log.open(cluster, node, voters, replay, (reason, cause) -> {});
    log.close();
    return identity;
  }

  /**
   * "Records found only in the page cache of the operating system have been synced again" (rule
   * D3).
   */
  @Test
  default void syncsReplayedRecordsBeforeOpenReturns() throws Exception {
    LogStorage storage = newStorage();
    StorageFaults faults = faultsOf(storage);
    try (LogProbe log = LogProbe.open(this, storage)) {
      faults.stallSyncs();
      try {
        log.append(SampleRecords.voted(1));
        LogStorage killed = killOnceRecordsAreWritten(storage);
        try (LogProbe found = LogProbe.open(this, killed)) {
          LogStorage cut = faultsOf(killed).afterPowerCut();
          assertEquals(
              found.replayed(),
              LogProbe.replayOf(this, cut),
              "open must sync the records that it replays, so that they survive a power cut");
        }
      } finally {
        faults.resumeSyncs();
      }
    }
  }

  /**
   * Returns the storage after a kill, taken once the log has written a record. Gives up after a
   * second, because a log may hold back records that it cannot sync; then there is nothing to
   * check.
   */
  private LogStorage killOnceRecordsAreWritten(LogStorage storage) throws Exception {
    long deadlineNanos = System.nanoTime() + Math.min(timeout().toNanos(), 1_000_000_000L);
    LogStorage killed = storage.afterKill();
    while (LogProbe.replayOf(this, killed.afterKill()).isEmpty()
        && System.nanoTime() < deadlineNanos) {
      TimeUnit.MILLISECONDS.sleep(10);
      killed = storage.afterKill();
    }
    return killed;
  }
}

package io.github.multipaxos.testkit.conformance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.Vote;
import io.github.multipaxos.record.LogRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/**
 * Checks {@link io.github.multipaxos.spi.DurableLog#read} and {@link
 * io.github.multipaxos.spi.DurableLog#readVotes}. Part of {@link DurableLogConformance}.
 */
interface LogReadingConformance extends LogFixture {

  /** "Reads the decrees of consecutive slots, beginning with firstSlot." */
  @Test
  default void readsEveryKindOfDecree() throws Exception {
    LogStorage storage = newStorage();
    List<Decree> decrees = SampleRecords.everyDecree();
    try (LogProbe log = LogProbe.open(this, storage)) {
      for (int i = 0; i < decrees.size(); i++) {
        log.persist(new LogRecord.Learnt(i + 1, decrees.get(i)));
      }

      List<Decree> read = log.read(1, decrees.size());
      assertEquals(decrees, read, "read must return the decrees as they were appended");
      assertEquals(
          decrees.subList(1, 3),
          log.read(2, 3),
          "read must return only the decrees of the requested slots");
    }
    try (LogProbe log = LogProbe.open(this, storage)) {
      assertEquals(
          decrees,
          log.read(1, decrees.size()),
          "read must return the same decrees after the log was opened again");
    }
  }

  /** "For each slot it returns the decree of the latest Voted or Learnt." */
  @Test
  default void readsTheLatestDecreeOfASlot() throws Exception {
    LogStorage storage = newStorage();
    try (LogProbe log = LogProbe.open(this, storage)) {
      log.persist(SampleRecords.voted(1, 1, "first"), SampleRecords.voted(2, 1, "second"));
      log.persist(SampleRecords.voted(1, 2, "voted again"));
      assertEquals(
          texts("voted again", "second"),
          log.read(1, 2),
          "read must return the decree of the latest Voted or Learnt record of each slot");

      log.persist(new LogRecord.Learnt(1, SampleRecords.decree("learnt")));
      assertEquals(
          texts("learnt", "second"),
          log.read(1, 2),
          "read must return the decree of the latest Voted or Learnt record of each slot");

      log.persist(SampleRecords.voted(1, 3, "voted last"), new LogRecord.ChosenThrough(2));
      assertEquals(
          texts("voted last", "second"),
          log.read(1, 2),
          "read must return the decree of the latest Voted or Learnt record of each slot");
    }
    try (LogProbe log = LogProbe.open(this, storage)) {
      assertEquals(
          texts("voted last", "second"),
          log.read(1, 2),
          "read must return the latest decrees after the log was opened again");
    }
  }

  private static List<Decree> texts(String... texts) {
    List<Decree> decrees = new ArrayList<>();
    for (String text : texts) {
      decrees.add(SampleRecords.decree(text));
    }
    return decrees;
  }

  /** "Returns fewer decrees than requested if the next slot has no durable record." */
  @Test
  default void stopsAtASlotWithoutARecord() throws Exception {
    try (LogProbe log = LogProbe.open(this, newStorage())) {
      log.persist(SampleRecords.voted(5), SampleRecords.voted(1), SampleRecords.voted(2));

      assertEquals(2, log.read(1, 5).size(), "read must stop at slot 3, which has no record");
      assertEquals(
          List.of(), log.read(3, 5), "read must return nothing if the first slot has no record");
      assertEquals(
          1, log.read(5, 900).size(), "read must stop after slot 5, the last one with a record");
      assertEquals(
          List.of(),
          log.read(6, 900),
          "read must return nothing above the last slot with a record");
    }
  }

  /** "If the next slot has no durable record": a record is not durable before it is synced. */
  @Test
  default void readsOnlyDurableRecords() throws Exception {
    LogStorage storage = newStorage();
    StorageFaults faults = faultsOf(storage);
    try (LogProbe log = LogProbe.open(this, storage)) {
      log.persist(SampleRecords.voted(1));
      faults.stallSyncs();
      try {
        log.append(SampleRecords.voted(2));

        assertEquals(
            1, log.read(1, 2).size(), "read must stop at slot 2, whose record is not durable yet");
      } finally {
        faults.resumeSyncs();
      }
    }
  }

  /** "Or if the decrees would exceed maxBytes." */
  @Test
  default void readsAtMostMaxBytes() throws Exception {
    try (LogProbe log = LogProbe.open(this, newStorage())) {
      for (long slot = 1; slot <= 10; slot++) {
        log.append(new LogRecord.Learnt(slot, SampleRecords.decreeOfBytes(10_000)));
      }
      log.persist();

      assertEquals(
          3,
          log.read(1, 10, 35_000).size(),
          "read must not exceed maxBytes: 3 decrees of 10,000 bytes fit into 35,000");
      assertEquals(
          10,
          log.read(1, 10, 200_000).size(),
          "read must return all requested decrees that fit into maxBytes");
    }
  }

  /** "But returns at least one, however large." */
  @Test
  default void readsOneDecreeThatExceedsMaxBytes() throws Exception {
    try (LogProbe log = LogProbe.open(this, newStorage())) {
      for (long slot = 1; slot <= 2; slot++) {
        log.append(new LogRecord.Learnt(slot, SampleRecords.decreeOfBytes(1 << 20)));
      }
      log.persist();

      assertEquals(
          List.of(SampleRecords.decreeOfBytes(1 << 20)),
          log.read(1, 2, 1),
          "read must return one decree even if it is larger than maxBytes");
    }
  }

  /** "Called by any thread, concurrently with appends." */
  @Test
  default void readsWhileRecordsAreAppended() throws Exception {
    long slots = 300;
    AtomicLong durableThrough = new AtomicLong();
    try (LogProbe log = LogProbe.open(this, newStorage())) {
      CompletableFuture<Void> reading =
          CompletableFuture.runAsync(() -> readThrough(slots, durableThrough, log));
      for (long slot = 1; slot <= slots; slot++) {
        long through = slot;
        log.append(List.of(SampleRecords.voted(slot)), () -> durableThrough.set(through));
      }

      log.await(reading, "the concurrent reads finished");
    }
  }

  private static void readThrough(long slots, AtomicLong durableThrough, LogProbe log) {
    long through = 0;
    long deadlineNanos = System.nanoTime() + log.timeout().toNanos();
    while (through < slots) {
      assertTrue(
          System.nanoTime() < deadlineNanos,
          "appended records did not become durable within the timeout");
      through = durableThrough.get();
      assertEquals(
          SampleRecords.decreesThrough(through),
          log.readUnchecked(1, through),
          "read must return all durable decrees while another thread appends");
      Thread.onSpinWait();
    }
  }

  /** "The vote of the latest Voted, even if a later Learnt exists." */
  @Test
  default void readsTheLatestVoteOfASlotWithItsBallot() throws Exception {
    LogStorage storage = newStorage();
    List<Vote> votes = List.of(vote(2, "voted again"), vote(1, "second"));
    try (LogProbe log = LogProbe.open(this, storage)) {
      log.persist(SampleRecords.voted(1, 1, "first"), SampleRecords.voted(2, 1, "second"));
      assertEquals(
          List.of(vote(1, "first"), vote(1, "second")),
          log.readVotes(1, 2),
          "readVotes must return the latest vote of each slot with its ballot");

      log.persist(SampleRecords.voted(1, 2, "voted again"));
      assertEquals(
          votes,
          log.readVotes(1, 2),
          "readVotes must return the latest vote of each slot with its ballot");

      log.persist(new LogRecord.Learnt(1, SampleRecords.decree("learnt")));
      assertEquals(
          votes,
          log.readVotes(1, 2),
          "readVotes must return the vote, not a decree that was learnt later");
    }
    try (LogProbe log = LogProbe.open(this, storage)) {
      assertEquals(
          votes,
          log.readVotes(1, 2),
          "readVotes must return the same votes after the log was opened again");
    }
  }

  private static Vote vote(int counter, String text) {
    return new Vote(SampleRecords.ballot(counter, 1), SampleRecords.decree(text));
  }

  /** "The other rules of read apply." */
  @Test
  default void readsVotesUpToAGapOrALimit() throws Exception {
    try (LogProbe log = LogProbe.open(this, newStorage())) {
      log.persist(SampleRecords.voted(1), SampleRecords.voted(2), SampleRecords.voted(4));
      log.persist(new LogRecord.Learnt(3, SampleRecords.decree("learnt")));

      assertEquals(
          2, log.readVotes(1, 4).size(), "readVotes must stop at slot 3, which has no vote");
      assertEquals(
          List.of(),
          log.readVotes(3, 4),
          "readVotes must return nothing if the first slot has no vote");
      assertEquals(
          1,
          log.readVotes(1, 4, 1).size(),
          "readVotes must return one vote even if it is larger than maxBytes");
    }
  }
}

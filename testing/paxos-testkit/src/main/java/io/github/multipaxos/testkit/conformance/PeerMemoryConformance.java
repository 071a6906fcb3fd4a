package io.github.multipaxos.testkit.conformance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.multipaxos.model.KnownPeer;
import io.github.multipaxos.model.LogPosition;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.spi.PeerMemory;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/**
 * Checks the {@link io.github.multipaxos.spi.PeerMemory} of a log. Part of {@link
 * DurableLogConformance}.
 */
interface PeerMemoryConformance extends LogFixture {

  private static KnownPeer entry(int node, long boot) {
    LogPosition position = new LogPosition(SampleRecords.ballot(20 + boot, node), 30 + boot);
    return new KnownPeer(NodeId.of(node), 100L + node, boot, -boot, position);
  }

  private static void storeEntries(LogProbe log) throws Exception {
    CompletableFuture<Void> durable = new CompletableFuture<>();
    log.peers().put(entry(2, 7), () -> {});
    log.peers().put(entry(3, 8), () -> {});
    log.peers().put(entry(2, 9), () -> {});
    log.peers().admit(() -> durable.complete(null));
    log.await(durable, "the log ran the callback of PeerMemory.admit");
  }

  private static void assertEntriesKept(PeerMemory peers) {
    assertEquals(
        Optional.of(entry(2, 9)),
        peers.of(NodeId.of(2)),
        "PeerMemory must keep the latest entry for node 2");
    assertEquals(
        Optional.of(entry(3, 8)),
        peers.of(NodeId.of(3)),
        "PeerMemory must keep the entry for node 3");
    assertTrue(peers.isAdmitted(), "PeerMemory must keep the admission");
  }

  /** A new log knows no peers, and its directory is not admitted to voting (rule N4). */
  @Test
  default void hasNoPeersAndIsNotAdmittedWhenNew() throws Exception {
    try (LogProbe log = LogProbe.open(this, newStorage())) {
      assertTrue(
          log.peers().of(NodeId.of(2)).isEmpty(), "a new log must not have an entry for a peer");
      assertFalse(log.peers().isAdmitted(), "a new log must not be admitted to voting");
    }
  }

  /** "An entry is visible to of at once." */
  @Test
  default void returnsANewEntryAtOnce() throws Exception {
    try (LogProbe log = LogProbe.open(this, newStorage())) {
      log.peers().put(entry(2, 7), () -> {});

      assertEquals(
          Optional.of(entry(2, 7)),
          log.peers().of(NodeId.of(2)),
          "an entry must be visible to PeerMemory.of at once");
    }
  }

  /** "An entry … is durable when its callback runs." */
  @Test
  default void keepsEntriesAfterRestartsAndCrashes() throws Exception {
    LogStorage storage = newStorage();
    List<LogStorage> left = new ArrayList<>();
    try (LogProbe log = LogProbe.open(this, storage)) {
      storeEntries(log);
      left.add(storage.afterKill());
      if (storage.faults().isPresent()) {
        left.add(storage.faults().get().afterPowerCut());
      }
      log.peers().reject();
    }
    left.add(storage);
    for (LogStorage each : left) {
      try (LogProbe next = LogProbe.open(this, each)) {
        assertEntriesKept(next.peers());
      }
    }
    try (LogProbe next = LogProbe.open(this, storage)) {
      assertTrue(next.peers().isRejected(), "PeerMemory must keep a rejection once it is closed");
    }
  }

  /** "Callbacks run in the order of the calls." */
  @Test
  default void runsCallbacksOfEntriesAfterThoseOfEarlierAppends() throws Exception {
    LogStorage storage = newStorage();
    StorageFaults faults = faultsOf(storage);
    List<String> callbacks = new CopyOnWriteArrayList<>();
    try (LogProbe log = LogProbe.open(this, storage)) {
      faults.stallSyncs();
      CompletableFuture<Void> durable = new CompletableFuture<>();
      try {
        log.append(List.of(SampleRecords.voted(1)), () -> callbacks.add("vote"));
        log.peers().put(entry(2, 7), () -> callbacks.add("entry"));
        log.peers().put(entry(2, 7), () -> durable.complete(null)); // equal, so not written
        assertTrue(
            callbacks.isEmpty() && !durable.isDone(),
            "callbacks must not run before the sync has finished");
      } finally {
        faults.resumeSyncs();
      }
      log.awaitDurable(durable);
      assertEquals(
          List.of("vote", "entry"),
          callbacks,
          "callbacks of PeerMemory.note must run after those of earlier appends");
    }
  }
}

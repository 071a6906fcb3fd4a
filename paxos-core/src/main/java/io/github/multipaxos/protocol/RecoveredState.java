package io.github.multipaxos.protocol;

import io.github.multipaxos.collection.SortedMaps;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.PartialSnapshot;
import io.github.multipaxos.model.Vote;
import io.github.multipaxos.record.LogRecord;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Restores the state of a protocol core from the records of its log, oldest first, and from the
 * slot of the snapshot with which its state machine was restored. Keeps votes and decrees only
 * above the slots that are known to be chosen, so a long log takes no more memory than a short one.
 */
public final class RecoveredState {

  private final Votes votes;
  private final TreeMap<Long, Decree> learnt = new TreeMap<>();

  /** The slots whose decrees are missing from the log, whether committed or not. */
  private final SlotSet gaps = new SlotSet();

  /**
   * The ballots in which slots were committed, for slots whose decree this node accepted from a
   * leader instead of fetching it.
   */
  private final ChosenBallots chosenBallots = new ChosenBallots();

  private final StopSigns stopSigns = new StopSigns();
  private @Nullable ClusterConfiguration restoredConfiguration;
  private Ballot promised = Ballot.NONE;
  private long settledThrough;
  private long firstRetained = 1;
  private long snapshotSlot;
  private long faultyThrough;
  private boolean isReachedAwaited;
  private boolean isAdmitted = true;
  private boolean isSnapshotAhead;
  private PartialSnapshot fetched = PartialSnapshot.NONE;

  /** Creates an empty state with no memory limit for votes. */
  public RecoveredState() {
    this(Long.MAX_VALUE);
  }

  /**
   * Creates an empty state.
   *
   * @param maxVoteBytes the maximum memory for uncommitted votes and their decrees, in bytes,
   *     during and after recovery. Decrees that do not fit are kept only in the log (rule A9)
   */
  public RecoveredState(long maxVoteBytes) {
    this.votes = new Votes(maxVoteBytes);
  }

  /** Adds the next record of the log. */
  public void add(LogRecord record) {
    if (record instanceof LogRecord.Promised promise) {
      raise(promise.ballot());
    } else if (record instanceof LogRecord.Voted voted) {
      raise(voted.vote().ballot());
      stopSigns.onRecord(voted.slot(), voted.vote().decree());
      onVote(voted);
    } else if (record instanceof LogRecord.Learnt known) {
      gaps.remove(known.slot());
      stopSigns.onRecord(known.slot(), known.decree());
      if (known.slot() > settledThrough) {
        learnt.put(known.slot(), known.decree());
      }
    } else if (record instanceof LogRecord.ChosenThrough mark) {
      votes.removeThrough(mark.slot(), this::onVotesChosen);
      settle(mark.slot());
    } else {
      addRare(record);
    }
  }

  /**
   * Handles votes in slots that are marked as chosen: the latest vote of such a slot is for the
   * chosen decree (rule L4).
   */
  private void onVotesChosen(long firstSlot, long throughSlot, Ballot ballot) {
    for (long slot = firstSlot; slot <= throughSlot; slot++) {
      if (!gaps.isEmpty()) {
        gaps.remove(slot);
      }
      if (!learnt.containsKey(slot)) {
        chosenBallots.add(ballot, slot);
      }
    }
  }

  /**
   * Replays a vote. If an earlier record marks the slot as chosen, the slot's decree is treated as
   * missing and will be fetched again (rule D5). A node never votes in a slot that it knows to be
   * chosen (rule A7), so the earlier record must have been temporarily unreadable when the node
   * voted. The vote may be for another decree, which the log would wrongly return as the chosen
   * one.
   */
  private void onVote(LogRecord.Voted voted) {
    boolean isSettled = voted.slot() <= settledThrough;
    if (isSettled || learnt.remove(voted.slot()) != null) {
      gaps.add(voted.slot(), voted.slot());
    }
    if (!isSettled) {
      votes.put(voted.slot(), voted.vote());
    }
  }

  private void addRare(LogRecord record) {
    if (record instanceof LogRecord.Installed installed) {
      gaps.add(settledThrough + 1, installed.slot());
      settle(installed.slot());
    } else if (record instanceof LogRecord.Compacted compacted) {
      firstRetained = Math.max(firstRetained, compacted.throughSlot() + 1);
      gaps.removeThrough(compacted.throughSlot());
    } else if (record instanceof LogRecord.Lost) {
      onLost();
    } else if (record instanceof LogRecord.Reached reached) {
      onReached(reached);
    }
  }

  /**
   * Handles a marker for damaged records (rule D5). Discards the uncommitted votes replayed so far,
   * because a lost record may have superseded them. Decrees that are known to be chosen remain
   * valid.
   */
  private void onLost() {
    isReachedAwaited = true;
    votes.clear();
    gaps.add(settledThrough + 1, Long.MAX_VALUE);
    learnt.keySet().forEach(gaps::remove);
  }

  /**
   * Handles a summary record. The first intact summary after damaged records gives upper bounds for
   * the ballots and slots that must be treated as lost (rule D6).
   */
  private void onReached(LogRecord.Reached reached) {
    raise(reached.promised());
    if (isReachedAwaited) {
      isReachedAwaited = false;
      firstRetained = Math.max(firstRetained, reached.compactedThrough() + 1);
      gaps.removeAbove(reached.votedThrough());
      faultyThrough = Math.max(faultyThrough, reached.votedThrough());
    }
  }

  /**
   * Marks the data directory as new: its peers have not confirmed it yet, so the node does not vote
   * (rule N4).
   */
  public void awaitAdmission() {
    isAdmitted = false;
  }

  /** Lets the node vote, because the configuration lists it with its current data directory. */
  public void admit() {
    isAdmitted = true;
  }

  private void raise(Ballot ballot) {
    if (promised.isBelow(ballot)) {
      promised = ballot;
    }
  }

  private void settle(long throughSlot) {
    if (throughSlot > settledThrough) {
      settledThrough = throughSlot;
      votes.removeThrough(throughSlot);
      SortedMaps.removeThrough(learnt, throughSlot);
    }
  }

  /**
   * Records that the state machine was restored from a snapshot.
   *
   * @param slot the slot of the snapshot
   * @param configuration the cluster configuration as of the snapshot's slot
   */
  public void restored(long slot, ClusterConfiguration configuration) {
    restoredConfiguration = configuration.epoch() == 0 ? null : configuration;
    restored(slot);
  }

  /**
   * Records that the state machine was restored from a snapshot at {@code slot} that was taken
   * before any configuration change.
   */
  public void restored(long slot) {
    snapshotSlot = slot;
    isSnapshotAhead = slot > settledThrough;
    gaps.add(settledThrough + 1, slot);
    settle(slot);
  }

  /**
   * Returns whether the snapshot contains slots that the log does not show to be chosen. If the
   * power failed before the log was synced, or before a {@link LogRecord.Installed} record was
   * written, the log may hold votes for these slots that were never chosen (rule L7).
   */
  public boolean isSnapshotAhead() {
    return isSnapshotAhead;
  }

  /** Sets the progress of a snapshot download that a restart interrupted (rule L9). */
  public void fetched(PartialSnapshot partial) {
    fetched = partial;
  }

  PartialSnapshot fetched() {
    return fetched;
  }

  /** Returns the highest ballot that this node has promised or voted in. */
  public Ballot promised() {
    if (isReachedAwaited) {
      throw new IllegalStateException(
          "records are missing from the log, and no later record limits their ballots (rule D6)");
    }
    return promised;
  }

  /**
   * Returns whether the node may vote: its data directory is not new, or its peers have confirmed
   * it.
   */
  public boolean isAdmitted() {
    return isAdmitted;
  }

  /**
   * Returns the recovered commit index: the last slot that the snapshot and the chosen decrees in
   * the log cover without a gap; 0 if there is none.
   */
  public long chosenThrough() {
    if (firstRetained > snapshotSlot + 1) {
      return snapshotSlot; // the log does not reach back to the snapshot
    }
    return Math.min(settledThrough, gaps.firstAbove(snapshotSlot) - 1);
  }

  /**
   * Returns the last committed slot that can be applied from the local log once its {@link #gaps}
   * have been fetched; 0 if the log does not reach back to the snapshot (rule L11).
   */
  long storedThrough() {
    return firstRetained > snapshotSlot + 1 ? 0 : settledThrough;
  }

  /**
   * Returns the last slot up to {@link #settledThrough} whose decree the log lacks, because a
   * snapshot replaced it or because it is lost; 0 if it lacks none.
   */
  public long lacksThrough() {
    return gaps.lastThrough(settledThrough);
  }

  /**
   * Returns the configuration in effect after {@link #chosenThrough}, from the snapshot and the
   * configuration changes after it; empty if the configuration has never changed.
   */
  public Optional<ClusterConfiguration> configuration() {
    return stopSigns
        .configuration(snapshotSlot + 1, chosenThrough())
        .or(() -> Optional.ofNullable(restoredConfiguration));
  }

  /** Returns the configuration changes (stop signs) in the log up to {@link #storedThrough}. */
  StopSigns stopSigns() {
    return stopSigns.copyThrough(storedThrough());
  }

  /** Returns the slots whose decrees the log lacks. */
  SlotSet gaps() {
    return gaps.copy();
  }

  /**
   * Returns the last slot in which a vote may have been lost; 0 if no vote above {@link
   * #settledThrough} was lost (rule A8).
   */
  public long faultyThrough() {
    return faultyThrough > settledThrough ? faultyThrough : 0;
  }

  /**
   * Returns the slot up to which all slots are known to be chosen. It is above {@link
   * #chosenThrough} only if snapshots or records were lost.
   */
  public long settledThrough() {
    return settledThrough;
  }

  /** Returns the slot of the snapshot that the state machine was restored from; 0 for none. */
  public long snapshotSlot() {
    return snapshotSlot;
  }

  /** Returns the first slot from which the log has every decree up to the commit index. */
  public long firstRetained() {
    return Math.max(firstRetained, gaps.lastThrough(chosenThrough()) + 1);
  }

  /**
   * Returns the ballots in which decrees were chosen (rule L12). Omits compacted slots, for which
   * the log may retain a superseded vote without the chosen decree.
   */
  ChosenBallots chosenBallots() {
    ChosenBallots known = chosenBallots.copy();
    known.removeThrough(firstRetained - 1);
    return known;
  }

  /**
   * Returns the latest vote in each slot above {@link #settledThrough}, except those whose decrees
   * are not in memory.
   */
  public SortedMap<Long, Vote> votes() {
    return new TreeMap<>(votes.inMemory());
  }

  /**
   * Returns a copy of all latest votes above {@link #settledThrough}, including those whose decrees
   * are only on disk.
   */
  Votes latestVotes() {
    return votes.copy();
  }

  /** Returns the decrees above {@link #settledThrough} that are known to be chosen. */
  public SortedMap<Long, Decree> learnt() {
    return new TreeMap<>(learnt);
  }
}

package io.github.multipaxos.protocol.slots;

import io.github.multipaxos.collection.RangeSet;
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
 * Rebuilds the state of a protocol core at startup from its log records, oldest first, and the slot
 * of the restored snapshot. Drops votes and decrees from memory once a replayed commit index covers
 * them, so memory use does not grow with the length of the log.
 */
public final class RecoveredState {

  private final Votes votes;
  private final ChosenAhead learnt = new ChosenAhead();

  /** The slots (committed or not) whose decrees the log lacks, because of damage or a snapshot. */
  private final RangeSet gaps = new RangeSet();

  /**
   * The ballots in which slots were chosen. Omits slots whose decrees were fetched from a peer,
   * because their ballots are unknown.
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
  private boolean isUsed;
  private PartialSnapshot fetched = PartialSnapshot.NONE;

  /** Creates an empty state that keeps all decrees above the commit index in memory. */
  public RecoveredState() {
    this(Long.MAX_VALUE);
  }

  /**
   * Creates an empty state. Decrees fetched from peers may use half as much memory as votes.
   *
   * @param maxVoteBytes the maximum memory for uncommitted votes and their decrees, in bytes,
   *     during and after recovery. Decrees that do not fit are kept only in the log (rule A9)
   */
  public RecoveredState(long maxVoteBytes) {
    this.votes = new Votes(maxVoteBytes);
  }

  /** Replays the next log record. */
  public void add(LogRecord record) {
    if (record instanceof LogRecord.Promised promise) {
      raise(promise.ballot());
    } else if (record instanceof LogRecord.Voted voted) {
      raise(voted.vote().ballot());
      stopSigns.onRecord(voted.slot(), voted.vote().decree());
      isUsed |= voted.vote().decree() instanceof Decree.CommandBatch;
      onVote(voted);
    } else if (record instanceof LogRecord.Learnt known) {
      isUsed |= known.decree() instanceof Decree.CommandBatch;
      gaps.remove(known.slot());
      stopSigns.onRecord(known.slot(), known.decree());
      if (known.slot() > settledThrough) {
        learnt.replay(known.slot(), known.decree(), votes.maxBytes() / 2);
      }
    } else if (record instanceof LogRecord.ChosenThrough mark) {
      votes.removeThrough(mark.slot(), this::onVotesChosen);
      settle(mark.slot());
    } else {
      isUsed = true;
      addRare(record);
    }
  }

  /**
   * Records that the log holds the chosen decrees of these slots: a replayed commit index covers
   * them, so their latest votes are for the chosen decrees (rule L4).
   */
  private void onVotesChosen(long firstSlot, long throughSlot, Ballot ballot) {
    for (long slot = firstSlot; slot <= throughSlot; slot++) {
      if (!gaps.isEmpty()) {
        gaps.remove(slot);
      }
      if (!learnt.contains(slot)) {
        chosenBallots.add(ballot, slot);
      }
    }
  }

  /**
   * Replays a vote. If an earlier record marks the slot as chosen, the slot's decree is treated as
   * missing and will be fetched again (rule D5). A node never votes in a slot that it knows to be
   * chosen (rule A7), so the earlier record must have been temporarily unreadable when the node
   * voted. The log now returns the vote's decree for the slot, and it may differ from the chosen
   * one.
   */
  private void onVote(LogRecord.Voted voted) {
    boolean isSettled = voted.slot() <= settledThrough;
    if (isSettled || learnt.remove(voted.slot())) {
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
    learnt.forEachSlot(gaps::remove);
  }

  /**
   * Replays a record that summarizes the highest ballot and slot in the log before it. The first
   * intact summary after damaged records gives an upper bound on the ballots and slots in those
   * records (rule D6).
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
   * Marks the data directory as new, so that the node does not vote until its peers have confirmed
   * that it never had another one (rule N4).
   */
  public void awaitAdmission() {
    isAdmitted = false;
  }

  /** Lets the node vote, because the cluster configuration already lists its data directory. */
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
      learnt.removeThrough(throughSlot);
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

  /** Returns whether the log or the snapshot has a command, or may have had one. */
  public boolean isUsed() {
    return isUsed || snapshotSlot > 0;
  }

  /**
   * Returns whether the snapshot's slot is above the commit index recorded in the log. This happens
   * if the node crashed after storing the snapshot, but before the matching commit index or {@link
   * LogRecord.Installed} record was durable. Between the two slots, the log may hold decrees that
   * were never chosen (rule L7).
   */
  public boolean isSnapshotAhead() {
    return isSnapshotAhead;
  }

  /** Sets the progress of a snapshot download that a restart interrupted (rule L9). */
  public void fetched(PartialSnapshot partial) {
    fetched = partial;
  }

  public PartialSnapshot fetched() {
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
   * Returns the last slot up to {@link #settledThrough} whose decree the log lacks, because a
   * snapshot replaced the decree or its record was damaged; 0 if there is no such slot.
   */
  public long lacksThrough() {
    return gaps.lastThrough(settledThrough);
  }

  /**
   * Returns the cluster configuration as of {@link #chosenThrough}, taken from the log or else from
   * the snapshot; empty if the configuration has never changed.
   */
  public Optional<ClusterConfiguration> configuration() {
    return stopSigns
        .configuration(snapshotSlot + 1, chosenThrough())
        .or(() -> Optional.ofNullable(restoredConfiguration));
  }

  /**
   * Returns the last chosen configuration that the log holds beyond {@link #chosenThrough}. There
   * is one only if records or snapshots were lost.
   */
  public Optional<ClusterConfiguration> configurationBeyondGap() {
    long first = Math.max(chosenThrough() + 1, firstRetained);
    return stopSigns.lastConfiguration(
        settledThrough, slot -> slot >= first && !gaps.contains(slot));
  }

  /** Returns the configuration changes (stop signs) in the log up to {@link #settledThrough}. */
  StopSigns stopSigns() {
    return stopSigns.copyThrough(settledThrough);
  }

  /**
   * Returns the slots whose decrees the log lacks. They include the compacted slots above the
   * snapshot, which exist if a later snapshot was lost. All other slots between the snapshot and
   * {@link #settledThrough} can be applied from the log (rule L11).
   */
  RangeSet gaps() {
    RangeSet lacking = gaps.copy();
    lacking.add(snapshotSlot + 1, firstRetained - 1);
    return lacking;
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
   * Returns how far the latest and earlier leaders committed (rule L12). Omits compacted slots,
   * because a vote that remains in the log for one of them may be from an older ballot.
   */
  ChosenBallots chosenBallots() {
    ChosenBallots known = chosenBallots.copy();
    known.removeThrough(firstRetained - 1);
    return known;
  }

  /**
   * Returns the latest vote in each slot above {@link #settledThrough}. Omits votes whose decrees
   * are only on disk.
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

  /** Returns the chosen decrees above {@link #settledThrough} that are in memory. */
  public SortedMap<Long, Decree> learnt() {
    return new TreeMap<>(learnt.inMemory());
  }

  /** Returns a copy of the slots above {@link #settledThrough} that are known to be chosen. */
  ChosenAhead ahead() {
    return learnt.copy();
  }
}

package io.github.multipaxos.protocol.slots;

import io.github.multipaxos.collection.RangeSet;
import io.github.multipaxos.message.Message.Accepted;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.SnapshotId;
import io.github.multipaxos.model.Vote;
import io.github.multipaxos.protocol.step.Effects;
import io.github.multipaxos.protocol.step.Notice;
import io.github.multipaxos.protocol.step.Outbox;
import io.github.multipaxos.protocol.step.ProtocolConfig;
import io.github.multipaxos.protocol.step.SafetyViolation;
import io.github.multipaxos.protocol.step.StorageTask;
import io.github.multipaxos.record.LogRecord;
import java.util.ArrayList;
import java.util.List;

/**
 * The learner role of Paxos: tracks the commit index (the end of the gap-free prefix of chosen
 * slots) and the slots chosen out of order above it, and delivers decrees in slot order (rule L2).
 * For decrees that are not in memory, it delivers only the slot range, and the node reads them from
 * the log (rules L11 and A9).
 */
public final class Learner {

  private final Outbox outbox;
  private final int persistTicks;
  private final ChosenAhead ahead;
  private final RangeSet gaps;
  private final long storedThrough;
  private final ChosenBallots chosenBallots;
  private final StopSigns stopSigns;
  private List<Effects.ChosenDecree> undelivered = new ArrayList<>();
  private final List<StorageTask.Resume> resumed = new ArrayList<>();
  private long chosenThrough;
  private long settledThrough;
  private long persistedThrough;
  private long seenThrough;
  private long grownTick;
  private Ballot watermarkBallot = Ballot.NONE;
  private long watermark;
  private boolean isClosing;

  public Learner(ProtocolConfig config, Outbox outbox, RecoveredState recovered) {
    this.outbox = outbox;
    this.persistTicks = config.timing().heartbeatTicks();
    this.chosenThrough = recovered.chosenThrough();
    this.settledThrough = recovered.settledThrough();
    this.persistedThrough = settledThrough;
    this.ahead = recovered.ahead();
    this.gaps = recovered.gaps();
    this.storedThrough = recovered.settledThrough();
    this.chosenBallots = recovered.chosenBallots();
    this.stopSigns = recovered.stopSigns();
    if (recovered.isSnapshotAhead()) { // rule L7: the snapshot may be lost later
      outbox.persist(new LogRecord.Installed(recovered.snapshotSlot()));
    }
    extend();
  }

  /** Returns the commit index: the last slot of the gap-free chosen prefix; 0 if there is none. */
  public long chosenThrough() {
    return chosenThrough;
  }

  /**
   * Returns the end of the first range of missing slots above the commit index. The range ends
   * before the next chosen decree that this node has in memory or in its log, and at {@code
   * through} at the latest.
   */
  public long gapThrough(long through) {
    long known = Math.min(through, ahead.firstAbove(chosenThrough) - 1);
    return chosenThrough < storedThrough
        ? Math.min(known, gaps.throughOf(chosenThrough + 1))
        : known;
  }

  /**
   * Returns the slot up to which all slots are known to be chosen. It exceeds {@link
   * #chosenThrough} only if this node has lost a snapshot or log records, and therefore lacks the
   * decrees of some chosen slots (rules L7 and L11).
   */
  public long settledThrough() {
    return Math.max(settledThrough, chosenThrough);
  }

  /** Returns whether the slot is known to be chosen, even if its decree is not known. */
  public boolean isKnownChosen(long slot) {
    return slot <= settledThrough || hasDecree(slot);
  }

  public boolean hasDecree(long slot) {
    return slot <= chosenThrough || ahead.contains(slot);
  }

  /**
   * Returns the slots chosen out of order, above the commit index. Callers must not change them.
   */
  public ChosenAhead ahead() {
    return ahead;
  }

  /**
   * Handles the commit index (watermark) announced by a leader (rule L1). Commits only the slots in
   * which this node has voted in that leader's ballot, because an older vote may be for another
   * decree.
   *
   * <p>Scans only the slots above the same leader's previous commit index. A full scan would be too
   * slow, because every accept and heartbeat carries a commit index and a lagging node may have
   * very many uncommitted votes. Lower slots were handled by an earlier call, or by {@link
   * #onVote}.
   *
   * @param votes this node's votes above the commit index
   */
  public void onWatermark(Ballot ballot, long through, Votes votes) {
    if (ballot.isBelow(watermarkBallot)) {
      return;
    }
    boolean isSameLeader = ballot.equals(watermarkBallot);
    long before = isSameLeader ? Math.max(watermark, chosenThrough) : chosenThrough;
    watermark = isSameLeader ? Math.max(watermark, through) : through;
    watermarkBallot = ballot;
    if (watermark <= before) {
      return;
    }
    for (var entry : votes.inMemory().subMap(before + 1, watermark + 1).entrySet()) {
      if (entry.getValue().ballot().equals(ballot)) {
        learnVoted(entry.getKey(), ballot, entry.getValue().decree());
      }
    }
    votes.inLog().forEachOf(ballot, before + 1, watermark, this::learnInLog);
  }

  /**
   * Commits a decree that this node has just accepted, if the leader has already announced its slot
   * as committed (rule L1). This happens when messages are reordered.
   */
  public void onVote(long slot, Votes votes) {
    if (slot <= watermark && watermarkBallot.equals(votes.ballot(slot))) {
      learnVoted(slot, watermarkBallot, votes);
    }
  }

  private void learnVoted(long slot, Ballot ballot, Votes votes) {
    Vote vote = votes.inMemory(slot);
    if (vote == null) {
      learnInLog(slot, slot, ballot);
    } else {
      learnVoted(slot, ballot, vote.decree());
    }
  }

  private void learnVoted(long slot, Ballot ballot, Decree decree) {
    chosenBallots.add(ballot, slot);
    learn(slot, decree);
  }

  /**
   * Marks slots as chosen without loading their decrees from the log. This node voted for these
   * decrees in {@code ballot} (rule A9).
   */
  private void learnInLog(long firstSlot, long throughSlot, Ballot ballot) {
    chosenBallots.add(ballot, throughSlot);
    ahead.addInLog(Math.max(firstSlot, chosenThrough + 1), throughSlot);
    extend();
  }

  /**
   * Checks that a new leader has not missed committed entries (rule L12). Called once the barrier,
   * the no-op after the recovered slots, is committed. Everything committed by earlier leaders must
   * precede {@code barrierSlot}. If the new leader has missed committed entries, some member has
   * lost votes or promises that it had persisted.
   */
  public void onBarrier(Ballot ballot, long barrierSlot) {
    long through = chosenBallots.throughBelow(ballot);
    if (through >= barrierSlot) {
      throw new SafetyViolation(
          "the leader of ballot "
              + ballot
              + " does not know all chosen slots: its own slots begin at "
              + barrierSlot
              + ", but this node knows that slots up to "
              + through
              + " were chosen in lower ballots. A member has lost records, or runs on an older copy"
              + " of its data directory. Keep this node's directory: it has acknowledged commands"
              + " the leader lacks. Stop the other nodes and compare how far their logs reach");
    }
  }

  /** Marks a decree as chosen, and advances the commit index if possible. Idempotent. */
  void learn(long slot, Decree decree) {
    if (slot > chosenThrough) {
      if (slot == chosenThrough + 1 && !ahead.contains(slot)) {
        deliver(decree);
      } else {
        ahead.add(slot, decree);
      }
      extend();
    }
  }

  /**
   * Commits a decree fetched from a peer. Appends the decree to the log even if this node voted for
   * it (rule L4). Without that log record, recovery would assume that the decree was chosen in the
   * ballot of this node's vote, which may be wrong (rule L12).
   */
  public void learnFromPeer(long slot, Decree decree) {
    if (!hasDecree(slot)) {
      outbox.persist(new LogRecord.Learnt(slot, decree));
    }
    learn(slot, decree); // also compares it with a known decree
  }

  /**
   * Commits a decree for which this node, as the leader, has counted a quorum.
   *
   * @param last the vote that completed the quorum
   * @param votes this node's votes above the commit index
   */
  public void learnCounted(Accepted last, Decree decree, Votes votes) {
    long slot = last.slot();
    if (slot > settledThrough && last.ballot().equals(votes.ballot(slot))) {
      learnVoted(slot, last.ballot(), votes);
    } else {
      learnFromPeer(slot, decree);
    }
  }

  private void extend() {
    do {
      Decree next = ahead.take(chosenThrough + 1);
      while (next != null) {
        deliver(next);
        next = ahead.take(chosenThrough + 1);
      }
    } while (resume() || extendFromLog(ahead.inLogThrough(chosenThrough + 1)));
  }

  private void deliver(Decree next) {
    chosenThrough++;
    undelivered.add(new Effects.ChosenDecree(chosenThrough, next));
    stopSigns.onChosen(chosenThrough, next);
  }

  /**
   * Advances the commit index over chosen decrees that are already on disk, once the gap below them
   * is filled (rule L11).
   */
  private boolean resume() {
    long first = chosenThrough + 1;
    boolean isJoined = extendFromLog(Math.min(storedThrough, gaps.firstAbove(chosenThrough) - 1));
    if (isJoined) {
      outbox.notice(new Notice.Resumes(first, chosenThrough));
      stopSigns.onResumed(first, chosenThrough);
    }
    return isJoined;
  }

  private boolean extendFromLog(long through) {
    if (through <= chosenThrough) {
      return false;
    }
    resumed.add(new StorageTask.Resume(chosenThrough + 1, through));
    chosenThrough = through;
    ahead.removeThrough(through);
    return true;
  }

  /**
   * Installs a snapshot, which replaces every decree up to its slot (rule L7). Votes and decrees in
   * later slots are kept.
   *
   * <p>The state machine must restore the snapshot before it applies decrees from the log: in slots
   * that the snapshot covers, the log may have votes for decrees that were never chosen.
   *
   * @param configuration the cluster configuration as of the snapshot's slot
   */
  public boolean install(SnapshotId snapshot, ClusterConfiguration configuration) {
    long slot = snapshot.slot();
    if (slot <= chosenThrough) {
      return false;
    }
    outbox.persist(new LogRecord.Installed(slot));
    outbox.task(new StorageTask.Install(snapshot));
    ahead.removeThrough(slot);
    undelivered.clear(); // the snapshot replaces them
    resumed.clear();
    chosenThrough = slot;
    settledThrough = Math.max(settledThrough, slot);
    persistedThrough = Math.max(persistedThrough, slot);
    stopSigns.onInstalled(slot, configuration);
    extend();
    return true;
  }

  /** Returns the tracker of committed configuration changes (stop signs). */
  public StopSigns stopSigns() {
    return stopSigns;
  }

  /**
   * Appends the commit index to the log now. Required before compaction deletes older records (rule
   * L8), and before this node promises a ballot of a new configuration (rule M2).
   */
  public void persistPrefix() {
    outbox.persist(new LogRecord.ChosenThrough(settledThrough()));
    persistedThrough = settledThrough();
  }

  /**
   * Returns the decrees committed since the last call, in slot order. Omits decrees that are only
   * in the log, and creates {@link StorageTask.Resume} tasks for them.
   */
  public List<Effects.ChosenDecree> takeChosen() {
    if (!resumed.isEmpty()) {
      resumed.forEach(outbox::task);
      resumed.clear();
    }
    if (undelivered.isEmpty()) {
      return List.of();
    }
    List<Effects.ChosenDecree> taken = undelivered;
    undelivered = new ArrayList<>();
    return taken;
  }

  /**
   * Makes this step, the node's last, record the commit index. If the other members are lost, only
   * that record proves that the last acknowledged commands were chosen.
   */
  public void onClosing() {
    isClosing = true;
  }

  /**
   * Persists the commit index lazily, so that it survives a restart. The commit index is appended
   * together with other log records, which costs no extra sync. If the step writes no other
   * records, the commit index is appended only after it has been unchanged for a heartbeat
   * interval.
   */
  public void persistPrefixIfDue(long tick) {
    if (chosenThrough > seenThrough) {
      seenThrough = chosenThrough;
      grownTick = tick;
    }
    boolean isDue = outbox.persistsAnything() || tick - grownTick >= persistTicks;
    if (chosenThrough > persistedThrough && (isDue || isClosing)) {
      persistedThrough = chosenThrough;
      outbox.persist(new LogRecord.ChosenThrough(chosenThrough));
    }
  }
}

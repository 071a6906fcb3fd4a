package io.github.multipaxos.protocol.catchup;

import io.github.multipaxos.message.Decrees;
import io.github.multipaxos.message.Fetch;
import io.github.multipaxos.message.SnapshotPart;
import io.github.multipaxos.message.SnapshotRequest;
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.Membership;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.SnapshotId;
import io.github.multipaxos.protocol.election.Elections;
import io.github.multipaxos.protocol.proposer.Preparation;
import io.github.multipaxos.protocol.slots.Acceptor;
import io.github.multipaxos.protocol.slots.Learner;
import io.github.multipaxos.protocol.slots.RecoveredState;
import io.github.multipaxos.protocol.step.Clock;
import io.github.multipaxos.protocol.step.Effects;
import io.github.multipaxos.protocol.step.Event;
import io.github.multipaxos.protocol.step.Notice;
import io.github.multipaxos.protocol.step.Outbox;
import io.github.multipaxos.protocol.step.ProtocolConfig;
import io.github.multipaxos.protocol.step.ProtocolLimits;
import io.github.multipaxos.protocol.step.StorageTask;
import io.github.multipaxos.record.LogRecord;
import java.util.List;
import java.util.Set;

/**
 * Sends chosen decrees to lagging peers, fetches those that this node lacks, and compacts the log
 * (rules L5 to L9). A lagging node fetches the missing decrees from a peer's log, or a snapshot if
 * they have been compacted.
 */
public final class RetainedLog {

  private final Outbox outbox;
  private final Clock clock;
  private final Acceptor acceptor;
  private final Learner learner;
  private final CatchUp catchUp;
  private final SnapshotFetch snapshots;
  private final int windowSlots;
  private Elections elections; // of the current epoch
  private long firstRetained;

  /**
   * The slot that a fetched snapshot must exceed to let this witness compact its log; {@link
   * Long#MAX_VALUE} if this node needs no snapshot for compaction.
   */
  private long dueAbove = Long.MAX_VALUE;

  public RetainedLog(
      ProtocolConfig config,
      Outbox outbox,
      Clock clock,
      Acceptor acceptor,
      Learner learner,
      Elections elections,
      RecoveredState recovered) {
    this.elections = elections;
    this.windowSlots = config.limits().windowSlots();
    this.outbox = outbox;
    this.clock = clock;
    this.acceptor = acceptor;
    this.learner = learner;
    this.snapshots = new SnapshotFetch(outbox, config, recovered.fetched());
    this.catchUp = new CatchUp(outbox, config, snapshots, recovered.settledThrough());
    this.firstRetained = recovered.firstRetained();
  }

  /** Switches to the members and the election state of a new configuration. */
  public void begin(Membership membership, Elections elections) {
    this.elections = elections;
    snapshots.begin(membership);
    catchUp.begin(membership);
  }

  /** Starts catching up from a peer that has a newer configuration than this node (rule M2). */
  public void onLaterEpoch(NodeId peer) {
    catchUp.onLaterEpoch(peer, learner.chosenThrough());
  }

  /** Records that a node which is not a member has made contact. */
  public void onUnknownPeer(NodeId peer) {
    catchUp.onUnknownPeer(peer);
  }

  /** Records to which members this node has no route, so that it fetches from others (rule L5). */
  public void onUnreachable(Set<NodeId> members) {
    catchUp.onUnreachable(members);
  }

  /** Records a hint that the process of a peer has ended. */
  public void onPeerGone(NodeId peer) {
    catchUp.onPeerGone(peer);
  }

  /** Returns the first slot whose decree this node can send to peers. */
  public long firstRetained() {
    return firstRetained;
  }

  /** Records a peer's commit index. This node will catch up if the peer is ahead of it. */
  public void onPrefix(NodeId peer, long chosenThrough) {
    catchUp.onPrefix(peer, chosenThrough);
  }

  /** Responds to a fetch request. Never sends decrees above the commit index (rule L6). */
  public void onFetch(NodeId from, Fetch fetch) {
    long prefix = learner.chosenThrough();
    long first = fetch.firstSlot();
    long through = Math.min(fetch.throughSlot(), prefix);
    catchUp.addIfAhead(from, first - 1, prefix);
    if (first > through) {
      outbox.send(from, new Decrees(first, List.of(), prefix, firstRetained));
    } else {
      long held = first < firstRetained ? first - 1 : through;
      outbox.readBack(new Effects.ReadBack(from, first, held, prefix, firstRetained));
    }
  }

  public void onDecrees(NodeId from, Decrees decrees) {
    long before = learner.chosenThrough();
    learn(decrees);
    catchUp.addIfAhead(from, decrees.chosenThrough(), learner.chosenThrough());
    catchUp.onPrefix(from, decrees.chosenThrough());
    catchUp.onDecrees(from, decrees, before, clock.tick());
    for (Decrees early = catchUp.takeNext(learner.chosenThrough());
        early != null;
        early = catchUp.takeNext(learner.chosenThrough())) {
      learn(early);
    }
  }

  private void learn(Decrees decrees) {
    long slot = decrees.firstSlot();
    for (Decree decree : decrees.decrees()) {
      if (!learner.hasDecree(slot)) {
        elections.onChosenElsewhere(slot, decree);
      }
      if (slot <= learner.chosenThrough() + 1) { // decrees are learnt in slot order (rule A9)
        learner.learnFromPeer(slot, decree);
      }
      slot++;
    }
  }

  /**
   * Sends a part of the requested snapshot, or of the newest one if the requested snapshot no
   * longer exists (rule L9). Each part identifies its snapshot.
   */
  public void onSnapshotRequest(NodeId from, SnapshotRequest request) {
    outbox.task(new StorageTask.SendPart(from, request.slot(), request.offset()));
  }

  public void onSnapshotPart(NodeId from, SnapshotPart part) {
    long knownThrough = Math.min(learner.chosenThrough(), dueAbove);
    snapshots.onPart(from, part, knownThrough, clock.tick());
  }

  public void onPartStored(Event.PartStored stored) {
    if (snapshots.onStored(stored.snapshot(), stored.bytes(), stored.isFailed(), clock.tick())) {
      install(stored.snapshot(), stored.configuration());
    }
  }

  /**
   * Installs a fetched snapshot, unless the commit index has already reached its slot (rule L7).
   */
  public void install(SnapshotId snapshot, ClusterConfiguration configuration) {
    long before = learner.chosenThrough();
    if (snapshot.slot() > dueAbove && snapshot.slot() <= before) {
      outbox.task(new StorageTask.Adopt(snapshot));
    }
    dueAbove = Long.MAX_VALUE;
    if (learner.install(snapshot, configuration)) {
      elections.onInstalled(snapshot.slot());
      outbox.notice(new Notice.Installs(snapshot, before));
      compact(snapshot.slot());
    }
  }

  /**
   * Schedules a snapshot download from the leader, so that this node, a witness, can compact its
   * log (rule L14). The snapshot's slot must be above {@code newestSlot}.
   */
  public void onSnapshotDue(long newestSlot) {
    dueAbove = newestSlot;
  }

  /** Compacts the log after a snapshot was written (rule L8). */
  public void onSnapshotTaken(Event.SnapshotTaken taken) {
    if (taken.compactThrough() <= learner.chosenThrough()) {
      compact(taken.compactThrough());
    }
  }

  private void compact(long throughSlot) {
    if (throughSlot >= firstRetained) {
      firstRetained = throughSlot + 1;
      outbox.notice(new Notice.Compacts(throughSlot));
      outbox.persist(new LogRecord.Compacted(throughSlot));
      acceptor.persistPromise(); // must follow the Compacted record to survive compaction
      learner.persistPrefix();
      outbox.task(new StorageTask.Compact(throughSlot));
    }
  }

  /** Fetches the chosen decrees that a candidate must learn before it can lead (rule P5). */
  public void onCandidateBehind(Preparation candidate) {
    catchUp.onPrefixNeeded(candidate.mostUpToDate(), candidate.chosenThrough());
  }

  /**
   * Requests the decrees that are missing above the commit index, at the end of a step.
   *
   * @param isLeaderKnown whether polling peers for their commit index is unnecessary, because a
   *     leader announces it or this node is not a member
   */
  public void requestMissing(boolean isLeaderKnown) {
    long prefix = learner.chosenThrough();
    NodeId leader = elections.leader().node();
    if (dueAbove < prefix && !leader.equals(NodeId.NOBODY)) {
      snapshots.beginInBackground(leader, clock.tick());
    }
    catchUp.probe(isLeaderKnown, prefix, clock.tick());
    catchUp.requestMissing(prefix, learner.gapThrough(catchUp.targetSlot()), clock.tick());
  }

  /**
   * Returns whether this node lags by more than {@link ProtocolLimits#windowSlots} slots. If so,
   * the node is a poor candidate, because it must catch up before it can lead (rule E3).
   */
  public boolean isFarBehind() {
    return catchUp.targetSlot() - learner.chosenThrough() > windowSlots;
  }

  /** Returns the last slot that is known to be chosen, even if this node lacks its decree. */
  public long knownThrough() {
    return Math.max(catchUp.targetSlot(), learner.chosenThrough());
  }

  /** Returns the snapshot that is being fetched, or {@link SnapshotId#NONE}. */
  public SnapshotId fetching() {
    return snapshots.snapshot();
  }

  /** Returns how many bytes of the current snapshot download are stored. */
  public long fetchedBytes() {
    return snapshots.bytes();
  }
}

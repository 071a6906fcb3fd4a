package io.github.multipaxos.protocol;

import io.github.multipaxos.message.Fetch;
import io.github.multipaxos.model.Membership;
import io.github.multipaxos.model.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/**
 * Fetches chosen decrees that this node missed, with one request at a time (rule L5). Every peer
 * has a log, so any peer can send them.
 */
final class CatchUp {

  /**
   * How long a gap must exist before its decrees are fetched. A gap that is younger is probably
   * caused by reordered messages, and then closes without a fetch.
   */
  private static final int GRACE_TICKS = 2;

  private final Outbox outbox;
  private final SnapshotFetch snapshots;
  private final NodeId self;
  private final List<NodeId> peers = new ArrayList<>();

  /** The peers whose logs no longer contain the next slot that this node needs. */
  private final TreeSet<NodeId> lacking = new TreeSet<>();

  private final int retransmitTicks;
  private final int probeTicks;
  private boolean isMember;
  private long targetSlot;
  private NodeId source = NodeId.NOBODY;

  /**
   * The source of the snapshot transfer. {@code prefixAtTransferStart} is the last slot of this
   * node's chosen prefix when the transfer began.
   */
  private NodeId snapshotSource = NodeId.NOBODY;

  private long prefixAtTransferStart;
  private long gapSlot;
  private long gapTick;
  private boolean isInFlight;
  private boolean skipsGracePeriod;
  private long requestTick;
  private long probedTick;

  /**
   * Creates an instance for a node that has just started.
   *
   * @param settledThrough the slot up to which all slots are known to be chosen
   */
  CatchUp(Outbox outbox, ProtocolConfig config, SnapshotFetch snapshots, long settledThrough) {
    this.outbox = outbox;
    this.snapshots = snapshots;
    this.targetSlot = settledThrough;
    this.retransmitTicks = config.timing().retransmitTicks();
    this.probeTicks = 2 * config.timing().electionTicks();
    this.self = config.self();
    begin(config.membership());
  }

  /** Switches to fetching from the members of a new epoch. */
  void begin(Membership membership) {
    peers.clear();
    peers.addAll(membership.all());
    isMember = peers.remove(self);
    lacking.clear();
    source = peers.contains(source) ? source : NodeId.NOBODY;
  }

  /**
   * Requests the stop sign that this node lacks, because the peer is in a later epoch. The peer may
   * be a member that this node does not know yet.
   */
  void onLaterEpoch(NodeId peer, long chosenThrough) {
    if (!peers.contains(peer)) {
      peers.add(peer);
    }
    onPrefixNeeded(peer, chosenThrough + 1);
  }

  /**
   * Handles a peer's fetch, which proves that the peer has all slots before the requested ones. A
   * joining node may know no running member, and without a leader it receives only such requests,
   * although the next leader may need its vote.
   */
  void onFetch(NodeId peer, long firstSlot, long chosenThrough) {
    if (!isMember && !peers.contains(peer) && firstSlot - 1 > chosenThrough) {
      peers.add(peer);
      onPrefixNeeded(peer, chosenThrough + 1);
    }
  }

  /** Records how far a peer's chosen prefix reaches. */
  void onPrefix(NodeId peer, long chosenThrough) {
    boolean isFurthest = chosenThrough > targetSlot;
    targetSlot = Math.max(targetSlot, chosenThrough);
    boolean isPeer = peers.contains(peer); // messages of this node to itself arrive here too
    if (isPeer && (isFurthest || source.equals(NodeId.NOBODY))) {
      source = peer;
    }
  }

  /**
   * Records the prefix of a peer like {@link #onPrefix}, and requests the missing decrees without a
   * grace period, because this node cannot lead without them.
   */
  void onPrefixNeeded(NodeId peer, long chosenThrough) {
    onPrefix(peer, chosenThrough);
    skipsGracePeriod = true;
  }

  /**
   * Polls the peers round-robin for the next decree. Needed only while no leader is known, because
   * a leader announces its chosen prefix.
   */
  void probe(boolean isLeaderKnown, long chosenThrough, long tick) {
    if (isLeaderKnown) {
      probedTick = tick;
    } else if (tick - probedTick >= probeTicks && !isInFlight && !peers.isEmpty()) {
      probedTick = tick;
      rotate();
      outbox.send(source, new Fetch(chosenThrough + 1, chosenThrough + 1));
    }
  }

  /**
   * Handles a peer's response to a fetch. If the response has extended the prefix, the same peer
   * gets the next request in this step. Otherwise the next peer gets the request; when all peers
   * have been asked, the next request waits for the retransmission timeout.
   *
   * @param madeProgress whether the response has extended the prefix
   */
  void onDecrees(boolean madeProgress) {
    isInFlight = false;
    skipsGracePeriod = madeProgress;
    if (madeProgress) {
      lacking.clear();
    } else if (peers.indexOf(source) == peers.size() - 1) {
      isInFlight = true; // every peer was asked: start again after the timeout
    } else {
      rotate();
    }
  }

  /**
   * Switches to the next peer, because the log of this peer no longer contains the requested slot.
   */
  void onLacking(NodeId peer) {
    isInFlight = false;
    skipsGracePeriod = true; // ask the next peer without a grace period
    lacking.add(peer);
    rotate();
  }

  /**
   * Requests the decrees that are missing above the prefix, or a snapshot if no peer's log has
   * them.
   *
   * @param gapThrough the last slot of the first gap
   */
  void requestMissing(long chosenThrough, long gapThrough, long tick) {
    snapshots.requestNextPart(tick);
    watchSnapshot(chosenThrough);
    if (chosenThrough >= targetSlot || peers.isEmpty() || snapshots.isCatchingUp()) {
      isInFlight = false;
      skipsGracePeriod = false;
      return;
    }
    if (isInFlight) {
      if (tick - requestTick < retransmitTicks) {
        return;
      }
      rotate();
    } else if (!skipsGracePeriod && isInGracePeriod(chosenThrough + 1, tick)) {
      return;
    }
    if (source.equals(NodeId.NOBODY)) {
      rotate();
    }
    if (lacking.contains(source)) { // all other peers were asked before
      beginSnapshot(chosenThrough, tick);
      return;
    }
    isInFlight = true;
    requestTick = tick;
    outbox.send(source, new Fetch(chosenThrough + 1, Math.min(gapThrough, targetSlot)));
  }

  private void beginSnapshot(long chosenThrough, long tick) {
    isInFlight = false; // if a transfer has just failed, this peer is asked again later
    skipsGracePeriod = true;
    snapshots.begin(source, tick);
    if (snapshots.isInProgress()) {
      snapshotSource = source;
      prefixAtTransferStart = chosenThrough;
    }
  }

  private void watchSnapshot(long chosenThrough) {
    if (snapshots.isInProgress()) {
      lacking.clear(); // outdated by the time the transfer ends
    } else if (!snapshotSource.equals(NodeId.NOBODY)) {
      if (source.equals(snapshotSource) && chosenThrough == prefixAtTransferStart) {
        rotate(); // the transfer failed; try another peer
      }
      snapshotSource = NodeId.NOBODY;
    }
  }

  private boolean isInGracePeriod(long slot, long tick) {
    if (slot != gapSlot) {
      gapSlot = slot;
      gapTick = tick;
    }
    return tick - gapTick < GRACE_TICKS;
  }

  private void rotate() {
    int next = peers.indexOf(source) + 1;
    source = peers.isEmpty() ? NodeId.NOBODY : peers.get(next % peers.size());
  }

  /** Returns the last slot of the longest chosen prefix known locally or reported by a peer. */
  long targetSlot() {
    return targetSlot;
  }
}

package io.github.multipaxos.protocol.catchup;

import io.github.multipaxos.message.Decrees;
import io.github.multipaxos.message.Fetch;
import io.github.multipaxos.model.Membership;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.protocol.step.Outbox;
import io.github.multipaxos.protocol.step.ProtocolConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Decides when and from which peer this node fetches the chosen decrees that it missed (rule L5).
 * Every peer has a log, so any peer can send them.
 */
final class CatchUp {

  /**
   * How many ticks a gap in the log must persist before the missing decrees are fetched. A
   * short-lived gap is usually caused by reordered messages, and closes without a fetch.
   */
  private static final int GRACE_TICKS = 2;

  private final Outbox outbox;
  private final SnapshotFetch snapshots;
  private final DecreeFetch decrees;
  private final NodeId self;
  private final List<NodeId> peers = new ArrayList<>();
  private final UnreachablePeers unreachable = new UnreachablePeers();

  /** The peers whose logs no longer contain the next slot that this node needs. */
  private final TreeSet<NodeId> lacking = new TreeSet<>();

  private final int retransmitTicks;
  private final int probeTicks;
  private long targetSlot;
  private NodeId source = NodeId.NOBODY;

  /**
   * Whether the peers are being asked in turn, because one did not help. A growing commit index
   * then does not change the source: the turn would restart behind the leader with each heartbeat,
   * and never get past a dead peer.
   */
  private boolean isSearching;

  /** The peer from which a snapshot is being downloaded. */
  private NodeId snapshotSource = NodeId.NOBODY;

  /** This node's commit index when the snapshot download began. */
  private long prefixAtTransferStart;

  private long gapSlot;
  private long gapTick;
  private boolean isPausing; // because no peer had anything to give
  private boolean skipsGracePeriod;
  private long requestTick;
  private long probedTick;
  private NodeId probed = NodeId.NOBODY; // not the source, which every response may change
  private final TreeSet<NodeId> unknownPeers = new TreeSet<>();

  /**
   * Creates the catch-up state of a node that has just started.
   *
   * @param settledThrough the slot up to which all slots are known to be chosen
   */
  CatchUp(Outbox outbox, ProtocolConfig config, SnapshotFetch snapshots, long settledThrough) {
    this.outbox = outbox;
    this.snapshots = snapshots;
    this.decrees = new DecreeFetch(outbox, config.timing());
    this.targetSlot = settledThrough;
    this.retransmitTicks = config.timing().retransmitTicks();
    this.probeTicks = 2 * config.timing().electionTicks();
    this.self = config.self();
    begin(config.membership());
  }

  /** Switches to fetching from the members of a new configuration. */
  void begin(Membership membership) {
    peers.clear();
    peers.addAll(membership.all());
    peers.remove(self);
    lacking.clear();
    source = peers.contains(source) ? source : NodeId.NOBODY;
  }

  /**
   * Starts catching up from a peer that has a newer configuration, because this node has missed the
   * configuration change entry (stop sign). The peer need not be a member of the configuration that
   * this node knows.
   */
  void onLaterEpoch(NodeId peer, long chosenThrough) {
    if (!peers.contains(peer)) {
      peers.add(peer);
    }
    onPrefixNeeded(peer, chosenThrough + 1);
  }

  /**
   * Records a peer that is not in this node's configuration, although the peer regards this node as
   * a member. If this node has missed a membership change, that peer may be the only one it can
   * reach (rule M2).
   */
  void onUnknownPeer(NodeId peer) {
    unknownPeers.add(peer);
  }

  /** Records to which members this node has no route. */
  void onUnreachable(Set<NodeId> members) {
    unreachable.set(members);
  }

  /** Turns to other peers at once, because the next leader may need the decrees (rule E9). */
  void onPeerGone(NodeId peer) {
    unreachable.onGone(peer);
    if (decrees.isWaiting() && decrees.peer().equals(peer)) {
      decrees.giveUp();
      skipsGracePeriod = true;
    }
  }

  /**
   * Starts fetching from a peer outside this node's configuration, if the peer has a higher commit
   * index than this node.
   */
  void addIfAhead(NodeId peer, long peerThrough, long chosenThrough) {
    if (!peers.contains(peer) && peerThrough > chosenThrough) {
      onLaterEpoch(peer, chosenThrough);
      source = peer;
    }
  }

  /**
   * Records a peer's commit index, and makes the peer the catch-up source if that index is the
   * highest so far and no search is under way, or if there is no source yet.
   */
  void onPrefix(NodeId peer, long chosenThrough) {
    unreachable.onHeard(peer);
    boolean isFurthest = chosenThrough > targetSlot;
    targetSlot = Math.max(targetSlot, chosenThrough);
    boolean isPeer = peers.contains(peer); // messages of this node to itself arrive here too
    if (isPeer && ((isFurthest && !isSearching) || source.equals(NodeId.NOBODY))) {
      source = peer;
    }
  }

  /**
   * Records a peer's commit index like {@link #onPrefix}, and lets the next fetch start without the
   * usual delay ({@link #GRACE_TICKS}). Used when this node needs the missing decrees to lead or to
   * reach a newer configuration.
   */
  void onPrefixNeeded(NodeId peer, long chosenThrough) {
    isSearching &= chosenThrough <= targetSlot;
    onPrefix(peer, chosenThrough);
    skipsGracePeriod = true;
  }

  /**
   * Polls the peers round-robin for the next decree. Needed only while no leader is known, because
   * a leader broadcasts its commit index. Includes those without a route: they may have changed the
   * members without this node.
   */
  void probe(boolean isLeaderKnown, long chosenThrough, long tick) {
    if (isLeaderKnown) {
      probedTick = tick;
      probed = source; // usually the leader, which is then polled last
      unknownPeers.clear();
    } else if (tick - probedTick >= probeTicks) {
      Fetch next = new Fetch(chosenThrough + 1, chosenThrough + 1);
      if (!isPausing && !decrees.isWaiting() && !peers.isEmpty()) {
        probedTick = tick;
        probed = peers.get((peers.indexOf(probed) + 1) % peers.size());
        outbox.send(probed, next);
      }
      while (!unknownPeers.isEmpty()) {
        probedTick = tick;
        outbox.send(unknownPeers.pollFirst(), next);
      }
    }
  }

  /**
   * Handles a response that arrived when the commit index was {@code chosenThrough}. After a
   * response that helps, the next fetch goes to the same peer at once. A late or repeated response
   * triggers no request.
   */
  void onDecrees(NodeId from, Decrees response, long chosenThrough, long tick) {
    long first = response.firstSlot();
    if (!response.decrees().isEmpty()) {
      boolean isRequested = decrees.onDecrees(from, response, chosenThrough, tick);
      boolean helps =
          first <= chosenThrough + 1 && first + response.decrees().size() > chosenThrough + 1;
      if (isRequested || helps) {
        unreachable.onAnswer(from);
        source = isRequested && peers.contains(from) ? from : source;
        isSearching = false;
        isPausing = false;
        skipsGracePeriod = true;
        lacking.clear();
        return;
      }
    }
    boolean isLacking = chosenThrough + 1 < response.firstRetained();
    if ((isLacking || response.decrees().isEmpty())
        && !decrees.continuesAfterEmpty(from, first, chosenThrough)) {
      if (isLacking) {
        onLacking(from);
      } else {
        onNothing();
      }
    }
  }

  /** Removes and returns a response that came early and can be learnt now, or returns null. */
  @Nullable Decrees takeNext(long chosenThrough) {
    return decrees.takeNext(chosenThrough);
  }

  /**
   * Switches to the next peer, because a response had no decrees. After the last peer in the list,
   * this node waits for the retransmission timeout before it starts again with the first.
   */
  void onNothing() {
    decrees.giveUp();
    isPausing = false;
    skipsGracePeriod = false;
    while (peers.indexOf(source) < peers.size() - 1) {
      rotate();
      if (!unreachable.passOver(source, peers)) {
        return;
      }
    }
    isPausing = true;
    isSearching = true;
  }

  /**
   * Switches to the next peer, because the log of {@code peer} no longer contains the requested
   * slot.
   */
  void onLacking(NodeId peer) {
    decrees.giveUp();
    isPausing = false;
    skipsGracePeriod = true; // ask the next peer without a grace period
    lacking.add(peer);
    rotate();
  }

  /**
   * Requests the decrees that this node lacks above its commit index, or a snapshot if no peer's
   * log has them.
   *
   * @param gapThrough the end of the first range of missing slots above the commit index
   */
  void requestMissing(long chosenThrough, long gapThrough, long tick) {
    unreachable.onPrefix(chosenThrough);
    snapshots.requestNextPart(tick);
    if (snapshots.isStalled() && unreachable.passOver(snapshots.source(), peers)) {
      snapshots.abandon();
    }
    watchSnapshot(chosenThrough);
    if (chosenThrough >= targetSlot || peers.isEmpty() || snapshots.isCatchingUp()) {
      decrees.reset();
      isSearching &= chosenThrough < targetSlot; // a snapshot's source keeps the log after it
      isPausing = false;
      skipsGracePeriod = false;
      return;
    }
    long through = Math.min(gapThrough, targetSlot);
    if (decrees.expire(tick)) {
      source = decrees.peer(); // under load, each heartbeat has made the leader the source again
      rotate();
    } else if (decrees.isWaiting()) {
      decrees.requestMore(chosenThrough, through, tick);
      return;
    } else if (isPausing) {
      if (tick - requestTick < retransmitTicks) {
        return;
      }
      rotate();
    } else if (!skipsGracePeriod && isInGracePeriod(chosenThrough + 1, tick)) {
      return;
    }
    while (source.equals(NodeId.NOBODY) || unreachable.passOver(source, peers)) {
      rotate();
    }
    if (lacking.contains(source)) { // all other peers were asked before
      beginSnapshot(chosenThrough, tick);
      return;
    }
    isPausing = false;
    requestTick = tick;
    decrees.request(source, chosenThrough, through, tick);
  }

  private void beginSnapshot(long chosenThrough, long tick) {
    isPausing = false; // if a transfer has just failed, this peer is asked again later
    skipsGracePeriod = true;
    snapshots.begin(source, tick);
    if (snapshots.isInProgress()) {
      snapshotSource = source;
      prefixAtTransferStart = chosenThrough;
    }
  }

  private void watchSnapshot(long chosenThrough) {
    if (snapshots.isCatchingUp()) { // during a download in the background, fetches continue
      lacking.clear(); // outdated by the time the transfer ends
    } else if (!snapshots.isInProgress() && !snapshotSource.equals(NodeId.NOBODY)) {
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
    isSearching = true;
    int next = peers.indexOf(source) + 1;
    source = peers.isEmpty() ? NodeId.NOBODY : peers.get(next % peers.size());
  }

  /**
   * Returns the slot up to which this node must catch up: the highest commit index found in its own
   * log or reported by a peer.
   */
  long targetSlot() {
    return targetSlot;
  }
}

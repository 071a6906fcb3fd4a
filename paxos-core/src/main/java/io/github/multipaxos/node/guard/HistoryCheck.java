package io.github.multipaxos.node.guard;

import io.github.multipaxos.message.Decrees;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.PrefixHash;
import io.github.multipaxos.model.SnapshotId;
import io.github.multipaxos.node.base.FailStop;
import io.github.multipaxos.node.state.Checkpoint;
import io.github.multipaxos.node.state.hash.PrefixHashes;
import io.github.multipaxos.node.state.hash.RollingHash;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/**
 * Compares a hash of this node's committed log with that of a peer before this node accepts
 * catch-up entries from the peer (rule L13). If the hashes differ, the logs have diverged, and the
 * node stops. {@code StateSources} decides which peers are believed so far.
 */
public final class HistoryCheck {

  /** Limits the work of recognizing a log without any command. Each election adds one no-op. */
  private static final long MOST_FIRST_NOOPS = 4096;

  private final NodeId self;
  private final Supplier<PrefixHashes> own;
  private final FailStop failStop;

  /**
   * A peer's {@linkplain PrefixHash log hash}, kept for comparison until this node has applied all
   * slots that it covers.
   */
  private final AtomicReference<PeerHash> deferred = new AtomicReference<>();

  private record PeerHash(NodeId peer, PrefixHash prefix) {}

  /** The result of comparing two histories. */
  public enum Verdict {
    SAME,
    DIFFERENT,

    /** A hash is missing, or covers only no-ops. This says nothing about the histories. */
    UNKNOWN
  }

  public HistoryCheck(NodeId self, Supplier<PrefixHashes> own, FailStop failStop) {
    this.self = self;
    this.own = own;
    this.failStop = failStop;
  }

  /**
   * Checks the {@linkplain PrefixHash log hash} in a peer's catch-up response, and returns whether
   * this node may process the response. Stops the node if the peer's history has diverged from its
   * own. If the node has not yet applied all slots that the peer's hash covers, the comparison is
   * deferred until it has.
   */
  public boolean isContinuedBy(NodeId peer, Decrees decrees) {
    PeerHash peerHash = new PeerHash(peer, decrees.prefix());
    if (isAhead(peerHash.prefix())) {
      deferred.compareAndSet(null, peerHash);
      return !refersToSnapshot(decrees);
    }
    return compare(peerHash);
  }

  /**
   * Returns whether the peer no longer has the requested decrees, so that this node would have to
   * fetch a snapshot. Installing a snapshot overwrites this node's log hashes, so the installation
   * must wait until those hashes have been compared with the peer's. This node therefore ignores a
   * response that requires a snapshot, and retries the fetch, until it has applied enough of its
   * own log to compare its hash with the peer's.
   */
  private static boolean refersToSnapshot(Decrees decrees) {
    return decrees.decrees().isEmpty() && decrees.firstRetained() > decrees.firstSlot();
  }

  /**
   * Runs the deferred comparison with a peer's hash, once this node has applied all slots that the
   * hash covers. Called for each applied slot, so it must be cheap.
   */
  public void onApplied(long slot) {
    PeerHash peerHash = deferred.get();
    if (peerHash != null && peerHash.prefix().slot() <= slot) {
      deferred.set(null);
      compare(peerHash);
    }
  }

  /**
   * Returns whether the {@linkplain PrefixHash log hash} in a downloaded snapshot matches this
   * node's own log, and stops the node if it does not. Called by a witness before the snapshot
   * replaces part of its log.
   */
  public boolean matches(SnapshotId snapshot, Checkpoint content) {
    PrefixHashes mine = own.get();
    long slot = mine.upTo(Math.min(snapshot.slot(), mine.newest())).slot();
    long hash = content.prefixes().after(slot);
    return hash == 0 || compare(new PeerHash(NodeId.NOBODY, new PrefixHash(slot, hash)));
  }

  /** Compares a peer's hash with this node's hash of the same slots. */
  public Verdict judge(PrefixHash theirs) {
    long hash = own.get().after(theirs.slot());
    if (hash == 0) {
      return Verdict.UNKNOWN;
    }
    if (hash != theirs.hash()) {
      return Verdict.DIFFERENT;
    }
    // Every cluster begins with the no-ops of its first leaders.
    return coversOnlyNoops(theirs) ? Verdict.UNKNOWN : Verdict.SAME;
  }

  /** Returns whether the hash is that of a log with nothing but no-ops. */
  public static boolean coversOnlyNoops(PrefixHash prefix) {
    return prefix.slot() <= MOST_FIRST_NOOPS && prefix.hash() == RollingHash.ofNoops(prefix.slot());
  }

  /** Returns whether the hash covers slots that this node has not applied. */
  public boolean isAhead(PrefixHash theirs) {
    return theirs.slot() > own.get().newest();
  }

  /** Stops the node if a peer of its own cluster has another history, and returns false then. */
  private boolean compare(PeerHash peerHash) {
    long slot = peerHash.prefix().slot();
    long hash = own.get().after(slot);
    boolean isDifferent = judge(peerHash.prefix()) == Verdict.DIFFERENT;
    if (isDifferent) {
      failStop.fail(
          "node "
              + self
              + " and "
              + (peerHash.peer().equals(NodeId.NOBODY)
                  ? "a fetched snapshot"
                  : "node " + peerHash.peer())
              + " have different histories: the commands chosen up to slot "
              + slot
              + " are not the same, hash="
              + Long.toHexString(hash)
              + " peer="
              + Long.toHexString(peerHash.prefix().hash())
              + ". If one of them is a new member that has reached another cluster, remove only"
              + " that one. Otherwise a member was started with an older copy of its data directory"
              + " while the members"
              + " that could have detected this were down. Stop all nodes and keep their"
              + " directories: each may hold acknowledged commands that the others lack. Compare"
              + " their logs, and continue with the directories that hold the right history");
    }
    return !isDifferent;
  }
}

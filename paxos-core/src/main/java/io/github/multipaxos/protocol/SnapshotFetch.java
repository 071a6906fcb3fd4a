package io.github.multipaxos.protocol;

import io.github.multipaxos.message.SnapshotPart;
import io.github.multipaxos.message.SnapshotRequest;
import io.github.multipaxos.model.Membership;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.PartialSnapshot;
import io.github.multipaxos.model.SnapshotId;
import java.util.TreeSet;

/**
 * Fetches a snapshot from a peer, part by part (rule L9). Requests one part at a time, after the
 * previous one has been stored, and limits the bytes per tick, to bound the load on memory, network
 * and disk.
 *
 * <p>If a restart of this node or the peer interrupts a download, the download resumes where it
 * stopped, provided that some peer still has the same snapshot. Without resumption, frequent
 * restarts could keep a large download from ever completing. If no responding peer has the partly
 * downloaded snapshot, this node waits for the other peers before it starts over with another
 * snapshot. This node waits no longer than it would take to repeat the partial download.
 */
final class SnapshotFetch {

  /**
   * The number of consecutive unanswered requests after which the download is aborted. Also the
   * number of retransmission intervals to wait after a part of the snapshot could not be stored.
   */
  private static final int MAX_UNANSWERED = 8;

  private final Outbox outbox;
  private final int retransmitTicks;
  private final long bytesPerTick;
  private final TreeSet<NodeId> peers = new TreeSet<>();
  private final NodeId self;
  private NodeId source = NodeId.NOBODY;

  /** The snapshot being fetched. Its first {@link #offset} bytes are kept across retries. */
  private SnapshotId snapshot;

  private long offset;

  /** The tick in which a part of the snapshot was most recently stored. */
  private long storedTick;

  /** The peers that have responded since {@link #storedTick} and do not have this snapshot. */
  private final TreeSet<NodeId> lacking = new TreeSet<>();

  /**
   * Whether this node is a witness that downloads the snapshot to compact its log rather than to
   * catch up.
   */
  private boolean isInBackground;

  private boolean hasBegun;
  private boolean isStoring;
  private boolean isDue;
  private long requestTick;
  private int unanswered;
  private long notBeforeTick;
  private long budgetBytes;
  private long budgetTick;

  /**
   * Creates an instance for a node that has just started.
   *
   * @param fetched the progress of a download that the restart interrupted
   */
  SnapshotFetch(Outbox outbox, ProtocolConfig config, PartialSnapshot fetched) {
    this.outbox = outbox;
    this.retransmitTicks = config.timing().retransmitTicks();
    this.bytesPerTick = config.limits().transferBytesPerTick();
    this.self = config.self();
    begin(config.membership());
    this.snapshot = fetched.snapshot();
    this.offset = fetched.bytes();
  }

  /**
   * Sets the peers from which an interrupted download may be resumed: the voters of the new
   * configuration.
   */
  void begin(Membership membership) {
    peers.clear();
    peers.addAll(membership.voters());
    peers.remove(self);
  }

  boolean isInProgress() {
    return !source.equals(NodeId.NOBODY);
  }

  /**
   * Begins to fetch a snapshot from a peer: the rest of a snapshot that is partly stored, or the
   * peer's newest snapshot. Does nothing if a fetch is in progress or the backoff after the
   * previous fetch has not ended.
   */
  void begin(NodeId peer, long tick) {
    isInBackground = false; // even if a fetch is already in progress
    if (!isInProgress() && tick >= notBeforeTick) {
      source = peer;
      hasBegun = false;
      unanswered = 0;
      isStoring = false;
      isDue = true;
      requestNextPart(tick);
    }
  }

  /**
   * Like {@link #begin}, for a witness that needs the snapshot only to compact its log. The witness
   * continues to fetch decrees during the transfer.
   */
  void beginInBackground(NodeId peer, long tick) {
    if (!isInProgress() && tick >= notBeforeTick) {
      begin(peer, tick);
      isInBackground = true;
    }
  }

  /**
   * Returns whether this node is downloading a snapshot in order to catch up. If so, it must not
   * fetch decrees until the download ends.
   */
  boolean isCatchingUp() {
    return isInProgress() && !isInBackground;
  }

  /**
   * Handles a received part of a snapshot, and creates a task to store it if it is needed. If the
   * received part belongs to a snapshot other than the requested one, the sender no longer has the
   * requested snapshot. This node then switches to the sender's snapshot, unless it is still
   * waiting for another peer that may have the requested one (see {@link #isWorthWaiting}).
   *
   * @param knownThrough a snapshot that ends at or before this slot contains nothing new for this
   *     node, and is ignored
   */
  void onPart(NodeId from, SnapshotPart part, long knownThrough, long tick) {
    if (!from.equals(source) || isStoring) {
      return;
    }
    if (snapshot.slot() <= knownThrough) {
      discard(); // this node has already caught up past the snapshot
    }
    boolean isSame = part.snapshot().equals(snapshot);
    if (!isSame) {
      lacking.add(from);
    }
    if (part.snapshot().slot() <= knownThrough) { // do not ask peers in a tight loop
      notBeforeTick = tick + (long) retransmitTicks * (isInBackground ? MAX_UNANSWERED : 1);
      end(); // it contains nothing new
      return;
    }
    if (part.offset() != (isSame ? offset : 0)) {
      return; // a stale duplicate
    }
    if (!isSame && isWorthWaiting(tick)) {
      notBeforeTick =
          isInBackground ? tick + (long) MAX_UNANSWERED * retransmitTicks : notBeforeTick;
      end();
      return;
    }
    if (!isSame || !hasBegun) {
      snapshot = part.snapshot();
      outbox.notice(new Notice.FetchesSnapshot(source, snapshot));
    }
    hasBegun = true;
    offset = part.offset();
    unanswered = 0;
    isStoring = true;
    budgetBytes -= part.part().size();
    outbox.task(new StorageTask.StorePart(snapshot, offset, part.part()));
  }

  /**
   * Returns whether to keep waiting for a peer that may have the partly downloaded snapshot. The
   * wait ends once it has lasted as long as downloading the stored bytes again would take.
   */
  private boolean isWorthWaiting(long tick) {
    return !lacking.containsAll(peers) && tick - storedTick < offset / bytesPerTick;
  }

  private void discard() {
    snapshot = SnapshotId.NONE;
    offset = 0;
  }

  /**
   * Handles the result of storing a part. Returns whether the snapshot is complete.
   *
   * @param bytes how many bytes of the snapshot are stored
   * @param isFailed whether a disk error or checksum mismatch caused the whole snapshot to be
   *     discarded
   */
  boolean onStored(SnapshotId stored, long bytes, boolean isFailed, long tick) {
    if (!isStoring || !stored.equals(snapshot)) {
      return false;
    }
    isStoring = false;
    if (isFailed) {
      outbox.notice(new Notice.LosesSnapshot(source, snapshot));
      notBeforeTick = tick + (long) MAX_UNANSWERED * retransmitTicks;
      discard();
      end();
      return false;
    }
    offset = bytes;
    storedTick = tick;
    lacking.clear();
    if (bytes == snapshot.bytes()) {
      discard();
      end();
      return true;
    }
    isDue = true;
    requestNextPart(tick);
    return false;
  }

  /**
   * Requests the next part if the rate limit allows it, and retries a request that has timed out.
   */
  void requestNextPart(long tick) {
    if (!isInProgress() || isStoring) {
      return;
    }
    refill(tick);
    boolean isOverdue = !isDue && tick - requestTick >= retransmitTicks;
    if (isOverdue && ++unanswered >= MAX_UNANSWERED) {
      end();
    } else if ((isDue && budgetBytes > 0) || isOverdue) {
      isDue = false;
      requestTick = tick;
      outbox.send(source, new SnapshotRequest(snapshot.slot(), offset));
    }
  }

  private void refill(long tick) {
    if (tick > budgetTick) {
      long more = Math.min(tick - budgetTick, retransmitTicks) * bytesPerTick;
      budgetBytes = Math.min(budgetBytes + more, bytesPerTick);
      budgetTick = tick;
    }
  }

  private void end() {
    source = NodeId.NOBODY;
  }

  /** Returns the snapshot that is being fetched, or {@link SnapshotId#NONE}. */
  SnapshotId snapshot() {
    return isInProgress() ? snapshot : SnapshotId.NONE;
  }

  /** Returns how many bytes of the current snapshot download are stored. */
  long bytes() {
    return offset;
  }
}

package io.github.multipaxos.protocol.catchup;

import io.github.multipaxos.message.SnapshotPart;
import io.github.multipaxos.message.SnapshotRequest;
import io.github.multipaxos.model.Membership;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.PartialSnapshot;
import io.github.multipaxos.model.SnapshotId;
import io.github.multipaxos.protocol.step.AbandonsTransfer;
import io.github.multipaxos.protocol.step.Notice;
import io.github.multipaxos.protocol.step.Outbox;
import io.github.multipaxos.protocol.step.ProtocolConfig;
import io.github.multipaxos.protocol.step.StorageTask;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Fetches a snapshot from a peer, part by part (rule L9). Requests as many parts as fill the line
 * (rule L15), but no more bytes per tick than configured, and none while the disk is behind.
 *
 * <p>If a restart of this node or the peer interrupts a download, the download resumes where it
 * stopped, provided that some peer still has the same snapshot. Without resumption, frequent
 * restarts could keep a large download from ever completing. If no responding peer has the partly
 * downloaded snapshot, this node waits for the other peers before it starts over with another
 * snapshot. This node waits no longer than it would take to repeat the partial download.
 */
final class SnapshotFetch {

  /** The number of consecutive timeouts after which the download is aborted. */
  private static final int MAX_UNANSWERED = 4;

  /** The number of retransmission intervals to wait after a download that was of no use. */
  private static final int PAUSE = 8;

  /** No part is requested while this many bytes wait for the disk. */
  private static final long MAX_UNSTORED_BYTES = 16L << 20;

  private final Outbox outbox;
  private final int retransmitTicks;
  private final long bytesPerTick;
  private final TreeSet<NodeId> peers = new TreeSet<>();
  private final NodeId self;
  private final RequestWindow<SnapshotPart> window;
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

  /** The size of the source's parts; 0 until its first part is stored. */
  private long partBytes;

  /** How many parts are being stored. */
  private int storing;

  /** The end of the bytes that are stored or being stored. */
  private long receivedEnd;

  /** The rate of the latest download, in bytes per tick. */
  private long rate;

  /**
   * Whether a source was left after one timeout, because it had sent nothing. Later ones get the
   * full time until a snapshot is complete: the line may be too slow for a part to come earlier.
   */
  private boolean hasLeftEarly;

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
    this.rate = bytesPerTick;
    this.window = new RequestWindow<>(config.timing());
    this.self = config.self();
    begin(config.membership());
    this.snapshot = fetched.snapshot();
    // With all bytes stored, any part makes the store finish the snapshot.
    this.offset = fetched.bytes() < snapshot.bytes() ? fetched.bytes() : 0;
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
      restartWindow();
      window.expectLargeAnswer();
      requestNextPart(tick);
    }
  }

  private void restartWindow() {
    window.reset();
    window.turnTo(source);
    partBytes = 0;
    receivedEnd = offset;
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

  /** Returns the peer that is being asked, or {@link NodeId#NOBODY}. */
  NodeId source() {
    return source;
  }

  /** Returns whether catching up waits for the source's first part, or for an overdue one. */
  boolean isStalled() {
    return isCatchingUp() && storing == 0 && (!hasBegun || unanswered > 0);
  }

  /** Leaves the source. The stored bytes stay, so that another peer can send the rest. */
  void abandon() {
    outbox.notice(new AbandonsTransfer(source, snapshot, offset));
    end();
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
    if (!from.equals(source)) {
      return;
    }
    if (storing > 0) {
      if (part.snapshot().equals(snapshot)) {
        receive(part, tick);
      }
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
      notBeforeTick = tick + (long) retransmitTicks * (isInBackground ? PAUSE : 1);
      end(); // it contains nothing new
      return;
    }
    // Replicas that take a snapshot at the same slot may still have different bytes.
    boolean isTwin = !snapshot.isNone() && part.snapshot().slot() == snapshot.slot();
    if (!isSame && part.offset() != 0 && !isTwin) {
      if (snapshot.isNone() && partBytes > 0) {
        end(); // the snapshot was discarded
      }
      return; // a stale duplicate
    }
    if (!isSame && isWorthWaiting(tick)) {
      notBeforeTick = isInBackground ? tick + (long) PAUSE * retransmitTicks : notBeforeTick;
      end();
      return;
    }
    if (!isSame) {
      if (hasBegun || receivedEnd > 0) { // the requests are for another snapshot
        offset = 0;
        restartWindow();
      }
      snapshot = part.snapshot();
      hasBegun = false;
    }
    if (!hasBegun && part.offset() == offset) {
      outbox.notice(new Notice.FetchesSnapshot(source, snapshot));
      hasBegun = true;
      budgetBytes -= part.part().size(); // later parts are counted when they are requested
    }
    if (hasBegun) {
      receive(part, tick);
    }
  }

  private void receive(SnapshotPart part, long tick) {
    long size = part.part().size();
    window.onAnswer(part.offset(), part.offset() + size, size, tick);
    if (part.offset() >= receivedEnd && size > 0) {
      unanswered = 0;
      window.hold(part.offset(), part.offset() + size, size, part);
      storeNextParts();
    }
  }

  /** Stores the held parts that continue the stored bytes, once the earlier ones are stored. */
  private void storeNextParts() {
    if (storing > 0) {
      return;
    }
    for (SnapshotPart next = takeNext(); next != null; next = takeNext()) {
      storing++;
      receivedEnd += next.part().size();
      outbox.task(new StorageTask.StorePart(snapshot, next.offset(), next.part()));
    }
  }

  private @Nullable SnapshotPart takeNext() {
    window.dropThrough(receivedEnd - 1);
    return window.take(receivedEnd);
  }

  /**
   * Returns whether to keep waiting for a peer that may have the partly downloaded snapshot. The
   * wait ends once it has lasted as long as downloading the stored bytes again would take.
   */
  private boolean isWorthWaiting(long tick) {
    return !lacking.containsAll(peers) && tick - storedTick < offset / rate;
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
    if (storing == 0 || !stored.equals(snapshot)) {
      return false;
    }
    storing--;
    if (isFailed) {
      outbox.notice(new Notice.LosesSnapshot(source, snapshot));
      notBeforeTick = tick + (long) PAUSE * retransmitTicks;
      discard();
      end();
      return false;
    }
    if (partBytes == 0) {
      partBytes = receivedEnd - offset;
    }
    offset = bytes;
    storedTick = tick;
    lacking.clear();
    if (bytes == snapshot.bytes()) {
      hasLeftEarly = false;
      discard();
      end();
      return true;
    }
    if (offset > partBytes && window.line().isKnown()) { // one part says little
      rate = Math.min(bytesPerTick, window.line().rate());
    }
    if (storing == 0) {
      if (offset != receivedEnd) { // the store had more or less than this node knew
        receivedEnd = offset;
        window.giveUp();
      }
      storeNextParts();
    }
    requestNextPart(tick);
    return false;
  }

  /** Requests the parts for which the window and the rate limit have room, also after a timeout. */
  void requestNextPart(long tick) {
    if (!isInProgress()) {
      return;
    }
    refill(tick);
    boolean isOverdue = window.expire(tick);
    if (isOverdue && storing == 0 && ++unanswered >= MAX_UNANSWERED) {
      abandon();
    } else if (isOverdue && mayLeaveEarly()) {
      hasLeftEarly = true;
      abandon();
    } else if (partBytes > 0) {
      fillWindow(tick);
    } else if (storing == 0 && !window.isWaiting() && (budgetBytes > 0 || isOverdue)) {
      window.onRequest(offset, Long.MAX_VALUE, 0, tick);
      outbox.send(source, new SnapshotRequest(snapshot.slot(), offset));
    }
  }

  private boolean mayLeaveEarly() {
    boolean hasOtherPeer = peers.size() > (peers.contains(source) ? 1 : 0);
    return !hasBegun && !hasLeftEarly && !isInBackground && hasOtherPeer;
  }

  private void fillWindow(long tick) {
    while (budgetBytes > 0 && window.hasRoom(tick) && !isDiskBehind()) {
      long first = window.firstMissing(receivedEnd);
      if (first >= snapshot.bytes()) {
        return;
      }
      long size = Math.min(partBytes, snapshot.bytes() - first);
      budgetBytes -= size;
      window.onRequest(first, first + size, size, tick);
      outbox.send(source, new SnapshotRequest(snapshot.slot(), first));
    }
  }

  private boolean isDiskBehind() {
    return storing > 0 && receivedEnd - offset + window.heldBytes() >= MAX_UNSTORED_BYTES;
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
    storing = 0;
    window.reset();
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

package io.github.multipaxos.node.state.skip;

import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.StateHash;
import io.github.multipaxos.node.state.skip.SlotCursor.Place;
import io.github.multipaxos.spi.LocalFacts;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Knows how far this node and its peers have applied the log, also in earlier processes (rule L18).
 * The stored mark may lag, but is never ahead. Thread-safe.
 */
public final class AppliedMark {

  private static final String FACT = "applied";

  /** What is known about a command. */
  enum Past {
    /** This node or a peer has applied it. */
    APPLIED,
    /** A peer has applied or skipped it. */
    PASSED_BY_PEER,
    /** An earlier process of this node may have applied it. */
    UNKNOWN,
    /** This node has never applied it. */
    NOT_APPLIED_HERE
  }

  /**
   * The stored fact.
   *
   * @param finalBoot the boot that wrote it after its last command; 0 if more may have followed
   * @param next every earlier command was applied, unless it is among the skipped ones
   * @param firstSkipped with {@code lastSkipped}, the commands that may have been skipped instead
   * @param doubtThrough up to this slot, a process may have applied more than it has recorded
   * @param peerThrough the last slot that a peer has passed
   */
  public record Stored(
      long finalBoot,
      Place next,
      Place firstSkipped,
      Place lastSkipped,
      long doubtThrough,
      long peerThrough) {

    private static final byte FORMAT = 1;
    private static final int BYTES = 61;
    private static final Stored NONE = new Stored(0, Place.NONE, Place.NONE, Place.NONE, 0, 0);

    public byte[] encode() {
      ByteBuffer to = ByteBuffer.allocate(BYTES).put(FORMAT).putLong(finalBoot);
      for (Place place : List.of(next, firstSkipped, lastSkipped)) {
        to.putLong(place.slot()).putInt(place.index());
      }
      return to.putLong(doubtThrough).putLong(peerThrough).array();
    }

    /** Returns empty if the bytes have another format. */
    public static Optional<Stored> decode(byte[] bytes) {
      ByteBuffer from = ByteBuffer.wrap(bytes);
      if (bytes.length != BYTES || from.get() != FORMAT) {
        return Optional.empty();
      }
      return Optional.of(
          new Stored(
              from.getLong(),
              new Place(from.getLong(), from.getInt()),
              new Place(from.getLong(), from.getInt()),
              new Place(from.getLong(), from.getInt()),
              from.getLong(),
              from.getLong()));
    }
  }

  private final @Nullable LocalFacts facts;
  private final long boot;
  private final long loggedThrough;
  private final long doubtThrough;
  private final long earlierPeerThrough;
  private final Map<NodeId, StateHash> peers = new ConcurrentHashMap<>();
  private volatile @Nullable SlotCursor<?> cursor;
  private long firstSlot; // published by the cursor
  private Place next;
  private Place saved;
  private Place firstSkipped;
  private Place lastSkipped;
  private boolean hasSkipped;
  private long dueTick;

  /** Creates a mark that knows nothing, and is not stored. */
  public AppliedMark() {
    this(null, 0, 0);
  }

  /**
   * Reads the mark of the earlier processes.
   *
   * @param loggedThrough the last slot that the log had at the start
   */
  public AppliedMark(@Nullable LocalFacts facts, long boot, long loggedThrough) {
    Stored found =
        facts == null ? Stored.NONE : facts.get(FACT).flatMap(Stored::decode).orElse(Stored.NONE);
    this.facts = facts;
    this.boot = boot;
    this.loggedThrough = loggedThrough;
    boolean isExact = found.finalBoot > 0 && found.finalBoot == boot - 1;
    doubtThrough = Math.max(found.doubtThrough, isExact ? 0 : loggedThrough);
    earlierPeerThrough = found.peerThrough;
    next = found.next;
    saved = found.next;
    firstSkipped = found.firstSkipped;
    lastSkipped = found.lastSkipped;
  }

  /** Returns the last slot that the log had at the start. */
  public long loggedThrough() {
    return loggedThrough;
  }

  /** Follows the applier into a slot with commands. */
  void follow(SlotCursor<?> current) {
    if (cursor == null) {
      firstSlot = current.place().slot();
    }
    cursor = current;
  }

  /** Notes the hash of a state that a peer, or the majority behind it, has reached. */
  public void onPeer(NodeId peer, StateHash hash) {
    if (hash.slot() > peers.getOrDefault(peer, StateHash.NONE).slot()) {
      peers.put(peer, hash);
    }
  }

  /** Returns the latest hash from each peer. */
  public SortedMap<NodeId, StateHash> peerHashes() {
    return new TreeMap<>(peers);
  }

  private long peerThrough() {
    return peers.values().stream().mapToLong(StateHash::slot).reduce(earlierPeerThrough, Math::max);
  }

  /** Notes that a replica has applied all commands of these slots, and skipped none. */
  public synchronized void onApplied(long fromSlot, long throughSlot) {
    next = Collections.max(List.of(next, new Place(throughSlot + 1, 0)));
    if (fromSlot <= firstSkipped.slot() && lastSkipped.slot() <= throughSlot) {
      forgetSkips();
    }
  }

  /** Notes that the mark is about to pass a command that is not applied. */
  synchronized void onSkip(Place place) {
    if (pastOf(place) != Past.APPLIED) {
      boolean isFirst = !hasSkipped && lastSkipped.slot() < firstSlot;
      firstSkipped = isFirst ? place : Collections.min(List.of(firstSkipped, place));
      lastSkipped = Collections.max(List.of(lastSkipped, place));
      hasSkipped = true;
    }
  }

  private void forgetSkips() {
    firstSkipped = Place.NONE;
    lastSkipped = Place.NONE;
    hasSkipped = false;
  }

  synchronized Past pastOf(Place place) {
    boolean maybeSkipped = !place.isBefore(firstSkipped) && !lastSkipped.isBefore(place);
    if (place.isBefore(next) && !maybeSkipped) {
      return Past.APPLIED;
    } else if (place.slot() <= peerThrough()) {
      return Past.PASSED_BY_PEER;
    }
    return maybeSkipped || place.slot() <= doubtThrough ? Past.UNKNOWN : Past.NOT_APPLIED_HERE;
  }

  /** Returns whether every command of a slot is known to have been applied. */
  public synchronized boolean hasApplied(long slot) {
    return slot < next.slot() && (slot < firstSkipped.slot() || slot > lastSkipped.slot());
  }

  /** Stores the mark if it has moved, but at most once in so many ticks. */
  public synchronized void onTick(long tick, int intervalTicks) {
    if (tick >= dueTick && saveIfMoved()) {
      dueTick = tick + intervalTicks;
    }
  }

  synchronized boolean saveIfMoved() {
    catchUp();
    boolean hasMoved = !next.equals(saved);
    if (hasMoved) {
      save(0);
    }
    return hasMoved;
  }

  /** Stores the mark of a process that applies nothing more. */
  public synchronized void saveFinal() {
    catchUp();
    save(boot);
  }

  private void catchUp() {
    SlotCursor<?> current = cursor;
    if (current != null) {
      Place place = current.place();
      next = next.isBefore(place) ? place : next;
      if (!hasSkipped && firstSlot <= firstSkipped.slot() && lastSkipped.isBefore(place)) {
        forgetSkips(); // no snapshot had recorded them, and this process has applied them after all
      }
    }
  }

  private void save(long finalBoot) {
    saved = next;
    if (facts != null) {
      facts.put(
          FACT,
          new Stored(finalBoot, next, firstSkipped, lastSkipped, doubtThrough, peerThrough())
              .encode());
    }
  }
}

package io.github.multipaxos.node.guard;

import io.github.multipaxos.NodeWarning;
import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.node.base.NodeSettings;
import io.github.multipaxos.node.base.UserCode;
import io.github.multipaxos.wrapper.Capacity;
import io.github.multipaxos.wrapper.MachineParts;
import io.github.multipaxos.wrapper.TableLimits;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Knows whether the tables of this member or of another voter are full (rule BD5). That decides
 * only what is proposed, so it is no part of the replicated state.
 */
public final class Fullness implements Capacity {

  private static final Logger LOG = AsyncLogger.of("io.github.multipaxos.node");

  private static final Duration REPEAT = Duration.ofSeconds(3);
  private static final Duration FRESH = Duration.ofSeconds(10);

  /**
   * A member's last note, with the replicated time of its slot and this node's time and size then.
   */
  private record Noted(long limit, long slotMillis, long appliedNanos, long ownBytes) {}

  private final NodeSettings<?, ?> settings;
  private final UserCode userCode;
  private final @Nullable Gauge tables;
  private final long maxBytes;
  private final Map<NodeId, Noted> notes = new ConcurrentSkipListMap<>();
  private final GrowthWatch growth = new GrowthWatch();
  private volatile boolean isFull;

  /** The limit that this member has last reached. */
  private volatile long limit;

  /** How many more bytes must be free on the disk of the tables. */
  private volatile long missingBytes;

  // Only the protocol thread uses these two.
  private @Nullable ClusterNote sent;
  private long sentNanos;

  Fullness(NodeSettings<?, ?> settings, UserCode userCode) {
    this.settings = settings;
    this.userCode = userCode;
    this.tables = settings.tables().map(MachineParts.Tables::gauge).orElse(null);
    this.maxBytes = settings.attachments().tables().maxBytes();
    if (tables != null && maxBytes == TableLimits.BY_HEAP && settings.diskTables().isEmpty()) {
      tables.takeBlindSpot().ifPresent(Fullness::warnOfBlindSpot);
    }
  }

  private static void warnOfBlindSpot(String cause) {
    LOG.warn(
        "this member may run out of memory before it finds its tables full, because {}; set"
            + " tables.max-bytes to at most a third of the heap, or a tenth if rows exceed 256 KiB",
        cause);
  }

  public boolean hasTablesInHeap() {
    return tables != null && settings.diskTables().isEmpty();
  }

  void onNote(NodeId origin, ClusterNote note, long slotMillis) {
    if (note.value() == 0) {
      notes.remove(origin);
    } else if (tables != null) {
      notes.put(origin, new Noted(note.value(), slotMillis, nanos(), tables.bytes()));
    }
  }

  /** Called before a result is returned, so that its caller's next command meets the limit. */
  void measure() {
    long reached = reachedLimit();
    if (reached > 0) {
      limit = reached;
    }
    if (isFull != (reached > 0)) {
      isFull = reached > 0;
    }
    if (tables != null && !notes.isEmpty()) {
      // If the own estimate has confirmed a note, it also tells when that member has room again.
      long bytes = tables.bytes();
      notes
          .entrySet()
          .removeIf(
              it ->
                  !it.getKey().equals(settings.self())
                      && it.getValue().ownBytes >= it.getValue().limit
                      && bytes < it.getValue().limit);
    }
    if (tables != null && (isFull || isAnotherFull())) {
      growth.onFull(tables.bytes(), nanos());
    } else {
      growth.onRoom();
    }
  }

  /** Notes how many more bytes tables on disk need to be free there; 0 if they have room. */
  public void onDisk(long missingBytes) {
    this.missingBytes = missingBytes;
    measure();
  }

  /** Returns 0 while this member has room. */
  private long reachedLimit() {
    if (tables == null) {
      return 0;
    }
    long byHeap =
        tables.reachedHeapLimit(maxBytes == TableLimits.BY_HEAP ? Long.MAX_VALUE : maxBytes);
    if (missingBytes > 0) {
      return Math.max(1, tables.bytes() >> 20 << 20); // Each new limit costs a note in the log.
    }
    return maxBytes > 0 && tables.bytes() >= maxBytes ? maxBytes : byHeap;
  }

  private boolean isAnotherFull() {
    return !notes.isEmpty() && notes.keySet().stream().anyMatch(it -> !it.equals(settings.self()));
  }

  @Override
  public void onTrial() {
    if (isFull && limit != maxBytes) {
      measure(); // Another group or the application may have made room.
    }
    growth.onTrial();
  }

  @Override
  public boolean isOverrun() {
    return growth.isOverrun();
  }

  /** Called after a slot or a restore. It drops the notes that a replay has brought back. */
  void onState(long timeMillis, ClusterConfiguration members) {
    measure();
    if (!notes.isEmpty()) {
      notes.values().removeIf(it -> timeMillis - it.slotMillis > FRESH.toMillis());
      notes.keySet().retainAll(members.members().keySet());
    }
  }

  /** Returns the note that this member must send now, if any. Called by the protocol thread. */
  public Optional<ClusterNote> dueNote(ClusterConfiguration members) {
    boolean counts = isFull && members.membership().mayLead(settings.self());
    if (!counts && !notes.containsKey(settings.self())) {
      return Optional.empty();
    }
    ClusterNote note = new ClusterNote(ClusterNote.Kind.FULL, counts ? limit : 0, 0);
    if (note.equals(sent) && nanos() - sentNanos < REPEAT.toNanos()) {
      return Optional.empty();
    }
    sent = note;
    sentNanos = nanos();
    return Optional.of(note);
  }

  @Override
  public @Nullable String whyFull() {
    if (isFull) {
      return text(settings.self(), limit);
    } else if (notes.isEmpty()) {
      return null;
    }
    return notes.entrySet().stream()
        .filter(it -> !it.getKey().equals(settings.self()))
        .filter(it -> nanos() - it.getValue().appliedNanos < FRESH.toNanos())
        .map(it -> text(it.getKey(), it.getValue().limit))
        .findFirst()
        .orElse(null);
  }

  private String text(NodeId member, long limit) {
    return "the tables of member "
        + member
        + " have reached its limit of "
        + (limit % (1 << 20) == 0 ? (limit >> 20) + " MiB" : limit + " bytes")
        + (isOverrun()
            ? " and have gone on growing, so only commands that shrink them are accepted"
            : ", so commands that add to them are rejected")
        + advice(member.equals(settings.self()));
  }

  private String advice(boolean isOwn) {
    long missing = missingBytes;
    boolean isByHeap = isOwn && missing == 0 && limit != maxBytes;
    String remedy = Objects.requireNonNull(tables).remedy(isByHeap);
    if (isOwn && missing > 0) {
      return "; its disk lacks "
          + ((missing >> 20) + 1)
          + " MiB of the room that it keeps for snapshots, so "
          + remedy
          + ", or enlarge the disk";
    } else if (isByHeap) {
      return "; its heap is nearly full after a collection, and tables take a large part of it, so "
          + remedy
          + ", or raise -Xmx on one member after the other. The setting"
          + " tables.max-bytes replaces this limit if it leaves 30 % of the heap";
    }
    return "; "
        + remedy
        + ", or raise "
        + (settings.diskTables().isPresent()
            ? "tables.max-bytes"
            : "-Xmx, and tables.max-bytes if it is set,")
        + " on one member after the other"
        + (isOwn ? "" : ". The status of that member says if its heap or its disk is the cause");
  }

  Optional<NodeWarning> warning() {
    return Optional.ofNullable(whyFull()).map(it -> NodeWarning.of(NodeWarning.STATE_FULL, it));
  }

  @Override
  public boolean isInside() {
    return userCode.proposesInside();
  }

  @Override
  public long nanos() {
    return settings.time().nanos();
  }

  @Override
  public long wallMillis() {
    return settings.time().wallMillis();
  }

  @Override
  public Duration defaultTimeout() {
    return settings.config().operationTimeout();
  }
}

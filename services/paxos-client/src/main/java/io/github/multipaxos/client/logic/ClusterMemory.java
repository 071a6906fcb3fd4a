package io.github.multipaxos.client.logic;

import org.jspecify.annotations.Nullable;

/**
 * What a client knows of its cluster, by which it tells a rebuilt or restored one. The name may be
 * the same, the id is 0 while a cluster is new, and a copy of the data directories even has the
 * same id. But no cluster goes back to an earlier slot. Not thread-safe.
 */
public final class ClusterMemory {

  /**
   * A server welcomes clients with what it knew after a linearizable read, or after it has chosen a
   * slot. That began less than this long ago.
   */
  private static final long WELCOME_AGE_NANOS = 3_000_000_000L;

  /**
   * One welcome may be older all the same: a node publishes its slot after it has answered the
   * read, and its machine may be paused in between. A server uses a read for less than this time.
   */
  private static final long CONFIRM_NANOS = 1_000_000_000L;

  private final ClientClock clock;
  private @Nullable String name;
  private long id;
  private long slot;
  private long learntNanos;

  /** Since when all welcomes have been further behind than their age explains. */
  private @Nullable Long behindSinceNanos;

  /** Whose a server is. */
  public enum Verdict {
    SAME,
    /** It is behind, or of another cluster. A later welcome will tell. */
    UNSURE,
    OTHER
  }

  public ClusterMemory(ClientClock clock) {
    this.clock = clock;
  }

  /** Returns whether an announcement is certainly that of another cluster. */
  public boolean contradicts(String foundName, long foundId) {
    return name != null && (!name.equals(foundName) || (id != 0 && foundId != 0 && id != foundId));
  }

  /**
   * Judges a welcome.
   *
   * @param askedNanos when the attempt to connect began
   */
  public Verdict judge(String foundName, long foundId, long foundSlot, long askedNanos) {
    if (contradicts(foundName, foundId)) {
      return Verdict.OTHER;
    } else if (foundSlot >= slot && (foundId != 0 || id == 0)) {
      behindSinceNanos = null;
      return Verdict.SAME;
    } else if (askedNanos - learntNanos >= WELCOME_AGE_NANOS) {
      if (behindSinceNanos == null) {
        behindSinceNanos = clock.nanos();
      }
      return askedNanos - behindSinceNanos >= CONFIRM_NANOS ? Verdict.OTHER : Verdict.UNSURE;
    }
    return id != 0 && id == foundId ? Verdict.SAME : Verdict.UNSURE;
  }

  /** Returns the highest slot of any reply or update. */
  public long slot() {
    return slot;
  }

  /**
   * Returns whether the reply to a command or a linearizable query proves another cluster.
   *
   * @param floor what {@link #slot} returned when the request was sent
   * @param replied 0 if the reply has no slot
   */
  public static boolean wentBack(long floor, long replied) {
    return replied > 0 && replied < floor;
  }

  /** Takes in an announcement of the server in use. */
  public void onCluster(String foundName, long foundId) {
    name = foundName;
    if (id == 0 && foundId != 0) {
      id = foundId;
      learntNanos = clock.nanos();
    }
  }

  /** Takes in the slot of a reply or an update of a server in use. */
  public void onSlot(long seen) {
    if (seen > slot) {
      slot = seen;
      learntNanos = clock.nanos();
    }
  }

  /** Prepares for another cluster. */
  public void forget() {
    name = null;
    id = 0;
    slot = 0;
  }
}

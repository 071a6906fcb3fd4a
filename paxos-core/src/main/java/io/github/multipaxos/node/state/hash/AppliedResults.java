package io.github.multipaxos.node.state.hash;

import io.github.multipaxos.model.StateHash;
import org.jspecify.annotations.Nullable;

/**
 * Hashes the results of applied commands, so that diverging replicas can be detected (rule L10).
 * The hash is reset every {@link #SPAN_SLOTS} slots; such an interval is called a span.
 *
 * <p>Another release of the application may return different results for the same commands, and
 * another release of this library may hash them differently. If a node is upgraded between two
 * resets, its result hash is therefore invalid until the next reset. After the next reset, the hash
 * is comparable with those of all nodes that run the same version. From level 7 on, a hash of the
 * results since the last multiple of {@link StateHash#EVERY_SLOTS} stands in for it until then.
 *
 * <p>From level 14 on, typed requests are hashed <em>by request</em> (rule RL5). The upper half of
 * the hash then covers the result types of the commands that were applied, and is the basis of the
 * comparison. A command that was not applied has no effect on it, and it stays valid in a release
 * with other commands.
 */
public final class AppliedResults {

  /** The number of slots after which the result hash is reset. */
  public static final int SPAN_SLOTS = 64 * StateHash.EVERY_SLOTS;

  private final boolean hashesQueues;
  private final @Nullable RequestShapes requests;
  private @Nullable ResultHash wide;
  private @Nullable RequestShapes wideRequests;
  private long version;
  private final RollingHash hash = new RollingHash();
  private boolean isComplete = true;
  private boolean isRecent;
  private boolean isInherited; // whether a release with other types has begun the hash
  private volatile boolean isUncompared;
  private long presentSlot;
  private long retainedSlot;
  private long endedSlot; // the last slot before a reset, and the hash after it
  private long endedHash;

  /**
   * Creates the result hash of a state machine that has applied nothing yet.
   *
   * @param hashing the version of the library's hash algorithm, {@link ResultHash#VERSION}
   * @param application the state machine's {@code digestVersion()}
   * @param hashesQueues see {@link ResultHash#of}
   */
  public AppliedResults(int hashing, int application, boolean hashesQueues) {
    this(hashing, application, hashesQueues, null);
  }

  AppliedResults(
      int hashing, int application, boolean hashesQueues, @Nullable RequestShapes requests) {
    this.hashesQueues = hashesQueues;
    this.requests = requests;
    use(hashing, application);
  }

  /**
   * Begins anew if these are other versions. All replicas do so in the same slot. The level may be
   * raised during a dispute (rule M12), which this reset must not settle.
   */
  void use(int hashing, int application) {
    wide = null;
    long next = (long) hashing << 32 | Integer.toUnsignedLong(application);
    if (next != version) {
      version = next;
      endAfter(presentSlot);
      isComplete = true;
      isInherited = false;
    }
  }

  /** Does the same for the wide hash, with the shapes of the typed requests if there are any. */
  void useWide(ResultHash function, @Nullable RequestShapes shapes, int application) {
    use(shapes == null ? ResultHash.WIDE_VERSION : ResultHash.WIDE_BY_REQUEST_VERSION, application);
    wide = function;
    wideRequests = shapes;
  }

  /** Returns whether results are hashed as from level 7 on. */
  public boolean isSparse() {
    return version >> 32 != ResultHash.VERSION;
  }

  boolean knowsRequests() {
    return requests != null;
  }

  private static boolean isByRequest(long version) {
    return version >> 32 == ResultHash.BY_REQUEST_VERSION
        || version >> 32 == ResultHash.WIDE_BY_REQUEST_VERSION;
  }

  /**
   * The hash at one slot, as it is stored in a snapshot.
   *
   * @param version the library's hashing version and the state machine's digest version, packed
   *     into one number
   * @param isComplete whether the hash covers every result since its last periodic reset
   * @param hash the hash
   */
  public record Mark(long version, boolean isComplete, long hash) {}

  public void add(@Nullable Object result) {
    hash.add((wide != null ? wide : ResultHash.of(isSparse(), hashesQueues)).hash(result));
  }

  /** Adds the result of a command of the log. */
  public void add(@Nullable Object command, @Nullable Object result) {
    RequestShapes shapes = wide != null ? wideRequests : requests;
    if (shapes == null || !isByRequest(version)) {
      add(result);
      return;
    }
    RequestShapes.Hashing hashing = shapes.of(command);
    long before = hash.value();
    long types = RollingHash.mix(before >>> 32 << 32 | Integer.toUnsignedLong(hashing.version()));
    long own = (wide != null ? wide : ResultHash.byRequest(hashing.hashesQueues())).hash(result);
    hash.reset(types << 32 | RollingHash.mix(before ^ own) >>> 32);
  }

  /**
   * Says whether the majority has long had no results that are comparable with these. Called by any
   * thread.
   */
  public void setUncompared(boolean isUncompared) {
    this.isUncompared = isUncompared;
  }

  /**
   * Resets the hash if {@code slot} begins a new interval of {@link #SPAN_SLOTS} slots. Must be
   * called before the commands of each slot are applied. The reset waits until the next interval
   * begins, so that the final hash of the previous interval can still be read and compared with
   * other replicas.
   */
  public void begin(long slot) {
    presentSlot = slot;
    if (slot % SPAN_SLOTS == 1) {
      endAfter(slot - 1);
      isComplete = true;
      isInherited = false;
    } else if (slot % StateHash.EVERY_SLOTS == 1 && isSparse()) {
      // Replicas that have changed their types at different slots would else wait for the reset.
      isComplete &= !(isInherited && isUncompared);
      if (!isComplete) {
        endAfter(slot - 1);
        isRecent = true;
      }
    }
  }

  private void endAfter(long slot) {
    if (!isRetaining()) {
      endedSlot = slot;
      endedHash = hash.value();
    }
    hash.reset(0);
  }

  /**
   * Keeps the results up to a slot in the compared hash, so that no reset settles a dispute about
   * them (rule BD8). The slot 0 ends that.
   */
  public void retain(long slot) {
    retainedSlot = slot;
  }

  private boolean isRetaining() {
    return retainedSlot > 0 && endedSlot >= retainedSlot;
  }

  /**
   * Returns the state machine's digest version and the library's hashing version, packed into the
   * low 62 bits.
   */
  public long version() {
    return version;
  }

  /** Returns whether the hash covers every result since its last periodic reset. */
  public boolean isComplete() {
    return isComplete;
  }

  /** Returns whether a hash that is not complete covers the latest results. */
  boolean isRecent() {
    return isRecent;
  }

  /** Returns a number that is equal wherever the {@link #value} was computed in the same way. */
  long basis() {
    if (!isByRequest(version)) {
      return version;
    }
    long types = hash.value() >>> 32;
    return RollingHash.mix(isRetaining() ? types ^ RollingHash.mix(endedHash >>> 32) : types);
  }

  long value() {
    return isRetaining() ? hash.value() ^ RollingHash.mix(endedHash) : hash.value();
  }

  public Mark mark() {
    return new Mark(version, isComplete, hash.value());
  }

  /**
   * Restores the hash from a snapshot. If the snapshot's hash was computed with a different {@link
   * #version()}, it is not used for divergence detection until the next periodic reset, unless both
   * are hashed by request.
   */
  public void reset(Mark mark) {
    isInherited =
        mark.version() != version && mark.version() >> 32 == version >> 32 && isByRequest(version);
    isComplete = mark.isComplete() && (mark.version() == version || isInherited);
    isRecent = false;
    hash.reset(mark.hash());
  }
}

package io.github.multipaxos.retry;

import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.OutcomeUnknownException;
import java.lang.ref.Reference;
import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Remembers why the replies of sessions can lose their results, for as long as they are in use: the
 * codec has failed on one, or it is so large that it may find no room to wait. Thread-safe.
 *
 * <p>The failure is kept beside the reply and not in it, because replicas compare their replies,
 * and a codec may fail on only some: they may run another release, or have a smaller stack.
 */
public final class LostResults {

  /** The bytes of the large results that may wait in one place. Further ones are dropped. */
  public static final long MAX_WAITING_BYTES =
      Math.max(64 << 20, Runtime.getRuntime().maxMemory() / 4);

  /** A whole window of results up to this size takes no more heap than the stored ones. */
  private static final int SMALL_BYTES = 64 << 10;

  private static final ReferenceQueue<Object> UNUSED = new ReferenceQueue<>();
  private static final Map<Identity, String> PROBLEMS = new ConcurrentHashMap<>();
  private static final Map<Identity, Integer> SIZES = new ConcurrentHashMap<>();

  private LostResults() {}

  /** Notes what the codec could not do with the result of a reply. */
  public static void mark(Object reply, String problem) {
    forgetUnused();
    PROBLEMS.put(new Identity(reply, UNUSED), problem);
  }

  /** Notes the encoded size of the result that a reply carries, if it is large. */
  public static void markSize(Object reply, int bytes) {
    if (bytes > SMALL_BYTES) {
      forgetUnused();
      SIZES.put(new Identity(reply, UNUSED), bytes);
    }
  }

  /** Returns the size of the result that a reply carries; 0 unless it is large. */
  public static int largeBytesOf(Object reply) {
    if (SIZES.isEmpty()) {
      return 0;
    }
    forgetUnused();
    return SIZES.getOrDefault(new Identity(reply, null), 0);
  }

  /** Returns the failure that the receiver of a reply gets in its place; null if there is none. */
  public static @Nullable OutcomeUnknownException failureOf(Object reply) {
    if (PROBLEMS.isEmpty()) {
      return null;
    }
    forgetUnused();
    String problem = PROBLEMS.get(new Identity(reply, null));
    return problem == null ? null : failure(problem);
  }

  /** Returns the failure of a command that was applied, with the problem of its result. */
  public static OutcomeUnknownException failure(String problem) {
    return new OutcomeUnknownException(
        ErrorCodes.CODEC_FAILED, "the command was applied, but " + problem);
  }

  private static void forgetUnused() {
    for (Reference<?> gone = UNUSED.poll(); gone != null; gone = UNUSED.poll()) {
      PROBLEMS.remove((Identity) gone);
      SIZES.remove((Identity) gone);
    }
  }

  /** Replies are records, so those of different commands may be equal. */
  private static final class Identity extends WeakReference<Object> {
    private final int hash;

    Identity(Object reply, @Nullable ReferenceQueue<Object> queue) {
      super(reply, queue);
      this.hash = System.identityHashCode(reply);
    }

    @Override
    public boolean equals(@Nullable Object other) {
      Object reply = get();
      return this == other
          || (reply != null && other instanceof Identity that && that.refersTo(reply));
    }

    @Override
    public int hashCode() {
      return hash;
    }
  }
}

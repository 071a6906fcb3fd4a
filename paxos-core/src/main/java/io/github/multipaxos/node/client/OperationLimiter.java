package io.github.multipaxos.node.client;

import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.node.base.SharedLimits;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Applies back-pressure to clients: limits the number and total size of the client operations that
 * this node has in flight. An operation is rejected before it is sent to any peer, so a rejected
 * command is guaranteed not to be applied.
 */
public final class OperationLimiter {

  private static final int RESERVE_OPERATIONS = 4096;
  private static final long RESERVE_BYTES = 1L << 20;

  private final int maxOperations;
  private final long maxBytes;
  private final Duration retryAfter;
  private final @Nullable SharedLimits parent;
  private final AtomicInteger operations = new AtomicInteger();
  private final AtomicLong bytes = new AtomicLong();
  private volatile @Nullable String closed;
  private volatile @Nullable String shortage;
  private volatile @Nullable String dispute;

  public OperationLimiter(int maxOperations, long maxBytes, Duration retryAfter) {
    this(maxOperations, maxBytes, retryAfter, null);
  }

  /** Creates the limiter of a group, which also keeps to the limits of its host, if it has one. */
  public OperationLimiter(
      int maxOperations, long maxBytes, Duration retryAfter, @Nullable SharedLimits parent) {
    this.parent = parent;
    this.retryAfter = retryAfter;
    this.maxOperations = maxOperations;
    this.maxBytes = maxBytes;
  }

  /**
   * Reserves capacity for an operation of {@code operationBytes}. Returns null on success, and
   * otherwise the exception with which the operation must be rejected.
   */
  @Nullable RejectedException tryAcquire(long operationBytes) {
    return tryAcquire(operationBytes, false);
  }

  /** Urgent operations have a reserve above the limits, which the others cannot take from them. */
  @Nullable RejectedException tryAcquire(long operationBytes, boolean isUrgent) {
    RejectedException refusal = refusal();
    if (refusal != null) {
      return refusal;
    }
    RejectedException disputed = operationBytes > 0 ? disputed() : null;
    if (disputed != null) {
      return disputed;
    }
    String lacking = shortage;
    if (lacking != null && operationBytes > 0) {
      return new RejectedException(
          ErrorCodes.STORAGE,
          lacking + "; the node accepts commands again automatically when that succeeds",
          retryAfter);
    }
    int ahead = operations.getAndIncrement();
    long before = bytes.getAndAdd(operationBytes);
    boolean fits = ahead < maxOperations && before + operationBytes <= maxBytes;
    boolean fitsHost = true;
    if (parent != null) {
      parent.add(1, operationBytes);
      fitsHost = parent.allows(ahead, before, operationBytes);
    }
    if ((fits && fitsHost)
        || (isUrgent
            && ahead - RESERVE_OPERATIONS < maxOperations
            && before + operationBytes - RESERVE_BYTES <= maxBytes)) {
      return null;
    }
    release(operationBytes);
    return new RejectedException(
        ErrorCodes.OVERLOADED,
        "the node has "
            + ahead
            + " operations of "
            + before
            + " bytes in flight, "
            + (fits ? parent : "the limits are " + maxOperations + " and " + maxBytes)
            + "; retry after a pause",
        retryAfter);
  }

  /** Counts an operation of the node itself, which has no bytes, whatever the limits are. */
  public void acquire() {
    operations.incrementAndGet();
    if (parent != null) {
      parent.add(1, 0);
    }
  }

  /**
   * Returns the exception with which to reject an operation if the node is closed, or null if it is
   * still open.
   */
  public @Nullable RejectedException refusal() {
    String why = closed;
    return why == null ? null : new RejectedException(ErrorCodes.STOPPED, why);
  }

  /**
   * Records that the log is short of a resource, such as disk space. An empty {@code reason} means
   * that the shortage has ended. During a shortage only reads are accepted.
   */
  public void onShortage(Optional<String> reason) {
    shortage = reason.orElse(null);
  }

  /**
   * Records why the state is disputed, or that it no longer is (rule BD8). Meanwhile a command is
   * rejected at once. A read is rejected when it is due, because the dispute may end before that.
   */
  public void onDispute(Optional<String> reason) {
    dispute = reason.orElse(null);
  }

  /** Returns the rejection of an operation on a disputed state, or null if there is no dispute. */
  public @Nullable RejectedException disputed() {
    String why = dispute;
    return why == null ? null : new RejectedException(ErrorCodes.STATE_DISPUTED, why, retryAfter);
  }

  /** Returns why the log is short of a resource, such as disk space; empty if it is not. */
  public Optional<String> shortage() {
    return Optional.ofNullable(shortage);
  }

  /**
   * Releases the capacity of a completed operation, so that it no longer counts towards the limits.
   */
  public void release(long operationBytes) {
    operations.decrementAndGet();
    bytes.addAndGet(-operationBytes);
    if (parent != null) {
      parent.add(-1, -operationBytes);
    }
  }

  /**
   * Rejects every operation from now on. If called repeatedly, the rejections use the reason from
   * the first call.
   */
  public void close(String why) {
    if (closed == null) {
      closed = why;
    }
  }

  public int operations() {
    return operations.get();
  }

  public long bytes() {
    return bytes.get();
  }
}

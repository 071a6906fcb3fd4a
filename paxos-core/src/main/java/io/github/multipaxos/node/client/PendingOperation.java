package io.github.multipaxos.node.client;

import io.github.multipaxos.node.base.TimeSource;
import io.github.multipaxos.node.base.UserCode;
import io.github.multipaxos.protocol.step.GrantMark;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * An operation that a caller waits for.
 *
 * @param <T> the result type
 */
public class PendingOperation<T> {

  private final CompletableFuture<T> future;
  private final int bytes;
  private final long beganNanos;
  private final long deadlineNanos;
  private final EndListener listener;
  private long number;
  private @Nullable Window window;
  private boolean isInternal;
  private boolean isUrgent;
  private boolean isApplied;
  private @Nullable GrantMark mark;

  /** Called when an operation ends, before the callbacks of its future run. */
  interface EndListener {
    void onEnd(long beganNanos, @Nullable Throwable failure);
  }

  /**
   * Creates an operation.
   *
   * @param bytes the size that counts towards the limit of {@link OperationLimiter}
   * @param beganNanos the time of the call, by {@link TimeSource#nanos}
   * @param timeout how long the caller waits
   * @param userCode tracks the callbacks that run when the future completes
   */
  PendingOperation(
      int bytes, long beganNanos, Duration timeout, UserCode userCode, EndListener listener) {
    this.future = new NodeFuture<>(userCode);
    this.bytes = bytes;
    this.beganNanos = beganNanos;
    this.deadlineNanos = beganNanos + timeout.toNanos();
    this.listener = listener;
  }

  CompletableFuture<T> future() {
    return future;
  }

  public void complete(T result) {
    end(null);
    future.complete(result);
  }

  void fail(Throwable failure) {
    end(failure);
    future.completeExceptionally(failure);
  }

  private void end(@Nullable Throwable failure) {
    if (window != null) {
      window.onEnd(this, failure);
    }
    listener.onEnd(beganNanos, failure);
  }

  /** Marks an operation of the node itself, which shows nothing of the state. */
  void setInternal() {
    isInternal = true;
  }

  public boolean isInternal() {
    return isInternal;
  }

  /** Marks a command whose result is held back. Called by the thread that applies. */
  public void setApplied() {
    isApplied = true;
  }

  public boolean isApplied() {
    return isApplied;
  }

  /** Marks a command that no pacing holds back. Called before it is sent. */
  void setUrgent() {
    isUrgent = true;
  }

  boolean isUrgent() {
    return isUrgent;
  }

  /** Marks a command that counts only under a grant. Called before it is sent. */
  void setMark(@Nullable GrantMark mark) {
    this.mark = mark;
  }

  @Nullable GrantMark mark() {
    return mark;
  }

  /** Sets where the operation has a place. Called before it is sent. */
  void setWindow(Window window) {
    this.window = window;
  }

  /** Returns the window that measures this operation, if one does. */
  @Nullable Window measuredBy() {
    return window != null && window.delay().probe() == this ? window : null;
  }

  public long beganNanos() {
    return beganNanos;
  }

  public long deadlineNanos() {
    return deadlineNanos;
  }

  long timeoutNanos() {
    return deadlineNanos - beganNanos;
  }

  /**
   * Sets the number that identifies the operation. Called before any other thread sees the
   * operation.
   */
  void setNumber(long number) {
    this.number = number;
  }

  long number() {
    return number;
  }

  long bytes() {
    return bytes;
  }

  /** Returns the time until the deadline. */
  long remainingNanos(long nowNanos) {
    return deadlineNanos - nowNanos;
  }

  /** Returns whether the deadline passed more than {@code graceNanos} ago. */
  boolean isOverdue(long nowNanos, long graceNanos) {
    return nowNanos - deadlineNanos > graceNanos;
  }
}

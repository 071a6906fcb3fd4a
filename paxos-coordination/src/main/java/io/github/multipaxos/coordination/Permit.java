package io.github.multipaxos.coordination;

import io.github.multipaxos.Grant;
import io.github.multipaxos.client.ClientSession;
import io.github.multipaxos.client.SessionStatus;
import io.github.multipaxos.client.logic.Futures;
import io.github.multipaxos.task.Signal;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * A lock, or one permit of a semaphore, held until it is closed, is revoked, or its session ends.
 * It belongs to no thread. It is invalid while the session is in jeopardy, and valid again if that
 * is revived.
 *
 * <p>The callbacks of {@link #suspended} and {@link #lost} run on threads of the client, where they
 * wait for no other callback and for no executor.
 */
public final class Permit implements Grant {

  private final String name;
  private final long token;
  private final ClientSession<?, ?> session;
  private final Executor callbacks;
  private final Supplier<CompletableFuture<Boolean>> release;
  private final Signal suspended;
  private final Signal lost;
  private volatile boolean isClosed;
  private volatile boolean isRevoked;

  Permit(
      String name,
      long token,
      ClientSession<?, ?> session,
      Calls calls,
      Supplier<CompletableFuture<Boolean>> release) {
    this.name = name;
    this.token = token;
    this.session = session;
    this.callbacks = calls.callbacks();
    this.suspended = new Signal(calls.signals());
    this.lost = new Signal(calls.signals());
    this.release = release;
  }

  /** Returns the name of the lock or the semaphore. */
  public String name() {
    return name;
  }

  @Override
  public long token() {
    return token;
  }

  @Override
  public boolean isValid() {
    return !isClosed && !isRevoked && session.status() == SessionStatus.SAFE;
  }

  /**
   * Returns a future that completes the first time that the permit is in doubt or lost. Stop work
   * that no token protects then: another process may get the permit half a second later (at once,
   * if the cluster's clocks have just stepped forward), while {@link #lost} can take the whole
   * grace period. It never completes if the permit is closed first.
   */
  public CompletableFuture<Void> suspended() {
    return suspended.future();
  }

  @Override
  public CompletableFuture<Void> lost() {
    return lost.future();
  }

  /**
   * Closes the permit, and returns a future that completes when the cluster has released it: with
   * true, or with false if it was revoked or the session ended first. Without a quorum that takes
   * until the session's grace period is over. If the servers refuse the release, the future fails,
   * and the client keeps trying.
   */
  public CompletableFuture<Boolean> release() {
    return Futures.map(releaseInline(), callbacks, Function.identity());
  }

  /** Works like {@link #release}; the future completes on a thread of the client. */
  CompletableFuture<Boolean> releaseInline() {
    isClosed = true;
    return release.get().copy();
  }

  @Override
  public void close() {
    isClosed = true;
    var unused = release.get();
  }

  boolean isLost() {
    return isRevoked || session.status() == SessionStatus.ENDED;
  }

  ClientSession<?, ?> session() {
    return session;
  }

  /** Returns the exception for the use of a permit that is lost. */
  NotHeldException loss() {
    return new NotHeldException(
        "the "
            + this
            + " was lost, because "
            + (session.status() == SessionStatus.ENDED && !isRevoked
                ? "its session has ended"
                : "it was revoked")
            + "; others may have held it since");
  }

  void onJeopardy() {
    if (!isClosed) {
      suspended.give();
    }
  }

  void onRevoked() {
    isRevoked = true;
    onLost();
  }

  void onLost() {
    if (!isClosed) {
      suspended.give();
      lost.give();
    }
  }

  @Override
  public String toString() {
    return "permit of '" + name + "' with token " + token;
  }
}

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
 *
 * <h2>When something fails</h2>
 *
 * <ul>
 *   <li>If the holder dies, the lock becomes free when its session has expired and any lock delay
 *       has passed. If the cluster's leader dies too, the time of the election is added.
 *   <li>If the holder is cut off from the cluster, {@code isValid} turns false and {@link
 *       #suspended} completes before the session can expire. If the holder reaches the cluster
 *       again and its session has survived, the permit is valid again. Otherwise {@link #lost}
 *       completes.
 *   <li>If the holder is paused, for example by garbage collection, the session can expire
 *       <b>without a warning</b>. Your code may then write before {@code suspended} completes. Only
 *       the resource's check of the token can stop that write.
 *   <li>If the whole cluster is down, remote clients keep their locks and tokens if it is back
 *       within the grace period, which is 45 s by default.
 * </ul>
 *
 * <h2>Clocks</h2>
 *
 * <p>Treat {@code isValid} as a hint, because it depends on clocks. While it returns true, nobody
 * else can get the lock, provided that all these conditions are met:
 *
 * <ul>
 *   <li>The cluster's clock runs at most 1 % faster than the client's clock.
 *   <li>The cluster's clock jumps forward at most once during the session's time to live.
 *   <li>The client's wall clock keeps running while its machine sleeps.
 * </ul>
 *
 * <p>If the cluster's clocks jump forward, sessions are protected from expiring. Lock delays and
 * expiring entries have no such protection. After a jump of a minute, they end up to a minute
 * early.
 *
 * <p>If the holder's machine sleeps, or its wall clock jumps forward, the holder assumes that the
 * same time has passed in the cluster. If that was longer than the session's time to live, {@code
 * isValid} is false at once. The client then asks the cluster whether the session is still alive.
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
    var _ = release.get();
  }

  boolean isLost() {
    return isRevoked || session.status() == SessionStatus.ENDED;
  }

  ClientSession<?, ?> session() {
    return session;
  }

  /** Returns the exception for the use of a permit that is lost. */
  IllegalMonitorStateException loss() {
    return new IllegalMonitorStateException(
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

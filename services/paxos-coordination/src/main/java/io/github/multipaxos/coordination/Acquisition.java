package io.github.multipaxos.coordination;

import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.OutcomeUnknownException;
import io.github.multipaxos.Registration;
import io.github.multipaxos.client.SessionStatus;
import io.github.multipaxos.client.logic.ClientClock;
import io.github.multipaxos.client.logic.Futures;
import io.github.multipaxos.client.logic.Serial;
import io.github.multipaxos.coordination.proto.Reply;
import io.github.multipaxos.coordination.proto.Request;
import io.github.multipaxos.retry.Failures;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * One request for a permit, from the call to the release. Used in serial tasks.
 *
 * <p>A timeout or a cancellation detaches only the caller. The command is finished all the same,
 * and then withdrawn; otherwise it could take a permit that nobody knows of.
 */
final class Acquisition {

  private static final Duration RETRY = Duration.ofMillis(100);

  /** However short its timeout, a caller waits this long to hear whether a permit is free. */
  private static final Duration FIRST_ANSWER = Duration.ofMillis(200);

  /** How long the holder of a revoked permit has to stop, before the permit passes on. */
  private static final Duration NOTICE = Duration.ofMillis(500);

  private enum Stage {
    UNSENT,
    SENT,
    /** The cluster has, or may have, a claim. */
    CLAIMED,
    RELEASING,
    OVER
  }

  private final Calls calls;
  private final Holdings holdings;
  private final Request request;
  private final Permits.Wish wish;
  private final CompletableFuture<Optional<Permit>> result;
  private final Executor callbacks;
  private final CompletableFuture<Boolean> released = new CompletableFuture<>();
  private Stage stage = Stage.UNSENT;
  private Registration timer = () -> {};
  private long begunNanos;
  private long patienceNanos = Long.MAX_VALUE;
  private long token;
  private @Nullable Permit permit;
  private boolean isWanted = true;
  private boolean isOverdue;
  private boolean wasSent;

  /** Creates an acquisition that has not begun. */
  Acquisition(Calls calls, Holdings holdings, Request request, Permits.Wish wish) {
    this.calls = calls;
    this.holdings = holdings;
    this.request = request;
    this.wish = wish;
    this.result = wish.result;
    this.callbacks = wish.callbacks;
  }

  long id() {
    return request.getAcquire().getAcquisition();
  }

  String name() {
    return request.getName();
  }

  boolean waits() {
    return request.getAcquire().getWaits();
  }

  boolean givesUpWithin(long nanos) {
    return patienceNanos - (calls.nanos() - begunNanos) < nanos;
  }

  void begin(Duration timeout) {
    begunNanos = calls.nanos();
    if (timeout.compareTo(ClientClock.FOREVER) < 0) {
      patienceNanos = Math.max(ClientClock.bounded(timeout), FIRST_ANSWER.toNanos());
      timer = calls.after(timeout, () -> onTimeout(FIRST_ANSWER.minus(timeout)));
    }
    holdings.add(this);
    var _ =
        result.whenComplete(
            (value, failure) -> {
              if (value == null || value.isEmpty()) { // also by the caller, who may cancel it
                calls.serial().execute(this::detach);
              }
            });
  }

  private void onTimeout(Duration untilFirstAnswer) {
    if (isWanted
        && (stage == Stage.UNSENT || stage == Stage.SENT)
        && !untilFirstAnswer.isNegative()) {
      isOverdue = true;
      timer = calls.after(untilFirstAnswer, this::detach);
    } else {
      detach();
    }
  }

  void send() {
    stage = Stage.SENT;
    wasSent = true;
    Futures.when(
        holdings.session().exec(request, ClientClock.FOREVER),
        calls.serial(),
        answer -> onAnswer(answer.value()),
        failure -> {
          if (stage == Stage.SENT) {
            stage = failure instanceof OutcomeUnknownException ? Stage.CLAIMED : Stage.OVER;
            fail(failure);
            holdings.order(name()).onAnswered();
          }
        });
  }

  private void onAnswer(Reply reply) {
    if (stage != Stage.SENT) {
      return;
    }
    Reply.Status status = reply.getStatus();
    stage = status == Reply.Status.OK || status == Reply.Status.QUEUED ? Stage.CLAIMED : Stage.OVER;
    if (!isWanted) {
      withdraw(); // also a permit whose event came first, and which has been closed since
    } else if (status == Reply.Status.BUSY || (status == Reply.Status.QUEUED && isOverdue)) {
      detach();
    } else if (status == Reply.Status.OK) {
      holdings.followIfAllowed();
      onGranted(reply.getToken());
    } else if (status == Reply.Status.QUEUED) {
      holdings.follow();
    } else {
      fail(Calls.failure(reply, Calls.Full.PERMITS));
    }
    holdings.order(name()).onAnswered();
  }

  /** May come before the answer to the command, and more than once. */
  void onGranted(long granted) {
    token = granted;
    deliver();
  }

  /** May come before the grant, and more than once. */
  void onRevoked() {
    if (permit != null) {
      permit.onRevoked();
      calls.after(NOTICE, this::withdraw);
    } else if (isWanted) {
      withdraw();
      wish.askAgain();
    }
  }

  void onStatus(SessionStatus status) {
    if (status == SessionStatus.JEOPARDY && permit != null && isWanted) {
      permit.onJeopardy();
    }
    deliver();
  }

  /** A permit of a session in jeopardy may have gone to the next waiter already. */
  private void deliver() {
    if (isWanted
        && permit == null
        && token != 0
        && holdings.session().status() == SessionStatus.SAFE) {
      Permit held = new Permit(name(), token, holdings.session(), calls, this::release);
      permit = held;
      timer.close();
      Serial.handOver(
          callbacks,
          () -> {
            if (!result.complete(Optional.of(held))) {
              held.close();
            }
          });
    }
  }

  /** Answers the caller without a permit, unless one is on its way there. */
  private void detach() {
    if (permit == null) {
      if (isWanted) {
        Serial.handOver(callbacks, () -> result.complete(Optional.empty()));
      }
      withdraw();
    }
  }

  void failIfQueued(Throwable failure) {
    if (stage == Stage.CLAIMED && token == 0) {
      fail(failure);
    }
  }

  /**
   * Returns whether the failure is the end of a session, which the next one may make up for. A
   * closed client has no next one.
   */
  private boolean goesOn(Throwable failure) {
    return (wish.insists || !wasSent)
        && Failures.isOfTheCluster(failure)
        && Failures.isRejected(holdings.session().end().orElse(null), ErrorCodes.NO_SESSION)
        && !calls.client().session().equals(holdings.session());
  }

  void fail(Throwable failure) {
    if (permit == null) {
      if (isWanted && goesOn(failure)) {
        wish.askAgain();
      } else if (isWanted) {
        Serial.handOver(callbacks, () -> result.completeExceptionally(failure));
      }
      withdraw();
    } else if (!isWanted) {
      withdraw();
    }
  }

  void onSessionEnd(RuntimeException why) {
    stage = Stage.OVER;
    if (permit != null && isWanted) {
      permit.onLost();
    }
    fail(why);
    released.complete(false);
  }

  /** Gives up the permit; see {@link Permit#release}. Called by any thread. */
  private CompletableFuture<Boolean> release() {
    calls.serial().execute(this::withdraw);
    return released;
  }

  private void withdraw() {
    isWanted = false;
    timer.close();
    if (stage == Stage.UNSENT) {
      stage = Stage.OVER;
      holdings.order(name()).removeUnsent(this);
    } else if (stage == Stage.CLAIMED) {
      stage = Stage.RELEASING;
      holdings.order(name()).onReleasing();
      // An overloaded member may reject a write and take the release, which has more time.
      calls.afterWritesIfHeld(token, this::sendRelease);
    }
    if (stage == Stage.OVER) {
      holdings.remove(this);
    }
  }

  private void sendRelease() {
    Request release =
        Calls.request(name()).setRelease(Request.Release.newBuilder().setAcquisition(id())).build();
    Futures.when(
        holdings.session().exec(release, ClientClock.FOREVER),
        calls.serial(),
        answer -> {
          onReleased();
          released.complete(answer.value().getStatus() == Reply.Status.OK);
        },
        failure -> {
          if (holdings.session().status() == SessionStatus.ENDED) {
            released.complete(false);
          } else if (Failures.isOfTheCluster(failure)) {
            calls.after(RETRY, this::sendRelease);
          } else {
            // A refusal may pass, as when a password is changed, while the session keeps the
            // permit.
            released.completeExceptionally(failure);
            calls.after(Calls.AFTER_REFUSAL, this::sendRelease);
          }
        });
  }

  private void onReleased() {
    if (stage == Stage.RELEASING) {
      stage = Stage.OVER;
      holdings.remove(this);
      holdings.order(name()).onReleased();
    }
  }
}

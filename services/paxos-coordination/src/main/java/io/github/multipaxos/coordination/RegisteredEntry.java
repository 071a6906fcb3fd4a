package io.github.multipaxos.coordination;

import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.OutcomeUnknownException;
import io.github.multipaxos.Registration;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.client.SessionStatus;
import io.github.multipaxos.client.logic.ClientClock;
import io.github.multipaxos.client.logic.Futures;
import io.github.multipaxos.coordination.proto.Reply;
import io.github.multipaxos.coordination.proto.Request;
import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.retry.Failures;
import io.github.multipaxos.session.SessionId;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * An entry that exists while this process is in touch with the cluster; see {@link
 * Config#register}.
 */
public final class RegisteredEntry implements Registration {

  private static final Logger LOG = AsyncLogger.of("io.github.multipaxos.coordination");
  private static final Duration RETRY = Duration.ofMillis(500);

  /** As many as coordination.proto allows. */
  private static final int MAX_ABANDONED = 8;

  private final Calls calls;
  private final Holdings.Current sessions;
  private final Request request;
  private final BooleanSupplier isLost;
  private final CompletableFuture<Long> written = new CompletableFuture<>();

  // These change in serial tasks.
  private final Deque<String> abandoned = new ArrayDeque<>();
  private long firstVersion;
  private long version;
  private @Nullable Holdings holder;
  private boolean isOver;
  private boolean hasWarned;

  RegisteredEntry(Calls calls, Holdings.Current sessions, Request request, BooleanSupplier isLost) {
    this.isLost = isLost;
    this.calls = calls;
    this.sessions = sessions;
    this.request = request;
  }

  /**
   * Returns a future that completes with the first version, once the entry exists. It fails only if
   * the write is refused, or the registration is closed first; other failures are retried.
   */
  public CompletableFuture<Long> whenWritten() {
    return calls.handOver(written.copy(), Function.identity());
  }

  void write() {
    if (!isOver) {
      Holdings holdings = sessions.get();
      if (isLost.getAsBoolean()) {
        onReply(holdings, Writes.NOT_HELD);
        return;
      }
      Request put =
          request.toBuilder()
              .setPut(
                  request.getPut().toBuilder()
                      .setRenews(firstVersion)
                      .addAllAbandonedSessions(abandoned))
              .build();
      Futures.when(
          holdings.session().exec(put, ClientClock.FOREVER),
          calls.serial(),
          answer -> onReply(holdings, answer.value()),
          failure -> {
            if (failure instanceof OutcomeUnknownException
                && holdings.session().status() == SessionStatus.ENDED) {
              holdings.session().id().ifPresent(this::onAbandoned);
            }
            onFailure(failure);
          });
    }
  }

  /** The cluster may not have ended that session yet, and apply its write after the next one. */
  private void onAbandoned(SessionId session) {
    if (abandoned.size() == MAX_ABANDONED) {
      abandoned.remove();
    }
    abandoned.add(session.toString());
  }

  private void onReply(Holdings holdings, Reply reply) {
    switch (reply.getStatus()) {
      case OK -> {
        hasWarned = false;
        version = reply.getToken();
        firstVersion = firstVersion == 0 ? version : firstVersion;
        holder = holdings;
        if (isOver) {
          delete(holdings);
        } else {
          holdings.add(firstVersion, this);
          written.complete(version);
        }
      }
      case CONFLICT -> onReplaced();
      case NOT_HELD -> end(new NotHeldException("the lock of ifHeld(…) is not held"));
      default -> onFailure(Calls.failure(reply, Calls.Full.ENTRIES));
    }
  }

  private void onFailure(Throwable failure) {
    if (firstVersion == 0 && !Failures.isOfTheCluster(failure)) {
      end(failure);
    } else if (!isOver) {
      if (!hasWarned) {
        hasWarned = true;
        LOG.warn(
            "cannot register, retries key={} cause={}", request.getName(), failure.getMessage());
      }
      calls.after(Failures.isOfTheCluster(failure) ? RETRY : Calls.AFTER_REFUSAL, this::write);
    }
  }

  void onSessionEnd() {
    holder = null;
    write();
  }

  void onReplaced() {
    end(new IllegalStateException("another write has replaced or deleted it"));
  }

  private void end(Throwable why) {
    if (!isOver) {
      LOG.warn("a registration has ended key={} cause={}", request.getName(), why.getMessage());
    }
    isOver = true;
    holder = null;
    calls.forget(this);
    written.completeExceptionally(why);
  }

  private void delete(Holdings holdings) {
    holdings.remove(firstVersion);
    Request delete =
        Calls.request(request.getName())
            .setDelete(Request.Delete.newBuilder().setIfVersion(version))
            .build();
    Futures.when(
        holdings.session().exec(delete, ClientClock.FOREVER),
        calls.serial(),
        answer -> {},
        failure -> {
          if (holdings.session().status() != SessionStatus.ENDED) {
            calls.after(Calls.AFTER_REFUSAL, () -> delete(holdings));
          }
        });
  }

  /** Deletes the entry in the background, unless it has been replaced. */
  @Override
  public void close() {
    calls.forget(this);
    calls
        .serial()
        .execute(
            () -> {
              if (!isOver && holder != null) {
                delete(holder);
              }
              isOver = true;
              written.completeExceptionally(
                  new RejectedException(ErrorCodes.STOPPED, "the registration is closed"));
            });
  }
}

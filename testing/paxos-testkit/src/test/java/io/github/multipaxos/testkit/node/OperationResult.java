package io.github.multipaxos.testkit.node;

import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.OutcomeUnknownException;
import io.github.multipaxos.RejectedException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** How an operation ended. */
sealed interface OperationResult {

  /** It succeeded. */
  record Done(@Nullable Object result) implements OperationResult {
    @Override
    public boolean isDone() {
      return true;
    }
  }

  /** It certainly did not happen. */
  record Rejected(String reason) implements OperationResult {
    @Override
    public boolean isDone() {
      return false;
    }
  }

  /** It may have happened. */
  record Unknown(String reason) implements OperationResult {
    @Override
    public boolean isDone() {
      return false;
    }
  }

  /** It failed otherwise. */
  record Thrown(Throwable cause) implements OperationResult {
    @Override
    public boolean isDone() {
      return false;
    }
  }

  OperationResult STOPPED = new Rejected(ErrorCodes.STOPPED);
  OperationResult OVERLOADED = new Rejected(ErrorCodes.OVERLOADED);
  OperationResult TOO_LARGE = new Rejected(ErrorCodes.TOO_LARGE);
  OperationResult NOT_LEADING = new Rejected(ErrorCodes.NOT_LEADING);
  OperationResult NO_LEADER_IN_TIME = new Rejected(ErrorCodes.DEADLINE);
  OperationResult UNKNOWN_AT_DEADLINE = new Unknown(ErrorCodes.DEADLINE);
  OperationResult UNKNOWN_AT_STOP = new Unknown(ErrorCodes.STOPPED);
  OperationResult UNKNOWN_LEADER_CHANGED = new Unknown(ErrorCodes.LEADER_CHANGED);

  /** Waits for the answer. That there is none, ever, is the one thing that must not happen. */
  static OperationResult of(CompletableFuture<?> future) {
    try {
      return new Done(future.get(Observations.MAX_WAIT.toMillis(), TimeUnit.MILLISECONDS));
    } catch (ExecutionException e) {
      return ofFailure(e.getCause());
    } catch (TimeoutException e) {
      throw new AssertionError("the operation was never answered", e);
    } catch (InterruptedException e) {
      throw new AssertionError("interrupted while waiting for an answer", e);
    }
  }

  static OperationResult ofFailure(Throwable failure) {
    if (failure instanceof RejectedException rejected) {
      return new Rejected(rejected.code());
    } else if (failure instanceof OutcomeUnknownException unknown) {
      return new Unknown(unknown.code());
    }
    return new Thrown(failure);
  }

  /** Has no default: classes that inherit one initialize this interface, which creates them. */
  boolean isDone();
}

package io.github.multipaxos.replica;

import io.github.multipaxos.Moment;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.client.logic.ApplyFailure;
import io.github.multipaxos.session.SessionId;
import io.github.multipaxos.wrapper.Rerun;
import org.jspecify.annotations.Nullable;

/**
 * The state machine of a replay. It counts the commands, and notes the calls that throw.
 *
 * @param <S> the type of the state
 * @param <C> the command type
 * @param <R> the result type
 */
final class ReplayedMachine<S, C, R> extends ServedMachine<S, C, R> {

  private long commands;
  private long undone;
  private Replay.@Nullable Failure firstUndone;
  private Replay.@Nullable Failure fatal;

  ReplayedMachine(RecordMachine<S, C, R> machine) {
    super(machine, MachineTypes.of(machine));
    if (machine instanceof TableMachine<S, C, R> tables) {
      Transactions.of(tables).onFailedAttempt((call, cause, at) -> onUndone(call, null, cause, at));
    }
  }

  @Override
  Object run(C command, @Nullable SessionId session, Moment at) {
    commands++;
    try {
      Object reply = super.run(command, session, at);
      if (reply instanceof ApplyFailure failure) {
        onUndone("a command", command, failure.cause(), at);
      }
      return reply;
    } catch (Rerun e) {
      commands--;
      throw e;
    } catch (RuntimeException | Error e) {
      fatal = new Replay.Failure(at, "a command", command, RecordRunner.thrownBy(e));
      throw e;
    }
  }

  @Override
  public void onTime(Moment at) {
    watch("onTime()", () -> super.onTime(at), at);
  }

  @Override
  public void onSessionEnd(SessionId session, boolean hasExpired, Moment at) {
    watch("onSessionEnd()", () -> super.onSessionEnd(session, hasExpired, at), at);
  }

  private void watch(String name, Runnable call, Moment at) {
    try {
      call.run();
    } catch (Rerun e) {
      throw e;
    } catch (RuntimeException | Error e) {
      fatal = new Replay.Failure(at, name, null, e);
      throw e;
    }
  }

  private void onUndone(String call, @Nullable C command, Throwable cause, Moment at) {
    if (!(cause instanceof RefusedException) && undone++ == 0) {
      firstUndone = new Replay.Failure(at, call, command, cause);
    }
  }

  long commands() {
    return commands;
  }

  /** Returns how many calls have thrown and were undone. */
  long undone() {
    return undone;
  }

  Replay.@Nullable Failure firstUndone() {
    return firstUndone;
  }

  /** Returns the call whose exception would stop a replica. */
  Replay.@Nullable Failure fatal() {
    return fatal;
  }
}

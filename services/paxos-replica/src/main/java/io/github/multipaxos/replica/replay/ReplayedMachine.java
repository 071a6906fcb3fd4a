package io.github.multipaxos.replica.replay;

import io.github.multipaxos.Moment;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.client.envelope.Keyed;
import io.github.multipaxos.client.logic.ApplyFailure;
import io.github.multipaxos.codec.cbor.CborState;
import io.github.multipaxos.replica.Replay;
import io.github.multipaxos.replica.ReplicaMachine;
import io.github.multipaxos.replica.TableMachine;
import io.github.multipaxos.replica.run.RecordRunner;
import io.github.multipaxos.replica.run.ReplayPlan;
import io.github.multipaxos.replica.run.ServedMachine;
import io.github.multipaxos.replica.transaction.Transactions;
import io.github.multipaxos.replica.types.MachineTypes;
import io.github.multipaxos.replica.types.ValueText;
import io.github.multipaxos.session.SessionId;
import io.github.multipaxos.wrapper.Rerun;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The state machine of a replay. It counts the commands, and notes the calls that throw.
 *
 * @param <S> the type of the state
 * @param <C> the command type
 * @param <R> the result type
 */
public class ReplayedMachine<S, C, R> extends ServedMachine<S, C, R> {

  private final CborState<S> type;
  private long commands;
  private long undone;
  private Replay.@Nullable Failure firstUndone;
  private Replay.@Nullable Failure fatal;
  private final @Nullable FollowedRow followed;
  private Moment now = new Moment(0, 0);

  public ReplayedMachine(ReplicaMachine<S, C, R> machine, ReplayPlan.@Nullable Row row) {
    this(machine, MachineTypes.of(machine), row);
  }

  private ReplayedMachine(
      ReplicaMachine<S, C, R> machine, MachineTypes<S, C, R> types, ReplayPlan.@Nullable Row row) {
    super(machine, types);
    type = types.state();
    if (machine instanceof TableMachine<S, C, R> tables) {
      Transactions.of(tables).onFailedAttempt((call, cause, at) -> onUndone(call, null, cause, at));
      Transactions.of(tables).afterTimer((timer, key) -> after(timer + " with the key ", key, now));
      followed = row == null ? null : new FollowedRow(Transactions.of(tables).store(), row);
    } else if (row != null) {
      throw new IllegalArgumentException("follow(…) needs a TableMachine; leave it out");
    } else {
      followed = null;
    }
  }

  /** Called after each command, timer and end of a session. */
  public void after(String call, Object argument, Moment at) {
    if (followed != null) {
      followed.after(call, argument, at);
    }
  }

  @Nullable FollowedRow followed() {
    return followed;
  }

  @Override
  public void restore(InputStream in) throws IOException {
    super.restore(in);
    if (followed != null) {
      followed.hasChanged();
    }
  }

  @Override
  public Object run(C command, @Nullable SessionId session, Moment at) {
    commands++;
    try {
      Object reply = super.run(command, session, at);
      if (reply instanceof ApplyFailure failure) {
        onUndone("a command", Keyed.inner(command), failure.cause(), at);
      }
      after("the command ", command, at);
      return reply;
    } catch (Rerun e) {
      commands--;
      throw e;
    } catch (RuntimeException | Error e) {
      fatal = new Replay.Failure(at, "a command", Keyed.inner(command), RecordRunner.thrownBy(e));
      throw e;
    }
  }

  @Override
  public void onTime(Moment at) {
    now = at;
    watch("onTime()", () -> super.onTime(at), at);
  }

  @Override
  public void onSessionEnd(SessionId session, boolean hasExpired, Moment at) {
    watch("onSessionEnd()", () -> super.onSessionEnd(session, hasExpired, at), at);
    after("the end of the session ", session, at);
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

  /**
   * Describes the first value that is not as in a machine of this release which has restored a
   * snapshot. The order of maps and sets does not count, because it stops no member.
   */
  public Optional<String> differenceFrom(ReplayedMachine<S, C, R> restored) {
    return content() == restored.content()
        ? Optional.empty()
        : type.difference(restored.runner().state(), runner().state())
            .map(it -> ValueText.quote(it) + "; the first is the stored one");
  }

  /** Hashes the whole state, whatever the application's own digest covers. */
  private long content() {
    return machine() instanceof TableMachine ? digest() : type.digest(runner().state());
  }

  public long commands() {
    return commands;
  }

  /** Returns how many calls have thrown and were undone. */
  long undone() {
    return undone;
  }

  public Replay.@Nullable Failure firstUndone() {
    return firstUndone;
  }

  /** Returns the call whose exception would stop a replica. */
  public Replay.@Nullable Failure fatal() {
    return fatal;
  }
}

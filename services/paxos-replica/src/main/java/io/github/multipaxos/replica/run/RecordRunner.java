package io.github.multipaxos.replica.run;

import io.github.multipaxos.Moment;
import io.github.multipaxos.NodeWarning;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.codec.cbor.CborState;
import io.github.multipaxos.failure.TimerPolls;
import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.logging.RareWarning;
import io.github.multipaxos.replica.transaction.MachineFields;
import io.github.multipaxos.replica.types.MachineAccess;
import io.github.multipaxos.replica.types.MachineBase;
import io.github.multipaxos.replica.types.UncopiedResult;
import io.github.multipaxos.session.SessionId;
import io.github.multipaxos.wrapper.Sampler;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Runs a {@code RecordMachine}, whose state the application changes in place. Nothing can be
 * undone, so an exception stops the replica, and the state is copied to be compared.
 *
 * @param <S> the type of the state
 * @param <C> the command type
 * @param <R> the result type
 */
public final class RecordRunner<S, C, R> implements Runner<S, C> {

  private static final Logger LOG = AsyncLogger.of("io.github.multipaxos.node");

  private final MachineBase<S, C, R> machine;
  private final CborState<S> type;
  private final TimedRequests timed;
  private final StateWarnings warnings = new StateWarnings(it -> LOG.warn("{}", it));
  private final StateComparison<S> comparison;
  private final RareWarning refusals = new RareWarning(RecordRunner.class);

  RecordRunner(
      MachineBase<S, C, R> machine,
      CborState<S> type,
      LongSupplier ownDigest,
      TimedRequests timed) {
    MachineFields.checkRecords(machine);
    this.timed = timed;
    this.machine = machine;
    this.type = type;
    this.comparison = new StateComparison<>(type, this::state, ownDigest, warnings);
  }

  @Override
  public Object run(C command, @Nullable SessionId session, Moment at) {
    Object reply = replyTo(command, session, at);
    timed.onCommand(command, reply);
    return reply;
  }

  private Object replyTo(C command, @Nullable SessionId session, Moment at) {
    comparison.onChange();
    S before = state();
    R result;
    try {
      result = session == null ? machine.apply(command, at) : machine.apply(command, session, at);
    } catch (RefusedException refusal) {
      return refusal;
    } catch (Exception | AssertionError e) { // Kotlin throws checked ones too
      throw new NotARefusal(e);
    } finally {
      adopt(before);
    }
    try {
      return type.detach(result);
    } catch (RuntimeException e) { // the command has taken effect, and the state is intact
      return new UncopiedResult(e);
    }
  }

  /**
   * Makes a state that a call has set as mutable as a restored one. That waits for the end of the
   * call, whose variables may still refer to the record that is replaced here.
   */
  @SuppressWarnings("ReferenceEquality") // only setState() changes the identity
  private void adopt(S before) {
    S set = state();
    S adopted = set == before ? set : type.adopt(set, before);
    if (adopted != set) {
      MachineAccess.of(machine).setState(adopted);
    }
  }

  /** Returns the exception of the application, given what {@link #run} has thrown. */
  public static Throwable thrownBy(Throwable thrown) {
    return thrown instanceof NotARefusal && thrown.getCause() != null ? thrown.getCause() : thrown;
  }

  /** Adds the way out to the reason why the node stops. */
  private static final class NotARefusal extends RuntimeException {
    private static final long serialVersionUID = 1L;

    NotARefusal(Throwable cause) {
      super(hint(cause) + cause, cause, false, false);
    }

    private static String hint(Throwable cause) {
      return cause instanceof UnsupportedOperationException
          ? "(copy a collection of a command before you keep and change it; only a"
              + " RefusedException fails just its caller) "
          : "(only a RefusedException fails just its caller) ";
    }

    @Override
    @SuppressWarnings("OverrideThrowableToString") // the name of this class would only distract
    public String toString() {
      return String.valueOf(getMessage());
    }
  }

  @Override
  public void onTime(Moment at) {
    comparison.onTime(at);
    S before = state();
    TimerPolls polls = TimerPolls.current();
    // A refusal ends the application's loop over its timers, but the other due ones must fire too.
    for (long fired = -1; fired != polls.fired(); ) {
      fired = polls.fired();
      try {
        machine.onTime(at);
        if (fired != polls.fired()) {
          timed.endTimer(null);
        }
        break;
      } catch (RefusedException refusal) {
        timed.endTimer(refusal);
        refusals.log("onTime() has refused, which no caller is told", refusal);
      }
    }
    adopt(before);
  }

  @Override
  public void onSessionEnd(SessionId session, boolean hasExpired, Moment at) {
    S before = state();
    try {
      machine.onSessionEnd(session, hasExpired, at);
      timed.endSession(null);
    } catch (RefusedException refusal) {
      timed.endSession(refusal);
      refusals.log("onSessionEnd() has refused, which no caller is told", refusal);
    }
    adopt(before);
  }

  @Override
  public <T> T read(Supplier<T> call) {
    return call.get();
  }

  @Override
  public S state() {
    return MachineAccess.of(machine).state();
  }

  Sampler sampler() {
    return comparison;
  }

  @Override
  public long nextDeadlineMillis() {
    return Math.min(machine.nextDeadlineMillis(), comparison.nextDeadlineMillis());
  }

  @Override
  public List<NodeWarning> warnings() {
    return warnings.all();
  }
}

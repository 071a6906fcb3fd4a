package io.github.multipaxos.replica;

import io.github.multipaxos.Moment;
import io.github.multipaxos.NodeWarning;
import io.github.multipaxos.Snapshot;
import io.github.multipaxos.StateMachine;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.client.Service;
import io.github.multipaxos.client.member.ServiceMachine;
import io.github.multipaxos.codec.CborState;
import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.logging.RareWarning;
import io.github.multipaxos.node.base.TimerPolls;
import io.github.multipaxos.session.SessionId;
import io.github.multipaxos.watch.Feed;
import io.github.multipaxos.wrapper.Sampler;
import io.github.multipaxos.wrapper.Wrapper;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * A {@link RecordMachine} as its endpoint runs it: a refusal becomes a result, nothing of the live
 * state leaves, and a large state gets a digest. The machine may be a proxy, so this class uses
 * only its public and protected methods.
 *
 * @param <S> the type of the state
 * @param <C> the command type
 * @param <R> the result type
 */
class ServedMachine<S, C, R>
    implements ServiceMachine<C, Object, Object>, Sampler.Owner, Wrapper.Adapter {

  private static final Logger LOG = AsyncLogger.of("io.github.multipaxos.node");

  private final RecordMachine<S, C, R> machine;
  private final CborState<S> type;
  private final StateWarnings warnings = new StateWarnings(it -> LOG.warn("{}", it));
  private final StateComparison<S> comparison;
  private final RareWarning refusals = new RareWarning(Replica.class);

  ServedMachine(RecordMachine<S, C, R> machine, MachineTypes<S, C, R> types) {
    this.machine = machine;
    this.type = types.state();
    this.comparison = new StateComparison<>(type, machine::state, this::ownDigest, warnings);
  }

  @Override
  public final Sampler sampler() {
    return comparison;
  }

  final RecordMachine<S, C, R> machine() {
    return machine;
  }

  @SuppressWarnings("unchecked") // its codec of results carries refusals too
  final Service<C, Object, Object> service() {
    return (Service<C, Object, Object>) machine.service();
  }

  final List<NodeWarning> warnings() {
    return warnings.all();
  }

  @Override
  public final Object apply(C command, Moment at) {
    return run(command, null, at);
  }

  @Override
  public final Object apply(C command, SessionId session, Moment at) {
    return run(command, session, at);
  }

  /**
   * Returns the result of a command, its {@link RefusedException}, or an {@link UncopiedResult}.
   */
  Object run(C command, @Nullable SessionId session, Moment at) {
    comparison.onChange();
    S before = machine.state();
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
    S set = machine.state();
    S adopted = set == before ? set : type.adopt(set, before);
    if (adopted != set) {
      machine.setState(adopted);
    }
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

  <T> T read(Function<? super S, ? extends T> query) {
    return type.detach(query.apply(machine.state()));
  }

  @Override
  public final Object query(C query, Moment at) {
    return read(state -> machine.query(query, at));
  }

  @Override
  public void onTime(Moment at) {
    comparison.onTime(at);
    S before = machine.state();
    TimerPolls polls = TimerPolls.current();
    // A refusal ends the application's loop over its timers, but the other due ones must fire too.
    for (long fired = -1; fired != polls.fired(); ) {
      fired = polls.fired();
      try {
        machine.onTime(at);
        break;
      } catch (RefusedException refusal) {
        refusals.log("onTime() has refused, which no caller is told", refusal);
      }
    }
    adopt(before);
  }

  @Override
  public void onSessionEnd(SessionId session, boolean hasExpired, Moment at) {
    S before = machine.state();
    try {
      machine.onSessionEnd(session, hasExpired, at);
    } catch (RefusedException refusal) {
      refusals.log("onSessionEnd() has refused, which no caller is told", refusal);
    }
    adopt(before);
  }

  /** Returns the digest of the present state, for snapshots. The node asks the sampler. */
  @Override
  public final long digest() {
    long own = ownDigest();
    return own == StateComparison.LARGE ? NO_DIGEST : own;
  }

  long ownDigest() {
    return machine.digest();
  }

  @Override
  public final int digestOnlyVersion() {
    return machine.digestOnlyVersion() + type.digestVersion();
  }

  @Override
  public void restore(InputStream in) throws IOException {
    machine.restore(in);
  }

  @Override
  public final Snapshot snapshot() {
    return machine.snapshot();
  }

  @Override
  public final Feed<Object> feed() {
    return machine.feed();
  }

  @Override
  public final boolean isEssentialWatch(String prefix) {
    return machine.isEssentialWatch(prefix);
  }

  @Override
  public final boolean mayRenew(SessionId session, Moment at) {
    return machine.mayRenew(session, at);
  }

  @Override
  public final long maxCachedResultBytes(Moment at) {
    return machine.maxCachedResultBytes(at);
  }

  @Override
  public final long nextDeadlineMillis() {
    return Math.min(machine.nextDeadlineMillis(), comparison.nextDeadlineMillis());
  }

  @Override
  public final int digestVersion() {
    return machine.digestVersion();
  }

  @Override
  public final int newestCommandVersion() {
    return machine.newestCommandVersion();
  }

  @Override
  public final StateMachine<?, ?> innermost() {
    return machine.innermost();
  }
}

package io.github.multipaxos.replica.run;

import io.github.multipaxos.Moment;
import io.github.multipaxos.NodeWarning;
import io.github.multipaxos.session.SessionId;
import io.github.multipaxos.wrapper.Commands;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Makes the calls of a {@link ServedMachine} that depend on who owns the state: the application, or
 * the library.
 *
 * @param <S> the type of the state
 * @param <C> the command type
 */
public interface Runner<S, C> extends Commands<C, SessionId, Object> {

  /** Applies a command, and returns its copied result or what takes the place of that. */
  @Override
  Object run(C command, @Nullable SessionId session, Moment at);

  void onTime(Moment at);

  void onSessionEnd(SessionId session, boolean hasExpired, Moment at);

  /** Makes a call that must not change the state. */
  <T> T read(Supplier<T> call);

  /** Returns the state in a form that the library may look at between two calls. */
  S state();

  /** Returns when an idle cluster needs a slot. */
  long nextDeadlineMillis();

  /** Returns the present warnings. Called by any thread. */
  List<NodeWarning> warnings();

  /** Reports that a replica begins to run the machine, or has ceased to. */
  default void setRunning(boolean isRunning) {}

  /** Has a call that overflows the stack run again at once, without interrupting its request. */
  default void keepRequestsWhole() {}

  /** Says how large a result may be that is kept for an idempotency key. */
  default void limitResults(int maxBytes) {}
}

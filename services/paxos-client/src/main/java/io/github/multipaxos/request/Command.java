package io.github.multipaxos.request;

import io.github.multipaxos.Moment;
import io.github.multipaxos.wrapper.DeclaresResult;
import org.jspecify.annotations.Nullable;

/**
 * A request that changes the state of a {@code TableMachine}. A client sends it with {@code call}.
 *
 * <pre>{@code
 * record Deposit(String account, long amount) implements Request, Command<Bank, Long> {
 *   public Long applyTo(Bank bank, Moment at) {
 *     return bank.state().balances().merge(account, amount, Math::addExact);
 *   }
 * }
 * }</pre>
 *
 * <p>{@code state()} is protected, so if your requests are not nested in the state machine,
 * override that method as public. In Kotlin, the result type of the state machine is {@code Any}.
 *
 * <p>An authorizer or a validator gets the whole command, so it must itself look at the commands
 * that this one runs as its parts.
 *
 * <h2>Converting an existing service</h2>
 *
 * <p>You can convert one request at a time, in ordinary deployments:
 *
 * <ol>
 *   <li>Let the request implement {@code Command} or {@link Query}, with a result that has the
 *       machine's result type. Its stored bytes do not change, and {@code exec} and {@code query}
 *       still take it.
 *   <li>In your {@code apply}, pass a converted command to {@code super.apply}. A converted query
 *       no longer reaches your {@code query}.
 *   <li>When all requests are converted, remove both methods, and make {@code Object} the result
 *       type. Earlier clients keep working while each request returns the same record as before.
 * </ol>
 *
 * <p>Send idempotency keys only when the release of every member has a {@code Command}. Until then,
 * a new member answers {@code UNREADABLE_COMMAND} and an old one {@code INVALID}, and nothing is
 * stored. After the first key, you cannot go back to a release without one. Keys that your own code
 * has stored are not imported, and their commands must stay while a log has them.
 *
 * <p>A savepoint that changes the effect of an existing command needs a command version, and so
 * does a change of what a command returns.
 *
 * @param <M> the state machine
 * @param <T> the result: a record, a scalar, a collection, an {@code Optional} or {@code Void}
 */
@DeclaresResult
public interface Command<M, T extends @Nullable Object> {

  /**
   * Runs on every replica, as a transaction. The new state and the result must depend only on the
   * state, this command and {@code at}. To run a command as a part of another one, pass it to the
   * machine's {@code apply}, which undoes only that part if it throws.
   */
  T applyTo(M machine, Moment at);
}

package io.github.multipaxos.request;

import io.github.multipaxos.Moment;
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
 * @param <M> the state machine
 * @param <T> the result: a record, a scalar, a collection, an {@code Optional} or {@code Void}
 * @since 0.1.0
 */
public interface Command<M, T extends @Nullable Object> {

  /**
   * Runs on every replica, as a transaction. The new state and the result must depend only on the
   * state, this command and {@code at}. To run a command as a part of another one, pass it to the
   * machine's {@code apply}, which undoes only that part if it throws.
   */
  T applyTo(M machine, Moment at);
}

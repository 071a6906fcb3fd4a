package io.github.multipaxos.benchmarks.tables;

import io.github.multipaxos.Moment;
import io.github.multipaxos.Tokens;
import io.github.multipaxos.replica.TableMachine;
import io.github.multipaxos.request.Command;
import io.github.multipaxos.request.Query;
import io.github.multipaxos.table.Table;

/** One service with typed requests, with {@code apply} and {@code query}, and with a migration. */
final class Services {

  record State(Table<Integer, Long> balances, Table<Long, Integer> outbox, Tokens keys) {}

  sealed interface Request {}

  /** Adds to some accounts, and may put the first into the outbox. */
  record Add(int first, int count, boolean isMailed) implements Request, Command<Typed, Long> {
    @Override
    public Long applyTo(Typed machine, Moment at) {
      State state = machine.state();
      if (isMailed) {
        state.outbox.put(state.keys.next(at), first);
      }
      return add(state, first, count);
    }
  }

  record Sum() implements Request, Query<State, Long> {
    @Override
    public Long readFrom(State state, Moment at) {
      return state.balances.values().stream().mapToLong(Long::longValue).sum();
    }
  }

  static final class Typed extends TableMachine<State, Request, Object> {
    Typed() {
      declareOutbox(State::outbox, State::keys);
    }

    @Override
    protected State state() {
      return super.state();
    }
  }

  /** Has the components of {@link Add}. As a query, it is a {@link Sum}. */
  record Old(int first, int count, boolean isMailed) {}

  static final class Untyped extends TableMachine<State, Old, Long> {
    @Override
    public Long apply(Old command, Moment at) {
      return add(state(), command.first, command.count);
    }

    @Override
    public Long query(Old query, Moment at) {
      return new Sum().readFrom(state(), at);
    }
  }

  /** Adds a euro to some accounts. */
  record Deposit(int first, int count) implements Command<Migrating, Long> {
    @Override
    public Long applyTo(Migrating machine, Moment at) {
      Table<Integer, Long> balances = machine.state().balances;
      long balance = 0;
      for (int account = first; account < first + count; account++) {
        balance = balances.merge(account, balances.hasMigrated(2, account) ? 100L : 1L, Long::sum);
      }
      return balance;
    }
  }

  /** Converts its balances from euros to cents when the cluster is upgraded. */
  static final class Migrating extends TableMachine<State, Deposit, Long> {
    Migrating() {
      declareMigration(
          2, State::balances, (account, euros, at) -> state().balances.put(account, 100 * euros));
    }

    @Override
    public int foundingCommandVersion() {
      return 1;
    }

    @Override
    protected State state() {
      return super.state();
    }
  }

  private Services() {}

  private static long add(State state, int first, int count) {
    long balance = 0;
    for (int account = first; account < first + count; account++) {
      balance = state.balances.merge(account, 1L, Long::sum);
    }
    return balance;
  }
}

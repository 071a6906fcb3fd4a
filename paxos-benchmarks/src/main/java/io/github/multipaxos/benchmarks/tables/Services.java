package io.github.multipaxos.benchmarks.tables;

import io.github.multipaxos.Moment;
import io.github.multipaxos.Tokens;
import io.github.multipaxos.replica.TableMachine;
import io.github.multipaxos.request.Command;
import io.github.multipaxos.request.Query;
import io.github.multipaxos.table.Table;

/** The same service with typed requests, and with {@code apply} and {@code query}. */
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

  private Services() {}

  private static long add(State state, int first, int count) {
    long balance = 0;
    for (int account = first; account < first + count; account++) {
      balance = state.balances.merge(account, 1L, Long::sum);
    }
    return balance;
  }
}

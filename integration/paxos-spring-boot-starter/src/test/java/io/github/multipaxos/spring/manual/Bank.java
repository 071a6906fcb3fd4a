package io.github.multipaxos.spring.manual;

import io.github.multipaxos.Moment;
import io.github.multipaxos.replica.TableMachine;
import io.github.multipaxos.request.Command;
import io.github.multipaxos.request.Query;
import io.github.multipaxos.table.Table;
import org.springframework.stereotype.Component;

/** The part of the tutorial's bank that the page on Spring Boot uses. */
@Component
class Bank extends TableMachine<Bank.State, Bank.Request, Object> {
  record State(Table<String, Long> balances) {}

  sealed interface Request {}

  record Deposit(String account, int amount) implements Request, Command<Bank, Long> {
    @Override
    public Long applyTo(Bank bank, Moment at) {
      return bank.state().balances().merge(account, (long) amount, Math::addExact);
    }
  }

  record Balance(String account) implements Request, Query<State, Long> {
    @Override
    public Long readFrom(State state, Moment at) {
      return state.balances().getOrDefault(account, 0L);
    }
  }

  @Override
  public String name() {
    return "bank";
  }
}

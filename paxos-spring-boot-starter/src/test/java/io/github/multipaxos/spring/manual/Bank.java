package io.github.multipaxos.spring.manual;

import io.github.multipaxos.Moment;
import io.github.multipaxos.replica.TableMachine;
import io.github.multipaxos.table.Table;
import org.springframework.stereotype.Component;

/** The part of the tutorial's bank that the page on Spring Boot uses. */
@Component
class Bank extends TableMachine<Bank.State, Bank.Request, Long> {
  record State(Table<String, Long> balances) {}

  sealed interface Request {}

  record Deposit(String account, int amount) implements Request {}

  @Override
  public String name() {
    return "bank";
  }

  @Override
  public Long apply(Request command, Moment at) {
    Deposit it = (Deposit) command;
    return state().balances().merge(it.account(), (long) it.amount(), Math::addExact);
  }
}

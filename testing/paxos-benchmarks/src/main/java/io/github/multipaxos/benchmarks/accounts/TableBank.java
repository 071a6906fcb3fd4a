package io.github.multipaxos.benchmarks.accounts;

import io.github.multipaxos.Moment;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.replica.TableMachine;
import io.github.multipaxos.table.Table;

/** The bank as a {@code TableMachine}. */
public final class TableBank extends TableMachine<TableBank.State, Payment, Payment.Balance> {

  record State(Table<String, Long> balances) {}

  @Override
  public Payment.Balance apply(Payment command, Moment at) {
    if (command instanceof Payment.Credit it) {
      return new Payment.Balance(state().balances().merge(it.to(), it.cents(), Math::addExact));
    }
    throw new RefusedException("only credits are measured");
  }
}

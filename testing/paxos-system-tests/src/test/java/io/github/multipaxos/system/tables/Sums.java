package io.github.multipaxos.system.tables;

import io.github.multipaxos.Moment;
import io.github.multipaxos.replica.TableMachine;
import io.github.multipaxos.table.Table;

/** Adds numbers and keeps each. A sum that overflows throws after the number has been kept. */
final class Sums extends TableMachine<Sums.State, Long, Long> {

  record State(Table<Integer, Long> numbers) {}

  @Override
  public Long apply(Long number, Moment at) {
    state().numbers().put(state().numbers().size(), number);
    return state().numbers().values().stream().reduce(0L, Math::addExact);
  }
}

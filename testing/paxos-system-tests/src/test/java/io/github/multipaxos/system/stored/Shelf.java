package io.github.multipaxos.system.stored;

import io.github.multipaxos.Moment;
import io.github.multipaxos.codec.RemovedComponents;
import io.github.multipaxos.replica.TableMachine;
import io.github.multipaxos.table.Table;

/** The release after the one that stored the sample. It has removed a table that has rows. */
final class Shelf extends TableMachine<Shelf.State, Shelf.Put, Integer> {

  @RemovedComponents("old")
  record State(Table<String, Integer> kept) {}

  record Put(String name) {}

  @Override
  public String name() {
    return "shelf";
  }

  @Override
  public Integer apply(Put command, Moment at) {
    state().kept().put(command.name(), 1);
    return state().kept().size();
  }
}

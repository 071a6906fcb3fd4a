package io.github.multipaxos.benchmarks.paxos;

import io.github.multipaxos.Moment;
import io.github.multipaxos.benchmarks.paxos.Order.Receipt;
import io.github.multipaxos.replica.RecordMachine;

/** A state machine that counts orders. */
final class Orders extends RecordMachine<Orders.State, Order, Receipt> {

  record State(long count) {}

  Orders() {
    super(new State(0));
  }

  @Override
  public Receipt apply(Order command, Moment at) {
    setState(new State(state().count() + 1));
    return new Receipt(state().count());
  }
}

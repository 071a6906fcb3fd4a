package io.github.multipaxos.system.tables;

import io.github.multipaxos.Moment;
import io.github.multipaxos.replica.Replica;
import io.github.multipaxos.replica.TableMachine;
import io.github.multipaxos.request.Command;
import io.github.multipaxos.request.Query;
import io.github.multipaxos.system.tables.Shop.Books;
import io.github.multipaxos.system.tables.Shop.Order;
import io.github.multipaxos.system.tables.Shop.State;

/** The next release of the {@link Shop}. It has typed requests, and sends no {@code Sent}. */
final class TypedShop extends TableMachine<State, TypedShop.Request, Object> {

  /** With this system property, the process runs a still later release that declares no outbox. */
  static final String NO_OUTBOX = "shop.noOutbox";

  sealed interface Request {}

  record Place(String item) implements Request, Command<TypedShop, Order> {
    @Override
    public Order applyTo(TypedShop shop, Moment at) {
      return shop.state().place(item, at);
    }
  }

  record Sent(long lastKey) implements Request, Command<TypedShop, Books> {
    @Override
    public Books applyTo(TypedShop shop, Moment at) {
      return shop.state().sent(lastKey);
    }
  }

  record Forget(long order) implements Request, Command<TypedShop, Order> {
    @Override
    public Order applyTo(TypedShop shop, Moment at) {
      return shop.state().orders().remove(order);
    }
  }

  record Audit() implements Request, Query<State, Books> {
    @Override
    public Books readFrom(State state, Moment at) {
      return state.books();
    }
  }

  TypedShop() {
    if (!Boolean.getBoolean(NO_OUTBOX)) {
      declareOutbox(State::mails, State::ids);
    }
  }

  @Override
  public String name() {
    return "shop";
  }

  public static void main(String[] settings) throws Exception {
    var replica = Replica.start(new TypedShop(), Depot.settings(settings));
    if (!Boolean.getBoolean(NO_OUTBOX)) {
      var unused = replica.deliver(State::mails, Shop.PRINTER);
    }
    Depot.serve(replica);
  }
}

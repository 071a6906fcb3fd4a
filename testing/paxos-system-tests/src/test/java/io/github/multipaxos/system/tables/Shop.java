package io.github.multipaxos.system.tables;

import io.github.multipaxos.Moment;
import io.github.multipaxos.Tokens;
import io.github.multipaxos.client.ClientOptions;
import io.github.multipaxos.client.PaxosClient;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.client.remote.RemoteClient;
import io.github.multipaxos.replica.Replica;
import io.github.multipaxos.replica.TableMachine;
import io.github.multipaxos.request.Command;
import io.github.multipaxos.request.Query;
import io.github.multipaxos.table.Table;
import java.time.Duration;
import java.util.List;

/** Takes orders, and sends a mail for each. */
final class Shop extends TableMachine<Shop.State, Shop.Request, Object> {

  record Order(long id, String item) {}

  record Books(List<Order> orders, int mails) {}

  record State(Table<Long, Order> orders, Table<Long, Long> mails, Tokens ids) {}

  sealed interface Request {}

  record Place(String item) implements Request, Command<Shop, Order> {
    @Override
    public Order applyTo(Shop shop, Moment at) {
      if (item.startsWith("!")) {
        throw new RefusedException("there is no " + item).withCode("SOLD_OUT");
      }
      State state = shop.state();
      Order order = new Order(state.ids().next(at), item);
      state.orders().put(order.id(), order);
      state.mails().put(state.ids().next(at), order.id());
      return order;
    }
  }

  record Forget(long order) implements Request, Command<Shop, Order> {
    @Override
    public Order applyTo(Shop shop, Moment at) {
      return shop.state().orders().remove(order);
    }
  }

  record Audit() implements Request, Query<State, Books> {
    @Override
    public Books readFrom(State state, Moment at) {
      return new Books(List.copyOf(state.orders().values()), state.mails().size());
    }
  }

  Shop() {
    declareOutbox(State::mails, State::ids);
  }

  public static void main(String[] settings) throws Exception {
    var replica = Replica.start(new Shop(), Depot.settings(settings));
    var _ =
        replica.deliver(
            State::mails,
            (batch, grant) -> batch.values().forEach(it -> System.out.println("MAILED " + it)));
    Depot.serve(replica);
  }

  static PaxosClient<?, ?, ?> connect(String servers) {
    Duration patience = Duration.ofMinutes(2);
    return RemoteClient.builder(new Shop().service())
        .options(ClientOptions.defaults().withTimeout(patience).withTtl(patience))
        .seeds(servers)
        .stayWithFirstSeed()
        .start();
  }
}

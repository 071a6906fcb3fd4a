package io.github.multipaxos.system.tables;

import io.github.multipaxos.Moment;
import io.github.multipaxos.Tokens;
import io.github.multipaxos.client.ClientOptions;
import io.github.multipaxos.client.PaxosClient;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.client.remote.RemoteClient;
import io.github.multipaxos.replica.Delivery;
import io.github.multipaxos.replica.Replica;
import io.github.multipaxos.replica.TableMachine;
import io.github.multipaxos.table.Table;
import java.time.Duration;
import java.util.List;

/** Takes orders, and sends a mail for each. It runs on the library of 414d053a. */
final class Shop extends TableMachine<Shop.State, Shop.Request, Shop.Result> {

  static final Delivery<Long> PRINTER =
      (batch, grant) -> batch.values().forEach(it -> System.out.println("MAILED " + it));

  sealed interface Result {}

  record Order(long id, String item) implements Result {}

  record Books(List<Order> orders, int mails) implements Result {}

  record State(Table<Long, Order> orders, Table<Long, Long> mails, Tokens ids) {
    Order place(String item, Moment at) {
      if (item.startsWith("!")) {
        throw new RefusedException("there is no " + item).withCode("SOLD_OUT");
      }
      Order order = new Order(ids.next(at), item);
      orders.put(order.id(), order);
      mails.put(ids.next(at), order.id());
      return order;
    }

    Books sent(long lastKey) {
      mails.headMap(lastKey, true).clear();
      return books();
    }

    Books books() {
      return new Books(List.copyOf(orders.values()), mails.size());
    }
  }

  sealed interface Request {}

  record Place(String item) implements Request {}

  record Sent(long lastKey) implements Request {}

  record Audit() implements Request {}

  Shop() {
    declareOutbox(State::mails, State::ids);
  }

  @Override
  public String name() {
    return "shop";
  }

  @Override
  public Result apply(Request command, Moment at) {
    return command instanceof Place it
        ? state().place(it.item(), at)
        : state().sent(((Sent) command).lastKey());
  }

  @Override
  public Result query(Request query, Moment at) {
    return state().books();
  }

  public static void main(String[] settings) throws Exception {
    var replica = Replica.start(new Shop(), Depot.settings(settings));
    var unused = replica.deliver(State::mails, Sent::new, PRINTER);
    Depot.serve(replica);
  }

  static <C, R> PaxosClient<C, R, Object> connect(
      TableMachine<?, C, R> release, String servers, Duration timeout) {
    return RemoteClient.builder(release.service())
        .options(ClientOptions.defaults().withTimeout(timeout).withTtl(Duration.ofMinutes(2)))
        .seeds(servers)
        .stayWithFirstSeed()
        .start();
  }

  /** Prints a result, a refusal and an answer. */
  static final class Client {
    private Client() {}

    public static void main(String[] servers) {
      try (var client = connect(new Shop(), servers[0], Duration.ofMinutes(2))) {
        System.out.println(client.exec(new Place("old")).join());
        System.out.println(Depot.outcome(client.exec(new Place("!"))));
        System.out.println(client.query(new Audit()).join().value());
      }
    }
  }
}

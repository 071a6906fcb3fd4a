package io.github.multipaxos.replica.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Moment;
import io.github.multipaxos.Tokens;
import io.github.multipaxos.client.CallOptions;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.replica.TableMachine;
import io.github.multipaxos.replica.TestCluster;
import io.github.multipaxos.request.Command;
import io.github.multipaxos.request.Query;
import io.github.multipaxos.table.Table;
import io.github.multipaxos.table.index.Index;
import io.github.multipaxos.table.index.Indexed;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Runs the snippets of docs/use/requests.md. */
class RequestsPageTest {

  static class Shop extends TableMachine<Shop.State, Shop.Request, Object> {
    record Order(long id, String customer, String article) {}

    record State(Table<Long, Order> orders, Tokens ids) {}

    sealed interface Request {}

    record Place(String customer, String article) implements Request, Command<Shop, Order> {
      @Override
      public Order applyTo(Shop shop, Moment at) {
        if (article.isBlank()) {
          throw new RefusedException("name an article").withCode("NO_ARTICLE");
        }
        Order order = new Order(shop.state().ids().next(at), customer, article);
        shop.state().orders().put(order.id(), order);
        return order;
      }
    }

    record Find(long id) implements Request, Query<State, Optional<Order>> {
      @Override
      public Optional<Order> readFrom(State state, Moment at) {
        return Optional.ofNullable(state.orders().get(id));
      }
    }

    static final Index<Order, String> CUSTOMER =
        Index.of("customer", String.class, Order::customer);

    Shop() {
      declareIndex(State::orders, CUSTOMER);
    }

    record OrdersOf(String customer, long after) implements Request, Query<State, List<Order>> {
      @Override
      public List<Order> readFrom(State state, Moment at) {
        var rest =
            state.orders().by(CUSTOMER, customer).tailMap(new Indexed<>(customer, after), false);
        return rest.values().stream().limit(100).toList();
      }
    }

    record PlaceAll(List<Place> parts) implements Request, Command<Shop, List<Place>> {
      @Override
      public List<Place> applyTo(Shop shop, Moment at) {
        List<Place> refused = new ArrayList<>();
        for (Place part : parts) {
          try {
            shop.apply(part, at);
          } catch (RefusedException e) {
            refused.add(part);
          }
        }
        return refused;
      }
    }
  }

  @Test
  void placesFindsAndPagesOrders() {
    try (var cluster = TestCluster.start(Shop::new)) {
      var replica = cluster.replica(1);
      var client = replica.client();
      Shop.Order order = client.call(new Shop.Place("ann", "tea")).join();
      Optional<Shop.Order> found = client.call(new Shop.Find(order.id())).join();
      String key = "ann:" + UUID.randomUUID();
      var place = new Shop.Place("ann", "milk");
      CallOptions once = CallOptions.defaults().withKey(key, Duration.ofDays(1));
      Shop.Order first = client.call(place, once).join();
      Shop.Order again = client.call(place, once).join(); // the same order
      var blank = new Shop.Place("ann", "");

      assertThat(found).contains(order);
      assertThat(client.call(new Shop.OrdersOf("ann", order.id())).join())
          .containsExactly(first)
          .containsExactly(again);
      assertThat(client.call(new Shop.PlaceAll(List.of(place, blank))).join())
          .containsExactly(blank);
    }
  }
}

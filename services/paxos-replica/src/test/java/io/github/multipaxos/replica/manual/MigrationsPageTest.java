package io.github.multipaxos.replica.manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.multipaxos.Moment;
import io.github.multipaxos.codec.RemovedComponents;
import io.github.multipaxos.replica.TableMachine;
import io.github.multipaxos.replica.TestCluster;
import io.github.multipaxos.request.Command;
import io.github.multipaxos.table.Deadlines;
import io.github.multipaxos.table.Table;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Takes the shop of docs/use/migrations.md through its three releases. */
@SuppressWarnings("SameNameButDifferent") // the releases store their types under the same names
class MigrationsPageTest {

  private static final long HOLD_MILLIS = 600_000;

  /** The release before the migrations. */
  static class First {
    static class Shop extends TableMachine<Shop.State, Shop.Request, Object> {
      record Customer(String mail) {}

      record State(
          Table<String, Customer> customers,
          Table<String, Long> cents, // the price of each article
          Table<String, Integer> holds, // with keys such as "ann/tea"
          Deadlines<String> expiries) {} // when each hold ends

      sealed interface Request {}

      record Register(String name, String mail) implements Request, Command<Shop, Void> {
        @Override
        public Void applyTo(Shop shop, Moment at) {
          shop.state().customers().put(name, new Customer(mail));
          return null;
        }
      }

      record SetPrice(String article, long cents) implements Request, Command<Shop, Void> {
        @Override
        public Void applyTo(Shop shop, Moment at) {
          shop.state().cents().put(article, cents);
          return null;
        }
      }

      record Hold(String customer, String article) implements Request, Command<Shop, Integer> {
        @Override
        public Integer applyTo(Shop shop, Moment at) {
          String text = customer + "/" + article;
          shop.state().expiries().schedule(text, at.timeMillis() + HOLD_MILLIS);
          return shop.state().holds().merge(text, 1, Integer::sum);
        }
      }

      Shop() {
        onDue(State::expiries, (text, at) -> state().holds().remove(text));
      }

      @Override
      public String name() {
        return "shop";
      }
    }
  }

  /** The release that migrates. */
  static class Shop extends TableMachine<Shop.State, Shop.Request, Object> {
    record Customer(String mail, Optional<String> domain) {
      Customer withDomain() {
        return new Customer(mail, Optional.of(mail.substring(mail.indexOf('@') + 1)));
      }
    }

    record Item(String customer, String article) {}

    record State(
        Table<String, Customer> customers,
        Table<String, Long> cents,
        Table<String, BigDecimal> prices,
        Table<String, Integer> holds,
        Deadlines<String> expiries,
        Table<Item, Integer> items,
        Deadlines<Item> itemExpiries) {

      Optional<BigDecimal> priceOf(String article) {
        return cents.hasMigrated(2, article)
            ? Optional.ofNullable(prices.get(article))
            : Optional.ofNullable(cents.get(article)).map(it -> BigDecimal.valueOf(it, 2));
      }
    }

    sealed interface Request {}

    record Register(String name, String mail) implements Request, Command<Shop, Void> {
      @Override
      public Void applyTo(Shop shop, Moment at) {
        var customers = shop.state().customers();
        var customer = new Customer(mail, Optional.empty());
        customers.put(name, customers.hasMigrated(2, name) ? customer.withDomain() : customer);
        return null;
      }
    }

    record SetPrice(String article, long cents) implements Request, Command<Shop, Void> {
      @Override
      public Void applyTo(Shop shop, Moment at) {
        State state = shop.state();
        if (state.cents().hasMigrated(2, article)) {
          state.prices().put(article, BigDecimal.valueOf(cents, 2));
        } else {
          state.cents().put(article, cents);
        }
        return null;
      }
    }

    record Hold(String customer, String article) implements Request, Command<Shop, Integer> {
      @Override
      public Integer applyTo(Shop shop, Moment at) {
        State state = shop.state();
        long deadline = at.timeMillis() + HOLD_MILLIS;
        String text = customer + "/" + article;
        if (state.holds().hasMigrated(2, text)) {
          Item item = new Item(customer, article);
          state.itemExpiries().schedule(item, deadline);
          return state.items().merge(item, 1, Integer::sum);
        }
        state.expiries().schedule(text, deadline);
        return state.holds().merge(text, 1, Integer::sum);
      }
    }

    Shop() {
      declareMigration(2, State::customers, this::fillDomain);
      declareMigration(2, State::cents, this::movePrice);
      declareMigration(2, State::holds, this::moveHold);
      onDue(State::expiries, (text, at) -> state().holds().remove(text));
      onDue(State::itemExpiries, (item, at) -> state().items().remove(item));
    }

    private void fillDomain(String name, Customer customer, Moment at) {
      state().customers().put(name, customer.withDomain());
    }

    private void movePrice(String article, long cents, Moment at) {
      state().prices().put(article, BigDecimal.valueOf(cents, 2));
      state().cents().remove(article);
    }

    private void moveHold(String text, int count, Moment at) {
      String[] parts = text.split("/", 2);
      Item item = new Item(parts[0], parts[1]);
      state().items().put(item, count);
      state().holds().remove(text);
      state()
          .expiries()
          .deadlineMillis(text)
          .ifPresent(it -> state().itemExpiries().schedule(item, it));
      state().expiries().cancel(text);
    }

    @Override
    public String name() {
      return "shop";
    }
  }

  /** The release that deletes the old code. */
  static class Last {
    static class Shop extends TableMachine<Shop.State, Shop.Request, Object> {
      record Customer(String mail, Optional<String> domain) {}

      record Item(String customer, String article) {}

      @RemovedComponents({"cents", "holds", "expiries"})
      record State(
          Table<String, Customer> customers,
          Table<String, BigDecimal> prices,
          Table<Item, Integer> items,
          Deadlines<Item> itemExpiries) {}

      @Override
      public int oldestCommandVersion() {
        return 2;
      }

      sealed interface Request {}

      record Register(String name, String mail) implements Request, Command<Shop, Void> {
        @Override
        public Void applyTo(Shop shop, Moment at) {
          String domain = mail.substring(mail.indexOf('@') + 1);
          shop.state().customers().put(name, new Customer(mail, Optional.of(domain)));
          return null;
        }
      }

      record SetPrice(String article, long cents) implements Request, Command<Shop, Void> {
        @Override
        public Void applyTo(Shop shop, Moment at) {
          shop.state().prices().put(article, BigDecimal.valueOf(cents, 2));
          return null;
        }
      }

      record Hold(String customer, String article) implements Request, Command<Shop, Integer> {
        @Override
        public Integer applyTo(Shop shop, Moment at) {
          Item item = new Item(customer, article);
          shop.state().itemExpiries().schedule(item, at.timeMillis() + HOLD_MILLIS);
          return shop.state().items().merge(item, 1, Integer::sum);
        }
      }

      Shop() {
        onDue(State::itemExpiries, (item, at) -> state().items().remove(item));
      }

      @Override
      public String name() {
        return "shop";
      }
    }
  }

  @Test
  void migratesEveryRowWhileCommandsRun(@TempDir Path releases) {
    try (var cluster = TestCluster.start(Shop::new, 1)) {
      var shop = cluster.replica(1).client();
      var held = new HashMap<String, Integer>();
      Consumer<String> write =
          key -> {
            shop.call(new Shop.Register(key, key + "@example.org")).join();
            shop.call(new Shop.SetPrice(key, 250)).join();
            int count = shop.call(new Shop.Hold(key, "tea")).join();
            assertEquals(held.merge(key, 1, Integer::sum), count);
          };
      List.of("a", "m", "z").forEach(write); // rows in the old form

      cluster.upgrade();
      cluster.finishMigrations(() -> List.of("a", "z").forEach(write));

      var state = cluster.read(it -> it).join();
      for (String key : List.of("a", "m", "z")) {
        assertEquals(Optional.of("example.org"), state.customers().get(key).domain());
        assertEquals(Optional.of(new BigDecimal("2.50")), state.priceOf(key));
      }
      assertEquals(3, state.items().size());
      assertEquals(3, state.itemExpiries().size());
      assertEquals(0, state.cents().size() + state.holds().size() + state.expiries().size());
      cluster.saveRelease(releases.resolve("2.0"));
    }
    assertThat(TestCluster.checkReleases(releases, Last.Shop::new)).isEmpty();
  }

  @Test
  void namesTheOverrideThatTheLastReleaseHasForgotten(@TempDir Path releases) {
    class Careless extends Last.Shop {
      @Override
      public int oldestCommandVersion() {
        return 1;
      }
    }
    try (var cluster = TestCluster.start(First.Shop::new)) {
      cluster.propose(new First.Shop.Hold("ann", "tea")).join();
      cluster.saveRelease(releases.resolve("1"));
    }
    try (var cluster = TestCluster.start(Shop::new)) {
      cluster.propose(new Shop.Hold("ann", "tea")).join();
      cluster.saveRelease(releases.resolve("2"));
    }

    assertThatThrownBy(() -> TestCluster.checkReleases(releases, Careless::new))
        .hasMessageContaining("override oldestCommandVersion()")
        .hasMessageNotContaining("discard");
    assertThatThrownBy(() -> TestCluster.checkReleases(releases, Last.Shop::new))
        .hasMessageContaining("'paxos status' says when its code may be deleted")
        .hasMessageContaining("delete " + releases.resolve("1"));
  }

  @Test
  void takesTheDataOfTheFirstReleaseToTheLast(@TempDir Path directory) {
    Path releases = directory.resolve("releases");
    Path before = directory.resolve("before");
    Path after = directory.resolve("after");
    try (var cluster = TestCluster.start(First.Shop::new)) {
      cluster.propose(new First.Shop.Register("ann", "ann@example.org")).join();
      cluster.propose(new First.Shop.SetPrice("tea", 250)).join();
      cluster.propose(new First.Shop.Hold("ann", "tea")).join();
      cluster.saveRelease(releases.resolve("1"));
      cluster.replica(1).node().backup(before).join();
    }

    assertThat(TestCluster.checkReleases(releases, Shop::new)).isEmpty();
    try (var cluster = TestCluster.from(before, Shop::new)) {
      assertThat(cluster.replay().state().priceOf("tea")).contains(new BigDecimal("2.50"));
      cluster.upgrade();
      cluster.finishMigrations();
      cluster.replica(1).node().backup(after).join();
    }

    assertThatThrownBy(() -> TestCluster.checkReleases(releases, Last.Shop::new))
        .hasMessageContaining("go back to the code of the previous release")
        .hasMessageNotContaining("delete " + releases.resolve("1"));
    assertThatThrownBy(() -> TestCluster.from(before, Last.Shop::new).close())
        .hasMessageContaining("oldestCommandVersion() returns 2");
    try (var cluster = TestCluster.from(after, Last.Shop::new)) {
      Last.Shop.State state = cluster.replay().state();
      assertThat(state.customers().get("ann").domain()).contains("example.org");
      assertThat(state.prices()).isEqualTo(Map.of("tea", new BigDecimal("2.50")));
      assertThat(state.items()).isEqualTo(Map.of(new Last.Shop.Item("ann", "tea"), 1));

      cluster.advanceTime(Duration.ofMinutes(11));

      assertThat(cluster.read(Last.Shop.State::items).join()).isEmpty();
    }
  }
}

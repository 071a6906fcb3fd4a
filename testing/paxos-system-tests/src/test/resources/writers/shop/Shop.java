import io.github.multipaxos.Moment;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.replica.TableMachine;
import io.github.multipaxos.request.*;
import io.github.multipaxos.table.Table;
import io.github.multipaxos.table.index.Index;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.*;

/**
 * Four releases of a shop. The releases 2, 3 and 4 each add the migration of that command version,
 * and release 5 has deleted all three. A function that ran twice for a row would leave another state.
 */
class Shop extends TableMachine<Shop.State, Shop.Request, Object> {
  static final int CLEANED = 5;

  record Customer(String mail, int points, Optional<String> domain) {}

  record State(Table<String, Integer> stock, Table<String, Customer> customers, Table<Integer, Long> cents,
      Table<Integer, BigDecimal> prices, Table<Integer, byte[]> pictures) {}

  static final Index<Customer, String> DOMAIN = Index.of("domain", String.class, it -> it.domain().orElse(null));

  private final int release;
  private final int bonus;

  Shop(int release) { this(release, 10); }

  /** Any other bonus than 10 is a harmful change of the migration of the customers. */
  Shop(int release, int bonus) {
    this.release = release;
    this.bonus = bonus;
    declareIndex(State::customers, DOMAIN);
    if (has(2)) declareMigration(2, State::stock, (article, dozens, at) -> state().stock().put(article, 12 * dozens));
    if (has(3)) declareMigration(3, State::customers, (name, it, at) -> state().customers().put(name, withDomain(it)));
    if (has(4)) declareMigration(4, State::cents, this::movePrice);
  }

  public String name() { return "shop"; }

  public int oldestCommandVersion() { return release == CLEANED ? 4 : 1; }

  private boolean has(int migration) { return migration <= release && release != CLEANED; }

  private <K> boolean isNew(int migration, Table<K, ?> table, K key) {
    return release == CLEANED || has(migration) && table.hasMigrated(migration, key);
  }

  private Customer withDomain(Customer it) {
    return new Customer(it.mail(), it.points() + bonus, Optional.of(it.mail().substring(it.mail().indexOf('@') + 1)));
  }

  /** Throws for a price that is unknown, so the migration waits at that row. */
  private void movePrice(int article, long cents, Moment at) {
    state().prices().merge(article, BigDecimal.valueOf(cents, 2), BigDecimal::add);
    state().cents().remove(article);
    if (cents < 0) throw new IllegalStateException("the price is unknown");
  }

  sealed interface Request {}

  record Restock(String article, int pieces) implements Request, Command<Shop, Integer> {
    public Integer applyTo(Shop shop, Moment at) { return shop.state().stock().merge(article, pieces, Math::addExact); }
  }

  /** Returns a receipt with a line for each piece. */
  record Buy(String article, int pieces) implements Request, Command<Shop, String> {
    public String applyTo(Shop shop, Moment at) {
      Integer left = shop.state().stock().get(article);
      if (left == null) throw new RefusedException("no such article").withCode("ABSENT");
      if (left < pieces) throw new RefusedException("not yet").withCode("SOLD_OUT").withRetryAfter(Duration.ofMinutes(5));
      shop.state().stock().put(article, left - pieces);
      return ("1 of " + left + " " + article + ";").repeat(pieces);
    }
  }

  record Register(String name, String mail) implements Request, Command<Shop, Void> {
    public Void applyTo(Shop shop, Moment at) {
      var customers = shop.state().customers();
      var old = new Customer(mail, 0, Optional.empty());
      customers.put(name, shop.isNew(3, customers, name) ? shop.withDomain(old) : old);
      return null;
    }
  }

  /** Returns whether the price has got the new form. */
  record SetPrice(int article, long cents) implements Request, Command<Shop, Boolean> {
    public Boolean applyTo(Shop shop, Moment at) {
      boolean isNew = shop.isNew(4, shop.state().cents(), article);
      if (isNew) shop.state().prices().put(article, BigDecimal.valueOf(cents, 2));
      else shop.state().cents().put(article, cents);
      return isNew;
    }
  }

  record AddPicture(int article, byte[] picture) implements Request, Command<Shop, Void> {
    public Void applyTo(Shop shop, Moment at) {
      shop.state().pictures().put(article, picture);
      return null;
    }
  }

  record Stock(String article) implements Request, Query<State, Integer> {
    public Integer readFrom(State state, Moment at) { return state.stock().getOrDefault(article, 0); }
  }

  /** Returns a line for each row and each entry of the index, in their order. */
  static List<String> lines(State state) {
    List<String> lines = new ArrayList<>();
    state.stock().forEach((article, pieces) -> lines.add("stock " + article + " " + pieces));
    state.customers().forEach((name, it) -> lines.add("customer " + name + " " + it.mail() + " " + it.points() + " " + it.domain().orElse("-")));
    state.customers().by(DOMAIN).forEach((it, customer) -> lines.add("domain " + it.value() + " " + it.key()));
    state.cents().forEach((article, cents) -> lines.add("cents " + article + " " + cents));
    state.prices().forEach((article, price) -> lines.add("price " + article + " " + price));
    state.pictures().forEach((article, it) -> lines.add("picture " + article + " " + it.length + " " + Arrays.hashCode(it)));
    return lines;
  }
}

package io.github.multipaxos.replica.simulation.shop;

import io.github.multipaxos.Moment;
import io.github.multipaxos.Tokens;
import io.github.multipaxos.codec.RemovedComponents;
import io.github.multipaxos.codec.StoredName;
import io.github.multipaxos.session.SessionId;
import io.github.multipaxos.table.Deadlines;
import io.github.multipaxos.table.Table;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The rows, states and state machines of the releases. They follow docs/use/migrations.md. */
@SuppressWarnings("SameNameButDifferent") // the releases of an application have the same names
final class Shops {

  private Shops() {}

  /** Has renamed the town, and added the domain. */
  record Customer(
      String mail,
      @StoredName("town") String city,
      String note,
      Optional<String> fax,
      Optional<String> domain)
      implements Books.Person {}

  record Item(String name, String article) {}

  /** The customers of the releases between the first and the last. */
  interface WithDomains extends Books {
    @Override
    Table<String, Customer> customers();

    @Override
    default boolean putCustomer(
        String name, String mail, String city, String note, Optional<String> domain) {
      return customers().put(name, new Customer(mail, city, note, faxOf(name), domain)) == null;
    }
  }

  /** Nothing reads a fax. */
  private static Optional<String> faxOf(String name) {
    return Optional.of("fax of " + name).filter(it -> name.length() > 2);
  }

  /** The customers of the releases that have removed the fax. */
  interface WithoutFaxes extends Books {
    @RemovedComponents("fax")
    record Customer(
        String mail, @StoredName("town") String city, String note, Optional<String> domain)
        implements Books.Person {}

    @Override
    Table<String, Customer> customers();

    @Override
    default boolean putCustomer(
        String name, String mail, String city, String note, Optional<String> domain) {
      return customers().put(name, new Customer(mail, city, note, domain)) == null;
    }
  }

  /** The balances and the holds before the migrations. */
  interface OldForm extends Books {
    Table<String, Long> cents();

    Table<String, Integer> holds();

    Deadlines<String> expiries();

    @Override
    default long centsOf(String name) {
      return cents().getOrDefault(name, 0L);
    }

    @Override
    default void setCents(String name, long amount) {
      cents().compute(name, (key, before) -> amount == 0 ? null : amount);
    }

    @Override
    default int heldOf(String name, String article) {
      return holds().getOrDefault(name + "/" + article, 0);
    }

    @Override
    default void hold(String name, String article, int count, long untilMillis) {
      holds().put(name + "/" + article, count);
      expiries().schedule(name + "/" + article, untilMillis);
    }

    @Override
    default List<String> endlessHolds() {
      return expiries().parked();
    }

    default void expire(String key, Meter meter, Moment at) {
      meter.onTimer(Meter.Timer.HOLD, key, at);
      holds().remove(key);
    }
  }

  /** The balances and the holds after the migrations. */
  interface NewForm extends Books {
    Table<String, BigDecimal> balances();

    Table<Item, Integer> items();

    Deadlines<Item> itemExpiries();

    @Override
    default long centsOf(String name) {
      return balances().getOrDefault(name, BigDecimal.ZERO).movePointRight(2).longValueExact();
    }

    @Override
    default void setCents(String name, long amount) {
      balances().compute(name, (key, before) -> amount == 0 ? null : BigDecimal.valueOf(amount, 2));
    }

    @Override
    default int heldOf(String name, String article) {
      return items().getOrDefault(new Item(name, article), 0);
    }

    @Override
    default void hold(String name, String article, int count, long untilMillis) {
      items().put(new Item(name, article), count);
      itemExpiries().schedule(new Item(name, article), untilMillis);
    }

    @Override
    default List<String> endlessHolds() {
      return itemExpiries().parked().stream().map(it -> it.name() + "/" + it.article()).toList();
    }

    default void expireItem(Item item, Meter meter, Moment at) {
      meter.onTimer(Meter.Timer.HOLD, item.name() + "/" + item.article(), at);
      items().remove(item);
    }
  }

  /** A release from before the migrations. */
  abstract static class Unmigrated<S extends OldForm, C> extends Shop<S, C> {
    Unmigrated(Release release, Meter meter) {
      super(release, meter);
      onDue(OldForm::expiries, (key, at) -> state().expire(key, meter, at));
    }
  }

  static class First extends Unmigrated<First.State, Requests.Early> {
    record Customer(String mail, String town, String note, Optional<String> fax)
        implements Books.Person {
      @Override
      public String city() {
        return town;
      }
    }

    record State(
        Table<String, Customer> customers,
        Table<Long, Books.Document> documents,
        Table<Long, Requests.Booking> outbox,
        Tokens keys,
        Table<SessionId, String> seats,
        Deadlines<SessionId> ended,
        Table<String, Books.Reminder> reminders,
        Deadlines<String> due,
        Table<Long, Requests.Job> jobs,
        Deadlines<Long> jobTimes,
        Table<Long, byte[]> drafts,
        Table<String, Long> cents,
        Table<String, Integer> holds,
        Deadlines<String> expiries)
        implements OldForm {
      @Override
      public boolean putCustomer(
          String name, String mail, String city, String note, Optional<String> domain) {
        return customers.put(name, new Customer(mail, city, note, faxOf(name))) == null;
      }
    }

    First(Release release, Meter meter) {
      super(release, meter);
    }
  }

  static class Reshaped extends Unmigrated<Reshaped.State, Requests.Early> {
    record State(
        Table<String, Customer> customers,
        Table<Long, Books.Document> documents,
        Table<Long, Requests.Booking> outbox,
        Tokens keys,
        Table<SessionId, String> seats,
        Deadlines<SessionId> ended,
        Table<String, Books.Reminder> reminders,
        Deadlines<String> due,
        Table<Long, Requests.Job> jobs,
        Deadlines<Long> jobTimes,
        Table<Long, byte[]> drafts,
        Table<String, Long> cents,
        Table<String, Integer> holds,
        Deadlines<String> expiries)
        implements OldForm, WithDomains {}

    Reshaped(Release release, Meter meter) {
      super(release, meter);
    }
  }

  static class Extended extends Unmigrated<Reshaped.State, Requests.Later> {
    Extended(Release release, Meter meter) {
      super(release, meter);
    }
  }

  static final class Retyped extends Unmigrated<Reshaped.State, Requests.Retyped> {
    Retyped(Release release, Meter meter) {
      super(release, meter);
    }
  }

  static final class Trimmed extends Unmigrated<Trimmed.State, Requests.Later> {
    record State(
        Table<String, WithoutFaxes.Customer> customers,
        Table<Long, Books.Document> documents,
        Table<Long, Requests.Booking> outbox,
        Tokens keys,
        Table<SessionId, String> seats,
        Deadlines<SessionId> ended,
        Table<String, Books.Reminder> reminders,
        Deadlines<String> due,
        Table<Long, Requests.Job> jobs,
        Deadlines<Long> jobTimes,
        Table<Long, byte[]> drafts,
        Table<String, Long> cents,
        Table<String, Integer> holds,
        Deadlines<String> expiries)
        implements OldForm, WithoutFaxes {}

    Trimmed(Release release, Meter meter) {
      super(release, meter);
    }
  }

  static final class WithoutDocuments extends Unmigrated<WithoutDocuments.State, Requests.Later> {
    @RemovedComponents("documents")
    record State(
        Table<String, Customer> customers,
        Table<Long, Requests.Booking> outbox,
        Tokens keys,
        Table<SessionId, String> seats,
        Deadlines<SessionId> ended,
        Table<String, Books.Reminder> reminders,
        Deadlines<String> due,
        Table<Long, Requests.Job> jobs,
        Deadlines<Long> jobTimes,
        Table<Long, byte[]> drafts,
        Table<String, Long> cents,
        Table<String, Integer> holds,
        Deadlines<String> expiries)
        implements OldForm, WithDomains {
      @Override
      public Table<Long, Books.Document> documents() {
        return null;
      }
    }

    WithoutDocuments(Release release, Meter meter) {
      super(release, meter);
    }

    @Override
    int upload(Requests.Upload order) {
      return 0;
    }

    @Override
    int discard(int count) {
      return 0;
    }
  }

  static class Migrating extends Shop<Migrating.State, Requests.Later> {
    record State(
        Table<String, Customer> customers,
        Table<Long, Books.Document> documents,
        Table<Long, Requests.Booking> outbox,
        Tokens keys,
        Table<SessionId, String> seats,
        Deadlines<SessionId> ended,
        Table<String, Books.Reminder> reminders,
        Deadlines<String> due,
        Table<Long, Requests.Job> jobs,
        Deadlines<Long> jobTimes,
        Table<Long, byte[]> drafts,
        Table<String, Long> cents,
        Table<String, Integer> holds,
        Deadlines<String> expiries,
        Table<String, BigDecimal> balances,
        Table<Item, Integer> items,
        Deadlines<Item> itemExpiries)
        implements OldForm, NewForm, WithDomains {
      @Override
      public long centsOf(String name) {
        return cents.hasMigrated(3, name)
            ? NewForm.super.centsOf(name)
            : OldForm.super.centsOf(name);
      }

      @Override
      public void setCents(String name, long amount) {
        if (cents.hasMigrated(3, name)) {
          NewForm.super.setCents(name, amount);
        } else {
          OldForm.super.setCents(name, amount);
        }
      }

      @Override
      public int heldOf(String name, String article) {
        return holds.hasMigrated(3, name + "/" + article)
            ? NewForm.super.heldOf(name, article)
            : OldForm.super.heldOf(name, article);
      }

      @Override
      public void hold(String name, String article, int count, long untilMillis) {
        if (holds.hasMigrated(3, name + "/" + article)) {
          NewForm.super.hold(name, article, count, untilMillis);
        } else {
          OldForm.super.hold(name, article, count, untilMillis);
        }
      }

      @Override
      public List<String> endlessHolds() {
        return Stream.concat(
                OldForm.super.endlessHolds().stream(), NewForm.super.endlessHolds().stream())
            .toList();
      }

      @Override
      public boolean needsDomain(String name) {
        return customers.hasMigrated(3, name);
      }

      @Override
      public boolean needsChecksum(long key) {
        return documents.hasMigrated(3, key);
      }
    }

    Migrating(Release release, Meter meter) {
      super(release, meter);
      onDue(State::expiries, (key, at) -> state().expire(key, meter, at));
      onDue(State::itemExpiries, (item, at) -> state().expireItem(item, meter, at));
      declareMigration(3, State::documents, (key, row, at) -> fillChecksum(key, row));
      declareMigration(3, State::customers, (name, row, at) -> fillDomain(name, row));
      declareMigration(3, State::cents, (name, amount, at) -> moveBalance(name, amount));
      declareMigration(3, State::holds, (key, count, at) -> moveHold(key, count));
    }

    /** A second pass over a row would give it a wrong sum. */
    private void fillChecksum(long key, Books.Document row) {
      byte[] content = row.content();
      int checksum = row.checksum().orElse(0) + content.length + 1;
      meter.touch(1);
      meter.write(key, content.length);
      meter.compute(content.length);
      state().documents().put(key, new Books.Document(content, Optional.of(checksum)));
    }

    /** Throws for an address without a domain, which the operator has to repair. */
    private void fillDomain(String name, Customer row) {
      meter.touch(3);
      Optional<String> domain = Optional.of(row.mail().split("@", 2)[1]);
      state().putCustomer(name, row.mail(), row.city(), row.note(), domain);
    }

    private void moveBalance(String name, long amount) {
      meter.touch(2);
      state().balances().put(name, BigDecimal.valueOf(amount, 2));
      state().cents().remove(name);
    }

    private void moveHold(String key, int count) {
      meter.touch(4);
      String[] parts = key.split("/", 2);
      Item item = new Item(parts[0], parts[1]);
      state().items().put(item, count);
      state().holds().remove(key);
      state()
          .expiries()
          .deadlineMillis(key)
          .ifPresent(it -> state().itemExpiries().schedule(item, it));
      state().expiries().cancel(key);
    }
  }

  static class Clean extends Shop<Clean.State, Requests.Later> {
    @RemovedComponents({"cents", "holds", "expiries"})
    record State(
        Table<String, WithoutFaxes.Customer> customers,
        Table<Long, Books.Document> documents,
        Table<Long, Requests.Booking> outbox,
        Tokens keys,
        Table<SessionId, String> seats,
        Deadlines<SessionId> ended,
        Table<String, Books.Reminder> reminders,
        Deadlines<String> due,
        Table<Long, Requests.Job> jobs,
        Deadlines<Long> jobTimes,
        Table<Long, byte[]> drafts,
        Table<String, BigDecimal> balances,
        Table<Item, Integer> items,
        Deadlines<Item> itemExpiries)
        implements NewForm, WithoutFaxes {
      @Override
      public boolean needsDomain(String name) {
        return true;
      }

      @Override
      public boolean needsChecksum(long key) {
        return true;
      }
    }

    Clean(Release release, Meter meter) {
      super(release, meter);
      onDue(State::itemExpiries, (item, at) -> state().expireItem(item, meter, at));
    }

    @Override
    public int oldestCommandVersion() {
      return 3;
    }
  }
}

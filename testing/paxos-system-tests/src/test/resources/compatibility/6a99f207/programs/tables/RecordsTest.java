import static org.junit.jupiter.api.Assertions.*;
import io.github.multipaxos.Moment;
import io.github.multipaxos.codec.*;
import io.github.multipaxos.replica.*;
import io.github.multipaxos.request.*;
import io.github.multipaxos.table.Table;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.*;
import java.util.function.*;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the snippets of docs/use/records.md, docs/use/record-machine.md and docs/operate/data.md. */
class RecordsTest {
  static class First extends TableMachine<First.State, First.Request, Integer> {
    record State(Table<Integer, Request> rows) {}
    sealed interface Request {}

    record Deposit(String account, int amount) implements Request {}

    public Integer apply(Request request, Moment at) {
      state().rows().put(state().rows().size(), request);
      return state().rows().size();
    }
  }

  static class Added extends TableMachine<Added.State, Added.Request, Integer> {
    record State(Table<Integer, Request> rows, Table<String, Currency> currencies) {}
    sealed interface Request {}

    record Deposit(String account, int amount, Optional<String> note, @DefaultValue("0") int fee)
        implements Request {}

    public Integer apply(Request request, Moment at) {
      state().rows().put(state().rows().size(), request);
      return state().rows().size();
    }

    @Override
    protected List<Converter<?>> converters() {
      return List.of(
          Converter.of(Currency.class, String.class, Currency::getCurrencyCode, Currency::getInstance));
    }
  }

  static class Renamed extends TableMachine<Renamed.State, Renamed.Request, Integer> {
    record State(Table<Integer, Request> rows) {}
    sealed interface Request {}

    @StoredName("Deposit")
    record Payment(@StoredName("account") String receiver, long amount) implements Request {}

    public Integer apply(Request request, Moment at) {
      state().rows().put(state().rows().size(), request);
      return state().rows().size();
    }
  }

  static class Removed extends TableMachine<Removed.State, Removed.Request, Integer> {
    record State(Table<Integer, Request> rows) {}
    sealed interface Request {}

    @RemovedComponents({"note", "fee"})
    record Deposit(String account, int amount) implements Request {}

    public Integer apply(Request request, Moment at) {
      state().rows().put(state().rows().size(), request);
      return state().rows().size();
    }
  }

  @Test
  void readsTheRowsOfEarlierRecords(@TempDir Path backups) {
    try (var cluster = TestCluster.start(First::new)) {
      cluster.propose(new First.Deposit("ann", 5)).join();
      cluster.replica(1).node().backup(backups.resolve("first")).join();
    }
    try (var cluster = TestCluster.from(backups.resolve("first"), Renamed::new)) {
      assertEquals(new Renamed.Payment("ann", 5), cluster.replay().state().rows().get(0));
    }
    try (var cluster = TestCluster.from(backups.resolve("first"), Added::new)) {
      assertEquals(new Added.Deposit("ann", 5, Optional.empty(), 0), cluster.replay().state().rows().get(0));
    }
    try (var cluster = TestCluster.from(backups.resolve("first"), Removed::new)) {
      assertEquals(new Removed.Deposit("ann", 5), cluster.replay().state().rows().get(0));
    }
  }

  static class Billing extends TableMachine<Billing.State, Billing.Request, Object> {
    record KeyId(String tenant, long id) {}
    record ApiKey(String label, @Masked String secret) {}
    record State(Table<String, BigDecimal> credits, Table<KeyId, ApiKey> keys) {}
    sealed interface Request {}

    record SetCredit(String tenant, BigDecimal credit) implements Request, Command<Billing, BigDecimal> {
      @Override
      public BigDecimal applyTo(Billing billing, Moment at) {
        return billing.state().credits().replace(tenant, credit); // the earlier credit
      }
    }
  }

  @Test
  void correctsNoUnknownRow() {
    try (var cluster = TestCluster.start(Billing::new)) {
      assertNull(cluster.replica(1).client().call(new Billing.SetCredit("acme", BigDecimal.TEN)).join());
    }
  }

  @Test
  void addsUpAStock() {
    try (var cluster = TestCluster.start(Stock::new)) {
      cluster.propose(new Stock.Add("pear", 2)).join();
      assertEquals(5, cluster.propose(new Stock.Add("pear", 3)).join());
    }
  }
}

class Stock extends RecordMachine<Stock.State, Stock.Add, Integer> {
  record State(Map<String, Integer> items) {}
  record Add(String item, int count) {}

  Stock() { super(new State(Map.of())); }

  @Override
  public Integer apply(Add add, Moment at) {
    return state().items().merge(add.item(), add.count(), Integer::sum);
  }
}

package io.github.multipaxos.replica;

import static io.github.multipaxos.replica.JobReleases.deploy;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.Moment;
import io.github.multipaxos.request.Command;
import io.github.multipaxos.table.Table;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A row with a newly required component may also be a result and an event (rule RL13). */
@SuppressWarnings("SameNameButDifferent") // the releases of an application have the same names
class FilledAnswersTest {

  @TempDir private static Path releases;

  static class Filling extends TableMachine<Filling.State, Filling.Request, Object> {
    record Customer(Optional<String> domain, Optional<Long> since, OptionalInt rank) {}

    record State(Table<String, Customer> customers) {}

    sealed interface Request {}

    record Register(String name) implements Request, Command<Filling, Customer> {
      @Override
      public Customer applyTo(Filling shop, Moment at) {
        var customers = shop.state().customers;
        var row =
            customers.hasMigrated(2, name)
                ? filled(name)
                : new Customer(Optional.empty(), Optional.empty(), OptionalInt.empty());
        customers.put(name, row);
        shop.publish(name, row);
        return row;
      }
    }

    record Import(Customer customer) implements Request, Command<Filling, Boolean> {
      @Override
      public Boolean applyTo(Filling shop, Moment at) {
        return true;
      }
    }

    Filling() {
      declareMigration(
          2, State::customers, (name, row, at) -> state().customers.put(name, filled(name)));
    }

    private static Customer filled(String name) {
      return new Customer(Optional.of(name + ".org"), Optional.of(-7L), OptionalInt.of(3));
    }

    @Override
    public String name() {
      return "shop";
    }

    @Override
    protected Class<?> eventType() {
      return Customer.class;
    }
  }

  record Customer(String domain, long since, int rank) {}

  record State(Table<String, Customer> customers) {}

  abstract static class CleanUp<C> extends TableMachine<State, C, Object> {
    Customer register(String name) {
      var row = new Customer(name + ".org", -7, 3);
      state().customers.put(name, row);
      publish(name, row);
      return row;
    }

    @Override
    public String name() {
      return "shop";
    }

    @Override
    protected Class<?> eventType() {
      return Customer.class;
    }

    @Override
    public int oldestCommandVersion() {
      return 2;
    }
  }

  static class Clean extends CleanUp<Clean.Request> {
    sealed interface Request {}

    record Register(String name) implements Request, Command<Clean, Customer> {
      @Override
      public Customer applyTo(Clean shop, Moment at) {
        return shop.register(name);
      }
    }

    record Sent(Optional<String> domain, Optional<Long> since, OptionalInt rank) {}

    record Import(Sent customer) implements Request, Command<Clean, Boolean> {
      @Override
      public Boolean applyTo(Clean shop, Moment at) {
        return true;
      }
    }
  }

  static class OtherResult extends Clean {
    @Override
    Customer register(String name) {
      return new Customer(super.register(name).domain, -7, 4);
    }
  }

  static class RequiresItOfCallers extends CleanUp<RequiresItOfCallers.Request> {
    sealed interface Request {}

    record Register(String name) implements Request, Command<RequiresItOfCallers, Customer> {
      @Override
      public Customer applyTo(RequiresItOfCallers shop, Moment at) {
        return shop.register(name);
      }
    }

    record Import(Customer customer) implements Request, Command<RequiresItOfCallers, Boolean> {
      @Override
      public Boolean applyTo(RequiresItOfCallers shop, Moment at) {
        return true;
      }
    }
  }

  @BeforeAll
  static void saveTheRehearsal() {
    try (var cluster = TestCluster.start(Filling::new, 1)) {
      var shop = cluster.replica(1).client();
      shop.call(new Filling.Register("ann")).join();
      shop.call(new Filling.Register("bob")).join();
      cluster.upgrade();
      cluster.finishMigrations();
      shop.call(new Filling.Register("eve")).join();
      cluster.saveRelease(releases.resolve("2.0"));
    }
  }

  @Test
  void theBuildAcceptsTheCleanUp() {
    assertThat(TestCluster.checkReleases(releases, Clean::new)).doesNotContain("Register");
  }

  @Test
  void theBuildStillComparesTheResult() {
    assertThatThrownBy(() -> TestCluster.checkReleases(releases, OtherResult::new))
        .hasMessageContainingAll("Register[name=eve]", "rank=4");
  }

  @Test
  void theBuildRefusesToRequireTheComponentInACommand() {
    assertThatThrownBy(() -> TestCluster.checkReleases(releases, RequiresItOfCallers::new))
        .hasMessageContainingAll("Customer.domain", "a record of its own");
  }

  @Test
  void theMembersStillCompareTheResult() {
    try (var cluster = new DrivenReplicas(3, Filling::new)) {
      cluster.propose(1, new Filling.Register("ann"));
      deploy(cluster, Clean::new, 3);
      cluster.propose(1, new Filling.Register("bob"));
      cluster.rest();
      assertThat(cluster.failed()).isEmpty();

      cluster.node(3).snapshot().join();
      deploy(cluster, OtherResult::new, 3);
      assertThat(cluster.failed()).isEmpty();
      cluster.propose(1, new Filling.Register("eve"));
      cluster.rest();

      assertThat(cluster.failed()).containsExactly(3);
      assertThat(cluster.failure(3).orElseThrow()).contains("results");
    }
  }
}

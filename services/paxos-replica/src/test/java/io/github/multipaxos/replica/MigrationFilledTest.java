package io.github.multipaxos.replica;

import static io.github.multipaxos.replica.JobReleases.deploy;
import static io.github.multipaxos.replica.JobReleases.upgrade;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.Moment;
import io.github.multipaxos.NodeWarning;
import io.github.multipaxos.client.envelope.MigrationStep;
import io.github.multipaxos.codec.DefaultValue;
import io.github.multipaxos.codec.RemovedComponents;
import io.github.multipaxos.table.Table;
import io.github.multipaxos.wrapper.MigrationName;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A release that deletes a migration may require the component that it has filled (rule RL13). */
@SuppressWarnings("SameNameButDifferent") // the releases of an application have the same names
class MigrationFilledTest {

  /** The releases before the clean-up give a name with this start no domain. */
  private static final String GUEST = "guest";

  private static final String DOMAIN = "example.org";

  /** A command registers the customer with its name, and returns the number of customers. */
  abstract static class Shop<S> extends TableMachine<S, String, Integer> {
    @Override
    public String name() {
      return "shop";
    }
  }

  static class First extends Shop<First.State> {
    record Customer(String mail) {}

    record State(Table<String, Customer> customers) {}

    @Override
    public Integer apply(String name, Moment at) {
      state().customers.put(name, new Customer(name));
      return state().customers.size();
    }
  }

  static class Filling extends Shop<Filling.State> {
    record Customer(String mail, Optional<String> domain, @DefaultValue("1") int rank) {}

    record State(Table<String, Customer> customers) {}

    Filling() {
      declareMigration(2, State::customers, (name, row, at) -> put(name, !name.startsWith(GUEST)));
    }

    private void put(String name, boolean isFilled) {
      state()
          .customers
          .put(name, new Customer(name, Optional.of(DOMAIN).filter(it -> isFilled), 1));
    }

    @Override
    public Integer apply(String name, Moment at) {
      if (name.startsWith("-")) {
        state().customers.remove(name.substring(1));
      } else {
        put(name, state().customers.hasMigrated(2, name) && !name.startsWith(GUEST));
      }
      return state().customers.size();
    }
  }

  static class Hasty extends Shop<Hasty.State> {
    record Customer(String mail, String domain, @DefaultValue("1") int rank) {}

    record State(Table<String, Customer> customers) {}

    @Override
    public Integer apply(String name, Moment at) {
      state().customers.put(name, new Customer(name, domainOf(name), 1));
      return state().customers.size();
    }

    String domainOf(String name) {
      return DOMAIN;
    }
  }

  static class Clean extends Hasty {
    @Override
    public int oldestCommandVersion() {
      return 2;
    }
  }

  /** Its removal gives the digest another version. */
  static class Tidy extends Shop<Tidy.State> {
    @RemovedComponents("cents")
    record State(Table<String, Hasty.Customer> customers) {}

    private final String domain;

    Tidy(String domain) {
      this.domain = domain;
    }

    @Override
    public Integer apply(String name, Moment at) {
      state().customers.put(name, new Hasty.Customer(name, domain, 1));
      return state().customers.size();
    }

    @Override
    public int oldestCommandVersion() {
      return 2;
    }
  }

  static class KeepsTheMigration extends Hasty {
    KeepsTheMigration() {
      declareMigration(2, State::customers, (name, row, at) -> {});
    }
  }

  static class WithoutDefault extends Shop<WithoutDefault.State> {
    record Customer(String mail, Optional<String> domain, int rank) {}

    record State(Table<String, Customer> customers) {}

    @Override
    public Integer apply(String name, Moment at) {
      return 0;
    }

    @Override
    public int oldestCommandVersion() {
      return 2;
    }
  }

  private static DrivenReplicas migrated(int rows, String... names) {
    var cluster = new DrivenReplicas(3, First::new, Map.of("upgrade-delay", "0s"));
    cluster.rest();
    upgrade(cluster);
    List.of(names).forEach(it -> cluster.propose(1, it));
    deploy(cluster, Filling::new, 1, 2, 3);
    upgrade(cluster);
    cluster.propose(1, new MigrationStep(new MigrationName(2, "customers"), 2, rows));
    snapshotAll(cluster);
    return cluster;
  }

  private static void snapshotAll(DrivenReplicas cluster) {
    cluster.rest();
    List.of(1, 2, 3).forEach(id -> cluster.node(id).snapshot().join());
  }

  private static String failureOf(
      DrivenReplicas cluster, int id, Supplier<ReplicaMachine<?, ?, ?>> release) {
    deploy(cluster, release, id);
    assertThat(cluster.failed()).containsExactly(id);
    return cluster.failure(id).orElseThrow();
  }

  @Test
  void theBuildChecksARequiredComponentAgainstTheRehearsal(@TempDir Path releases) {
    class Wrong extends Clean {
      @Override
      String domainOf(String name) {
        return "";
      }
    }
    try (var cluster = TestCluster.start(Filling::new, 1)) {
      cluster.propose("ann").join();
      cluster.upgrade();
      cluster.finishMigrations();
      cluster.propose("bob").join();
      cluster.saveRelease(releases.resolve("2"));
    }

    assertThat(TestCluster.checkReleases(releases, Clean::new)).isEmpty();
    assertThatThrownBy(() -> TestCluster.checkReleases(releases, Wrong::new))
        .hasMessageContainingAll("customers[bob].domain", "wrong branch");
  }

  @Test
  void keepsTheValuesComparedBesideARemovedTable() {
    try (var cluster = migrated(9, "ann")) {
      cluster.propose(1, "bob");
      cluster.rest();

      assertThat(failureOf(cluster, 3, () -> new Tidy("other.org")))
          .contains("other values in customers");

      deploy(cluster, () -> new Tidy(DOMAIN), 3);
      cluster.propose(3, "cy");
      cluster.rest();
      assertThat(cluster.failed()).isEmpty();
      assertThat(cluster.warnings(3, NodeWarning.NOT_COMPARED)).isEmpty();
    }
  }

  @Test
  void runsBesideThePreviousReleaseAndRollsBack() {
    try (var cluster = migrated(9, "ann", "bob")) {
      int customers = 2;
      cluster.propose(1, "bob");
      for (int id : List.of(3, 2, 1)) {
        deploy(cluster, Clean::new, id);
        assertThat(cluster.propose(1, "at 1 after " + id)).isEqualTo(++customers);
        assertThat(cluster.propose(3, "at 3 after " + id)).isEqualTo(++customers);
        snapshotAll(cluster);
        assertThat(cluster.warnings(id, NodeWarning.NOT_COMPARED)).isEmpty();
      }

      deploy(cluster, Filling::new, 1, 2, 3);

      assertThat(cluster.failed()).isEmpty();
      assertThat(
              cluster
                  .<Filling.State>replica(1)
                  .read(it -> List.copyOf(it.customers.values()))
                  .join())
          .hasSize(customers)
          .allSatisfy(it -> assertThat(it.domain).contains(DOMAIN));
    }
  }

  /** Member 3 has its tables on disk if that store is present. */
  @ParameterizedTest
  @ValueSource(ints = {2, 3})
  void refusesARowWithoutTheComponentUntilItIsGone(int id) {
    try (var cluster = migrated(9, "ann", GUEST)) {
      assertThat(failureOf(cluster, id, Clean::new))
          .contains("State.customers", GUEST, "Customer.domain", "intact", "'paxos snapshot'");
      assertThat(cluster.propose(1, "bob")).isEqualTo(3);

      deploy(cluster, Filling::new, id);
      assertThat(cluster.propose(id, "-" + GUEST)).isEqualTo(2);
      snapshotAll(cluster);
      deploy(cluster, Clean::new, 3, 2, 1);

      assertThat(cluster.failed()).isEmpty();
      assertThat(cluster.propose(id, "eve")).isEqualTo(3);
    }
  }

  @Test
  void refusesAStateWhoseMigrationHasNotFinished() {
    try (var cluster = migrated(1, "ann", "bob")) {
      assertThat(failureOf(cluster, 3, Clean::new)).contains("bob", "Let the migration finish");
    }
  }

  @Test
  void stopsInAReplayOfALogThatHasLeftTheComponentEmpty() {
    try (var cluster = migrated(9, "ann")) {
      cluster.propose(1, GUEST);
      cluster.rest();

      assertThat(failureOf(cluster, 3, Clean::new))
          .contains("without the component Customer.domain", "'paxos snapshot'");

      deploy(cluster, Filling::new, 3);
      assertThat(
              cluster.<Filling.State>replica(3).read(it -> it.customers.get(GUEST).domain).join())
          .isEmpty();
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void onlyTheMinorityStopsIfThePreviousReleaseWritesAnEmptyValue(int upgraded) {
    try (var cluster = migrated(9, "ann")) {
      deploy(cluster, Clean::new, upgraded == 1 ? new int[] {3} : new int[] {3, 2});

      cluster.propose(2, GUEST);
      cluster.rest();

      assertThat(cluster.failed()).containsExactly(upgraded == 1 ? 3 : 1);
      assertThat(cluster.propose(2, "bob")).isEqualTo(3);
    }
  }

  @Test
  void refusesAReleaseThatDeletesNoMigration() {
    try (var cluster = migrated(9, "ann")) {
      assertThat(failureOf(cluster, 3, KeepsTheMigration::new))
          .contains("Customer.domain", "require it in the release that deletes that migration");
    }
  }

  @Test
  void refusesToRequireAComponentWithADefault() {
    try (var cluster = migrated(9, "ann")) {
      assertThat(failureOf(cluster, 3, WithoutDefault::new))
          .contains("Customer.rank", "keep the @DefaultValue")
          .doesNotContain("declareMigration");
    }
  }
}

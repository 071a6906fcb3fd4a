package io.github.multipaxos.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.Moment;
import io.github.multipaxos.client.CallOptions;
import io.github.multipaxos.codec.RemovedComponents;
import io.github.multipaxos.replica.check.SavedReleases;
import io.github.multipaxos.request.Command;
import io.github.multipaxos.table.Table;
import io.github.multipaxos.testkit.replay.SavedRelease;
import io.github.multipaxos.testkit.replay.TestLog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.assertj.core.api.AbstractThrowableAssert;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A record is split, migrated and cleaned up, as the messages of the build say (rule RL7). */
@SuppressWarnings("SameNameButDifferent") // the releases of an application have the same names
class SplitRecordTest {

  abstract static class Quota<S> extends TableMachine<S, TopUp, Object> {
    abstract long topUp(String tenant, long cents);
  }

  record TopUp(String tenant, long cents) implements Command<Quota<?>, Long> {
    @Override
    public Long applyTo(Quota<?> quota, Moment at) {
      return quota.topUp(tenant, cents);
    }
  }

  record Tenant(String name, long credit) {
    Tenant plus(Tenant other) {
      return new Tenant(name, credit + other.credit);
    }
  }

  static class First extends Quota<First.State> {
    record State(Table<String, Tenant> tenants) {}

    @Override
    long topUp(String tenant, long cents) {
      return state().tenants().merge(tenant, new Tenant(tenant, cents), Tenant::plus).credit();
    }
  }

  /** Moves the credit to a table of its own, without a thought for the stored rows. */
  static class Careless extends Quota<Careless.State> {
    record Tenant(String name) {}

    record State(Table<String, Tenant> tenants, Table<String, Long> wallets) {}

    @Override
    long topUp(String tenant, long cents) {
      return 0;
    }
  }

  static class Split extends Quota<Split.State> {
    @RemovedComponents("credit")
    record Tenant(String name) {}

    record State(Table<String, Tenant> tenants, Table<String, Long> wallets) {}

    @Override
    long topUp(String tenant, long cents) {
      state().tenants().putIfAbsent(tenant, new Tenant(tenant));
      return state().wallets().merge(tenant, cents, Long::sum);
    }
  }

  static class Migrating extends Quota<Migrating.State> {
    record State(Table<String, Tenant> tenants, Table<String, Long> wallets) {}

    Migrating() {
      declareMigration(
          2, State::tenants, (name, tenant, at) -> state().wallets().put(name, tenant.credit()));
    }

    @Override
    long topUp(String tenant, long cents) {
      if (state().tenants().hasMigrated(2, tenant)) {
        state().tenants().putIfAbsent(tenant, new Tenant(tenant, 0));
        return state().wallets().merge(tenant, cents, Long::sum);
      }
      return state().tenants().merge(tenant, new Tenant(tenant, cents), Tenant::plus).credit();
    }
  }

  static class Clean extends Split {
    @Override
    public int oldestCommandVersion() {
      return 2;
    }
  }

  /** Keeps what is left of the branch for the old form. */
  static class WrongBranch extends Clean {
    @Override
    long topUp(String tenant, long cents) {
      state().tenants().putIfAbsent(tenant, new Split.Tenant(tenant));
      return state().wallets().getOrDefault(tenant, 0L) + cents;
    }
  }

  @TempDir private Path releases;

  private <S> List<String> check(Supplier<? extends Quota<S>> machines) {
    return TestCluster.<S, TopUp, Object>checkReleases(releases, machines);
  }

  private <S> AbstractThrowableAssert<?, ?> refusalOf(Supplier<? extends Quota<S>> machines) {
    return assertThatThrownBy(() -> check(machines)).isExactlyInstanceOf(AssertionError.class);
  }

  /** Saves a rehearsal in which one session has commands on both sides of the migration. */
  private Path rehearse(String name, List<String> tenants, boolean goesOn) {
    try (var cluster = TestCluster.start(Migrating::new, 1)) {
      var client = cluster.replica(1).client();
      tenants.forEach(
          it ->
              client
                  .call(new TopUp(it, 500), CallOptions.defaults().withKey(it, Duration.ofDays(1)))
                  .join());
      cluster.upgrade();
      cluster.finishMigrations();
      if (goesOn) {
        String first = tenants.get(0);
        assertThat(
                client
                    .call(
                        new TopUp(first, 500),
                        CallOptions.defaults().withKey(first, Duration.ofDays(1)))
                    .join())
            .isEqualTo(500);
        assertThat(client.call(new TopUp(first, 1)).join()).isEqualTo(501);
        client.close();
      }
      cluster.saveRelease(releases.resolve(name));
    }
    return releases.resolve(name);
  }

  @Test
  void eachMessageLeadsToTheNextStepAndAllRowsEndUpRight(@TempDir Path backups) throws IOException {
    Path first = releases.resolve("1");
    try (var cluster = TestCluster.start(First::new)) {
      cluster.propose(new TopUp("acme", 500)).join();
      cluster.propose(new TopUp("zeta", 7)).join();
      cluster.saveRelease(first);
      cluster.replica(1).node().backup(backups.resolve("1")).join();
    }

    refusalOf(Careless::new).hasMessageContainingAll("Tenant.credit", "declareMigration");
    refusalOf(Split::new).hasMessageContainingAll("declareMigration(2, ", "hasMigrated(2, key)");
    assertThat(check(Migrating::new)).isEmpty();
    try (var cluster = TestCluster.from(backups.resolve("1"), Migrating::new)) {
      cluster.upgrade();
      cluster.finishMigrations(() -> cluster.propose(new TopUp("zeta", 0)).join());
      cluster.replica(1).node().backup(backups.resolve("2")).join();
    }

    try (var cluster = TestCluster.start(WrongBranch::new)) { // It agrees with itself.
      cluster.propose(new TopUp("acme", 500)).join();
      cluster.saveRelease(releases.resolve("3"));
    }
    refusalOf(WrongBranch::new)
        .hasMessageContainingAll("previous release", "finishMigrations()", "keep this file")
        .hasMessageNotContaining("delete " + first);
    Files.delete(releases.resolve("3"));
    rehearse("2", List.of("acme", "zeta"), /* goesOn= */ true);
    refusalOf(WrongBranch::new)
        .hasMessageContainingAll("wallets[acme] is 501", "wrong branch")
        .hasMessageNotContaining("delete the file");
    refusalOf(Clean::new).hasMessageContaining("delete " + first);
    Files.delete(first);
    assertThat(check(Clean::new)).isEmpty();

    try (var cluster = TestCluster.from(backups.resolve("2"), Clean::new)) {
      cluster.propose(new TopUp("acme", 1)).join();
      assertThat(cluster.read(Split.State::wallets).join())
          .isEqualTo(Map.of("acme", 501L, "zeta", 7L));
      assertThat(cluster.read(Split.State::tenants).join()).containsOnlyKeys("acme", "zeta");
    }
  }

  @Test
  void checksACleanUpAgainstAFileOfTheEarlierFormat() throws IOException {
    EarlierFormat.rewrite(rehearse("2", List.of("acme"), /* goesOn= */ true));

    assertThat(check(Clean::new)).isEmpty();
    refusalOf(WrongBranch::new).hasMessageContaining("wrong branch");
  }

  @Test
  void checksACleanUpAgainstARehearsalWithoutRoomForAllItsStates() throws IOException {
    List<String> tenants = new ArrayList<>();
    for (int i = 0; i < 20; i++) {
      tenants.add(i + "x".repeat(1000));
    }
    Path file = releases.resolve("2");
    try (var cluster = TestCluster.start(Migrating::new, 1)) {
      tenants.forEach(it -> cluster.propose(new TopUp(it, 500)).join());
      cluster.upgrade();
      cluster.finishMigrations();
      cluster.propose(new TopUp(tenants.get(0), 1)).join();
      cluster.saveRelease(file);
    }

    assertThat(SavedRelease.decode(Files.readAllBytes(file), file).steps())
        .anyMatch(it -> it.state() == null);
    assertThat(check(Clean::new)).isEmpty();
    refusalOf(WrongBranch::new).hasMessageContaining("wrong branch");
  }

  @Test
  void refusesACleanUpThatNoSavedCommandChecks() {
    rehearse("2", List.of("acme"), /* goesOn= */ false);

    refusalOf(Clean::new)
        .hasMessageContainingAll("would go unnoticed", "previous release")
        .hasMessageNotContaining("delete the file");
  }

  @Test
  void warnsOfThatWhenTheRehearsalIsSaved(@TempDir Path other) throws IOException {
    for (boolean goesOn : List.of(true, false)) {
      Path file = rehearse("2-" + goesOn, List.of("acme"), goesOn);
      var log = TestLog.of(file, SavedRelease.decode(Files.readAllBytes(file), file));
      List<String> warnings = new ArrayList<>();

      new SavedReleases<>(Migrating::new, warnings::add)
          .save(other.resolve("2-" + goesOn), () -> log);

      assertThat(warnings)
          .filteredOn(it -> it.contains("[TopUp] have not succeeded after the end"))
          .hasSize(goesOn ? 0 : 1);
    }
  }
}

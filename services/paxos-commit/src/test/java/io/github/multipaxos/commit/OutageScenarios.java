package io.github.multipaxos.commit;

import static io.github.multipaxos.commit.Application.Told.COMMITTED;
import static io.github.multipaxos.commit.Application.Told.ROLLED_BACK;
import static io.github.multipaxos.commit.Application.Told.UNKNOWN;
import static io.github.multipaxos.commit.LockCluster.LONG;
import static io.github.multipaxos.commit.LockCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.github.multipaxos.Codec;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.coordination.Coordination;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import javax.sql.XAConnection;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Faults that take real time: sessions expire, leaders are replaced, and databases restart. */
@Tag("full")
abstract class OutageScenarios extends TwoDatabases {

  private static final Duration SECOND = Duration.ofSeconds(1);

  OutageScenarios(LockCluster.Mode mode) {
    super(mode, Databases::start);
  }

  static List<String> steps() {
    return List.of(
        "second.prepare.before", "decide.before", "decide.after", "second.commit.before");
  }

  @ParameterizedTest
  @MethodSource("steps")
  void aCoordinatorIsCutOffAndGoesOnWithANewLock(String step) {
    Application coordinator = coordinator(1, PATIENT.withTtl(SECOND));
    AtomicInteger row = new AtomicInteger();
    coordinator.faults.stallAt(step);
    // On a slow machine a session may end before the step is reached.
    AtomicReference<CompletableFuture<Application.Told>> told = new AtomicReference<>();
    eventually()
        .until(
            () -> {
              if (told.get() == null || told.get().isDone()) {
                row.set(newRow());
                told.set(coordinator.write(row.get()));
              }
              return coordinator.faults.count(step) > 0;
            });

    boolean isDecided = entries(Verdicts.OPEN).toString().contains("1 commit");

    cluster.isolate(1);
    resolver();
    eventually().until(() -> observer.locks(Coordinator.LOCKS).join().isEmpty());
    awaitNonePrepared();
    cluster.heal();
    coordinator.faults.wake();

    assertThat(check(row.get(), told.get().join())).isEqualTo(isDecided);
    eventually().until(() -> coordinator.write(newRow()).join() == COMMITTED);
    check(newRow(), UNKNOWN);
  }

  @ParameterizedTest
  @MethodSource("steps")
  void theLeaderIsLost(String step) {
    int leader = cluster.leader();
    int home = leader % 3 + 1;
    Application coordinator = coordinator(home, PATIENT);
    int row = newRow();
    var told = stall(coordinator, row, step);
    start(home, PATIENT, Application.QUICK, new Faults());

    cluster.isolate(leader);
    coordinator.faults.wake();

    assertThat(told.join()).isEqualTo(COMMITTED);
    cluster.heal();
    check(row, COMMITTED);
  }

  @ParameterizedTest
  @MethodSource("steps")
  void aDatabaseCrashes(String step) {
    Application coordinator = coordinator();
    int row = newRow();
    var told = stall(coordinator, row, step);

    databases.second().crash();
    coordinator.faults.wake();
    try {
      resolver();
      assertThat(told.join()).isEqualTo(step.contains("prepare") ? ROLLED_BACK : COMMITTED);
    } finally {
      databases.second().start();
    }

    check(row, told.join());
    assertThat(coordinator.write(newRow()).join()).isEqualTo(COMMITTED);
    check(newRow(), UNKNOWN);
  }

  @Test
  void pooledConnectionsAreReplacedAfterARestart() {
    Application coordinator = coordinator();
    assertThat(coordinator.write(newRow()).join()).isEqualTo(COMMITTED);

    databases.second().crash();
    databases.second().start();

    assertThat(coordinator.write(newRow()).join()).isEqualTo(COMMITTED);
  }

  @ParameterizedTest
  @ValueSource(strings = {"second.prepare.before", "decide.before"})
  void anOverdueTransactionIsRolledBackWhileItsCoordinatorLives(String step) {
    Application coordinator = coordinator();
    coordinator.faults.stallAt(step);
    Transaction other = coordinator.commit.begin(LONG); // keeps the lock
    int row = newRow();
    var told = coordinator.write(row, SECOND);
    eventually().until(() -> told.isDone() || coordinator.faults.count(step) > 0);
    // Or the wait below could end before anything is prepared, and the transaction would commit.
    eventually().until(() -> told.isDone() || coordinator.faults.count("first.prepare.after") > 0);

    resolver();
    awaitNonePrepared();
    coordinator.faults.wake();

    assertThat(told.join()).isEqualTo(ROLLED_BACK);
    other.close();
    coordinator.commit.close();
    check(row, ROLLED_BACK);
  }

  /**
   * PostgreSQL checks a deferred key in the prepare, and waits there for the key's other writer.
   */
  @Test
  void aPrepareThatHangsOnTheCallersThreadEndsWithTheTimeout() throws SQLException {
    assumeTrue(databases.arePostgres());
    databases.first().execute("CREATE TABLE late (id INT UNIQUE DEFERRABLE INITIALLY DEFERRED)");
    Application coordinator = coordinator();
    AtomicReference<Thread> preparing = new AtomicReference<>();
    coordinator.faults.at("first.prepare.before", () -> preparing.set(Thread.currentThread()));
    int row = newRow();
    try (Transaction other = coordinator.commit.begin(LONG)) {
      Application.execute(other, "first", "INSERT INTO late VALUES (1)");
      while (preparing.get() == null) { // on a slow machine the time may be up before that
        assertThatThrownBy(
                () -> {
                  try (Transaction transaction = coordinator.insert(row, SECOND)) {
                    Application.execute(transaction, "first", "INSERT INTO late VALUES (1)");
                    transaction.commit();
                  }
                })
            .isInstanceOfAny(RejectedException.class, SQLException.class);
      }

      assertThat(preparing.get()).isSameAs(Thread.currentThread());
      eventually().until(() -> databases.second().prepared() == 0);
      other.commit();
    }
    resolver();
    check(row, ROLLED_BACK);
  }

  @Test
  void anAbortThatAPausedResolverRecordsTooLateIsNotInDoubt() throws InterruptedException {
    Application coordinator = coordinator();
    CompletableFuture<Void> decide = new CompletableFuture<>();
    coordinator.faults.at("decide.before", decide::join);
    Faults paused = new Faults();
    paused.stallAt("read.after");
    resolver(paused);
    int row = newRow();
    var told = coordinator.write(row, SECOND);
    eventually().until(() -> told.isDone() || paused.count("read.after") == 2);
    decide.complete(null);
    told.join();

    Thread.sleep(SECOND.toMillis()); // the branches that it has seen become overdue
    paused.wake();
    paused.awaitAgain("first.recover.after");
    paused.awaitAgain("second.recover.after");

    eventually()
        .until(
            () ->
                entries(Verdicts.OPEN).values().stream()
                    .noneMatch(it -> it.value().contains(":P")));
    coordinator.commit.close();
    check(row, told.join());
  }

  /** A recovered cluster has the entries of the old one, under a new name. */
  @Test
  void aClusterOfAnotherNameBeginsAnotherHistory() {
    String id = History.of(observer);
    assertThat(History.of(observer)).isEqualTo(id);

    observer.config(Codec.strings()).put(History.KEY, id + " former").join();

    assertThat(History.of(observer)).isNotEqualTo(id);
  }

  @Test
  void aRestoredClusterLeavesAloneWhatItHasNoDecisionOf(@TempDir Path directory) throws Exception {
    History.of(observer);
    cluster.node(1).backup(directory.resolve("backup")).join();
    Application coordinator = coordinator();
    int row = newRow();
    coordinator.faults.at("second.commit.before", Faults.error(XAException.XAER_RMFAIL));
    assertThat(coordinator.write(row).join()).isEqualTo(COMMITTED);
    stopApplications();
    observer.close();

    cluster.restore(directory.resolve("backup"), directory.resolve("data"));
    observer = Coordination.over(cluster.client(4, PATIENT));
    Application next = start(4, PATIENT, Application.QUICK, new Faults());

    InDoubt foreign = eventually().until(this::inDoubt, it -> !it.isEmpty()).get(0);
    assertThat(foreign.note()).startsWith("foreign");
    assertThat(foreign.resources()).containsExactly("second");
    XAConnection operator = databases.second().source().getXAConnection();
    XAResource xa = operator.getXAResource();

    xa.commit(xa.recover(XAResource.TMSTARTRSCAN)[0], false);
    operator.close();
    check(row, COMMITTED);
    assertThat(next.write(newRow()).join()).isEqualTo(COMMITTED);
    eventually().until(() -> inDoubt().isEmpty());

    stopApplications();
    observer.close();
    cluster.close();
    startCluster();
  }
}

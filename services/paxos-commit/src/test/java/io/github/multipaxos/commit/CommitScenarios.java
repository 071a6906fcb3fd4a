package io.github.multipaxos.commit;

import static io.github.multipaxos.commit.Application.Told.COMMITTED;
import static io.github.multipaxos.commit.Application.Told.ROLLED_BACK;
import static io.github.multipaxos.commit.Application.Told.UNKNOWN;
import static io.github.multipaxos.commit.LockCluster.LONG;
import static io.github.multipaxos.commit.LockCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.github.multipaxos.Codec;
import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.OutcomeUnknownException;
import io.github.multipaxos.PaxosException;
import io.github.multipaxos.RejectedException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CyclicBarrier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.sql.XAConnection;
import javax.sql.XADataSource;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Transactions with faults that need no waiting. Subclasses choose the client and the databases.
 */
abstract class CommitScenarios extends TwoDatabases {

  CommitScenarios(LockCluster.Mode mode, Supplier<Databases> servers) {
    super(mode, servers);
  }

  @Test
  void commitsAndRollsBackOnPooledConnections() throws SQLException {
    Application it = coordinator();
    for (int i = 0; i < 10; i++) {
      int row = newRow();
      try (Transaction transaction = it.insert(row, LONG)) {
        if (i % 2 == 0) {
          transaction.commit();
          assertThatThrownBy(transaction::rollback).isInstanceOf(IllegalStateException.class);
        }
      }
      assertThat(both()).extracting(database -> count(database, row)).containsOnly(1L - i % 2);
    }

    eventually().until(() -> entries(Verdicts.OPEN).isEmpty());
    assertThat(it.faults.count("decide.before")).isEqualTo(5);
    assertThat(it.faults.count("first.connect.before")).isLessThan(5);
  }

  @Test
  void manyThreadsShareACoordinator() {
    Application it = coordinator();
    List<Integer> rows = Stream.generate(this::newRow).limit(6).toList();

    assertThat(rows.stream().map(it::write).toList())
        .extracting(CompletableFuture::join)
        .containsOnly(COMMITTED);

    rows.forEach(row -> check(row, COMMITTED));
  }

  @Test
  void oneBranchNeedsNoDecision() throws SQLException {
    Application it = coordinator();
    int row = newRow();
    try (Transaction transaction = it.commit.begin(LONG)) {
      Application.execute(transaction, "first", "INSERT INTO t VALUES (" + row + ")");
      transaction.commit();
    }
    assertThat(count(databases.first(), row)).isOne();
    assertThat(it.faults.count("first.prepare.before") + it.faults.count("decide.before")).isZero();

    it.faults.once("first.commit.after", Faults.error(XAException.XAER_RMFAIL));
    try (Transaction transaction = it.commit.begin(LONG)) {
      Application.execute(transaction, "first", "DELETE FROM t WHERE id = " + row);
      assertThatThrownBy(transaction::commit).isInstanceOf(OutcomeUnknownException.class);
    }
  }

  @Test
  void aConnectionCannotEndItsBranchOrOutliveIt() throws SQLException {
    Application it = coordinator();
    Connection connection;
    Statement statement;
    try (Transaction transaction = it.commit.begin(LONG)) {
      connection = transaction.connection("first");
      connection.close();
      statement = connection.createStatement();
      assertThat(statement.getConnection()).isSameAs(connection);
      assertThat(connection.getMetaData().getConnection()).isSameAs(connection);
      assertThatThrownBy(connection::commit).hasMessageContaining("of the Transaction");
      assertThatThrownBy(() -> connection.setAutoCommit(true)).isInstanceOf(SQLException.class);
      assertThatThrownBy(() -> transaction.connection("frist"))
          .hasMessageContaining("[first, second]");
    }

    assertThat(statement.isClosed()).isTrue();
    assertThatThrownBy(connection::createStatement).hasMessageContaining("has ended");
  }

  @ParameterizedTest
  @CsvSource({
    "second.prepare.before, false",
    "second.prepare.after, false",
    "decide.before, false",
    "decide.after, true",
    "second.commit.before, true",
    "second.commit.after, true"
  })
  void aResolverFinishesWhatADeadCoordinatorLeft(String step, boolean commits) {
    Application coordinator = coordinator();
    int row = newRow();
    var told = stall(coordinator, row, step);

    coordinator.die();
    resolver();

    assertThat(check(row, UNKNOWN)).isEqualTo(commits);
    // It was only paused. A prepare now arrives after the recovery.
    coordinator.faults.wake();
    assertThat(check(row, told.join())).isEqualTo(commits);
  }

  @Tag("full")
  @ParameterizedTest
  @ValueSource(
      strings = {"second.prepare.before", "decide.before", "decide.after", "second.commit.before"})
  void aSlowCoordinatorStillCommits(String step) {
    Application coordinator = coordinator();
    int row = newRow();
    var told = stall(coordinator, row, step);

    Application resolver = resolver();
    resolver.faults.await("read.after");
    resolver.faults.awaitAgain("first.recover.after");
    if (!step.endsWith("prepare.before") && !step.equals("decide.before")) {
      awaitNonePrepared();
    }
    coordinator.faults.wake();

    assertThat(told.join()).isEqualTo(COMMITTED);
    check(row, COMMITTED);
  }

  @ParameterizedTest
  @CsvSource({
    "second.end.before, ROLLED_BACK",
    "second.prepare.before, ROLLED_BACK",
    "second.prepare.after, ROLLED_BACK",
    "second.commit.before, COMMITTED",
    "second.commit.after, COMMITTED"
  })
  void aCallToADatabaseOrItsReplyIsLost(String step, Application.Told expected) {
    Application coordinator = coordinator();
    coordinator.faults.at(step, Faults.error(XAException.XAER_RMFAIL));
    coordinator.faults.at("second.rollback.before", Faults.error(XAException.XAER_RMFAIL));
    int row = newRow();

    assertThat(coordinator.write(row).join()).isEqualTo(expected);

    resolver();
    check(row, expected);
    coordinator.faults.wake();
    assertThat(coordinator.write(newRow()).join()).isEqualTo(COMMITTED);
    assertThat(coordinator.faults.count("second.connect.before")).isGreaterThan(1);
  }

  @Test
  void aDecisionWhoseReplyIsLostIsFound() {
    Application coordinator = coordinator();
    coordinator.faults.at("decide.after", Faults.timeOut());
    int row = newRow();

    assertThat(coordinator.write(row).join()).isEqualTo(COMMITTED);

    resolver();
    check(row, COMMITTED);
  }

  @Test
  void aDecisionThatArrivesAfterTheRollbackChangesNothing() {
    Application coordinator = coordinator();
    coordinator.faults.at("decide.before", Faults.timeOut());
    coordinator.faults.at("second.rollback.before", Faults.error(XAException.XAER_RMFAIL));
    int row = newRow();

    assertThat(coordinator.write(row).join()).isEqualTo(ROLLED_BACK);
    coordinator.faults.deliverLost();

    resolver();
    check(row, ROLLED_BACK);
    coordinator.faults.deliverLost();
    assertThat(entries(Verdicts.OPEN)).isEmpty();
  }

  @Test
  void aCoordinatorThatCannotLearnItsDecisionLeavesTheBranches() {
    Application coordinator = coordinator();
    coordinator.faults.at("decide.after", Faults.timeOut());
    coordinator.faults.at("read.before", Faults.timeOut());
    int row = newRow();

    assertThat(coordinator.write(row).join()).isEqualTo(UNKNOWN);

    resolver();
    assertThat(check(row, UNKNOWN)).isTrue();
  }

  @Test
  void aFailedDeletionIsMadeUpFor() {
    Application coordinator = coordinator();
    coordinator.faults.at("delete.before", Faults.timeOut());
    int row = newRow();

    assertThat(coordinator.write(row).join()).isEqualTo(COMMITTED);

    resolver();
    check(row, COMMITTED);
  }

  /** It has found no decision, and goes on after the coordinator has committed one half. */
  @Test
  void aResolverDoesNotActOnAnOldRead() {
    Application coordinator = coordinator();
    CompletableFuture<Void> decide = new CompletableFuture<>();
    coordinator.faults.at("decide.before", decide::join);
    coordinator.faults.stallAt("second.commit.before");
    int row = newRow();
    var told = coordinator.write(row);
    coordinator.faults.await("decide.before");
    Faults paused = new Faults();
    paused.stallAt("read.after");
    resolver(paused);
    eventually().until(() -> paused.count("read.after") == 2);

    decide.complete(null);
    coordinator.faults.await("first.commit.after");
    coordinator.die();
    paused.wake();

    assertThat(check(row, UNKNOWN)).isTrue();
    coordinator.faults.wake();
    check(row, told.join());
  }

  @Tag("full")
  @ParameterizedTest
  @CsvSource({
    "decide.after, second.recover.after",
    "decide.after, read.after",
    "decide.after, second.commit.before",
    "decide.after, second.commit.after",
    "decide.after, delete.before",
    "decide.before, read.after",
    "decide.before, second.rollback.before"
  })
  void aResolverIsPausedAndGoesOnAfterAnotherHasFinished(String death, String pause) {
    Application coordinator = coordinator();
    int row = newRow();
    var told = stall(coordinator, row, death);
    coordinator.die();
    Faults paused = new Faults();
    paused.stallAt(pause);
    resolver(paused);
    paused.await(pause);

    resolver();
    boolean commits = check(row, UNKNOWN);
    paused.wake();
    paused.awaitAgain("second.recover.after");
    coordinator.faults.wake();

    assertThat(check(row, told.join())).isEqualTo(commits).isEqualTo(death.equals("decide.after"));
  }

  @Test
  void aResolverWithTheWrongDatabaseKeepsTheDecision() {
    Application coordinator = coordinator();
    int row = newRow();
    var told = stall(coordinator, row, "second.commit.before");
    coordinator.die();
    Faults typo = new Faults();
    XADataSource first = databases.first().source();
    start(
        2,
        PATIENT,
        Application.QUICK,
        typo,
        it -> it.resource("first", first).resource("second", typo.wrap("second", first)));

    eventually().until(() -> entries(Verdicts.OPEN).toString().matches(".* first:\\w+:D .*"));
    typo.awaitAgain("second.recover.after");
    assertThat(entries(Verdicts.OPEN).toString()).containsPattern(" second:\\w+:P");

    resolver();
    assertThat(check(row, UNKNOWN)).isTrue();
    coordinator.faults.wake();
    check(row, told.join());
  }

  @Test
  void applicationsWithOneResourceEachFinishATransactionTogether() {
    Application coordinator = coordinator();
    int row = newRow();
    var told = stall(coordinator, row, "decide.after");
    coordinator.die();

    start(
        2,
        PATIENT,
        Application.QUICK,
        new Faults(),
        it -> it.resource("first", databases.first().source()));
    eventually().until(() -> count(databases.first(), row) == 1);
    start(
        3,
        PATIENT,
        Application.QUICK,
        new Faults(),
        it -> it.resource("renamed", databases.second().source()));

    assertThat(check(row, UNKNOWN)).isTrue();
    coordinator.faults.wake();
    check(row, told.join());
  }

  @Test
  void twoNamesMayMeanOneDatabase() {
    Faults faults = new Faults();
    XADataSource one = databases.first().source();
    Application coordinator =
        start(
            1,
            PATIENT,
            Application.NO_RESOLVER,
            faults,
            it -> it.resource("a", one).resource("b", faults.wrap("b", one)));
    faults.at("b.commit.before", Faults.error(XAException.XAER_RMFAIL));
    List<Integer> rows = List.of(newRow(), newRow());
    try (Transaction transaction = coordinator.commit.begin(LONG)) {
      Application.execute(transaction, "a", "INSERT INTO t VALUES (" + rows.get(0) + ")");
      Application.execute(transaction, "b", "INSERT INTO t VALUES (" + rows.get(1) + ")");
      transaction.commit();
    } catch (SQLException e) {
      throw new AssertionError(e);
    }

    resolver();

    check(newRow(), UNKNOWN);
    assertThat(rows).allMatch(row -> count(databases.first(), row) == 1);
  }

  @Test
  void aDatabaseThatHangsIsReportedAndHoldsUpNoOther() {
    Application coordinator = coordinator();
    int row = newRow();
    var told = stall(coordinator, row, "decide.after");
    coordinator.die();
    Faults hanging = new Faults();
    hanging.stallAt("second.recover.before");
    Pace quick = Application.QUICK;
    resolver(hanging);

    eventually().until(() -> count(databases.first(), row) == 1);
    Faults impatient = new Faults();
    impatient.stallAt("second.recover.before");
    start(
        2,
        PATIENT,
        new Pace(
            quick.cleanUp(),
            quick.scan(),
            quick.standby(),
            quick.patience(),
            Duration.ofMillis(50)),
        impatient,
        it -> it.resource("second", impatient.wrap("second", databases.second().source())));
    eventually()
        .untilAsserted(
            () -> {
              Map<String, String> values = new HashMap<>();
              entries(InDoubt.PREFIX).forEach((key, entry) -> values.put(key, entry.value()));
              assertThat(InDoubt.parse(values, Instant.now().plusSeconds(60)).toString())
                  .contains("COMMIT resources=[second]", "unreachable");
            });

    hanging.wake();
    assertThat(check(row, UNKNOWN)).isTrue();
    coordinator.faults.wake();
    check(row, told.join());
  }

  @Test
  void aTransactionWhoseTimeIsUpFreesItsRows() throws SQLException {
    Application it = coordinator();
    int row = newRow();
    Transaction forgotten = it.beginBrief(transaction -> Application.insert(transaction, row));

    assertThat(it.write(row).join()).isEqualTo(COMMITTED);

    assertThatThrownBy(forgotten::commit)
        .isInstanceOfSatisfying(
            RejectedException.class, e -> assertThat(e.code()).isEqualTo(ErrorCodes.DEADLINE));
    resolver();
    check(row, COMMITTED);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aFailedStatementOfPostgresIsNoVoteToCommit(boolean isAlone) throws SQLException {
    assumeTrue(databases.arePostgres());
    int row = newRow();
    Application it = coordinator();
    try (Transaction transaction = isAlone ? it.commit.begin(LONG) : it.insert(row, LONG)) {
      assertThatThrownBy(() -> Application.execute(transaction, "second", "SELECT 1 / 0"));

      assertThatThrownBy(transaction::commit)
          .isInstanceOf(RejectedException.class)
          .hasMessageContainingAll("'second'", "25P02")
          .returns(ErrorCodes.VOTED_AGAINST, e -> ((PaxosException) e).code());
    }
    resolver();
    check(row, ROLLED_BACK);
  }

  @Test
  void aBranchWithoutStatementsCommits() throws SQLException {
    int row = newRow();
    try (Transaction transaction = coordinator().commit.begin(LONG)) {
      Application.execute(transaction, "first", "INSERT INTO t VALUES (" + row + ")");
      transaction.connection("second").createStatement().close();

      transaction.commit();
    }

    assertThat(count(databases.first(), row)).isOne();
  }

  @Test
  void aUserOfH2WhoCouldNotRecoverIsRefused() {
    assumeTrue(!databases.arePostgres());
    databases.first().execute("CREATE USER IF NOT EXISTS plain PASSWORD 'x'");
    JdbcDataSource source = new JdbcDataSource();
    source.setURL(databases.first().url().replaceFirst(";.*", ""));
    source.setUser("plain");
    source.setPassword("x");

    assertThatThrownBy(() -> JdbcLink.open(source, link -> {}))
        .hasMessageContaining("administrators");
  }

  @Test
  void aRollbackInSqlIsNoVoteToCommit() throws SQLException {
    assumeTrue(databases.arePostgres());
    int row = newRow();
    try (Transaction transaction = coordinator().insert(row, LONG)) {
      Application.execute(transaction, "second", "ROLLBACK");

      assertThatThrownBy(transaction::commit)
          .isInstanceOf(RejectedException.class)
          .hasMessageContaining("2D000");
    }
    resolver();
    check(row, ROLLED_BACK);
  }

  @Test
  void theVictimOfADeadlockCannotCommit() throws SQLException {
    int[] rows = {newRow(), newRow()};
    databases.second().execute("INSERT INTO t VALUES (" + rows[0] + "), (" + rows[1] + ")");
    Application it = coordinator();
    CyclicBarrier haveOneRow = new CyclicBarrier(2);

    List<CompletableFuture<Boolean>> committed =
        Stream.of(0, 1)
            .map(
                own ->
                    CompletableFuture.supplyAsync(
                        () -> {
                          try (Transaction transaction = it.insert(newRow(), LONG)) {
                            Application.execute(
                                transaction, "second", "DELETE FROM t WHERE id = " + rows[own]);
                            haveOneRow.await();
                            Throwable failure =
                                catchThrowable(
                                    () ->
                                        Application.execute(
                                            transaction,
                                            "second",
                                            "DELETE FROM t WHERE id = " + rows[1 - own]));
                            boolean isVictim =
                                failure instanceof SQLException sql
                                    && sql.getSQLState().startsWith("40");
                            boolean isRejected =
                                catchThrowable(transaction::commit) instanceof RejectedException;
                            return isVictim && !isRejected;
                          } catch (Exception e) {
                            throw new IllegalStateException(e);
                          }
                        },
                        task -> new Thread(task).start()))
            .toList();

    assertThat(committed).as("a victim has committed").noneMatch(CompletableFuture::join);
  }

  @Test
  void aTransactionWhoseTimeIsUpLeavesNoStatementWaiting() throws SQLException {
    assumeTrue(databases.arePostgres());
    Application it = coordinator();
    int row = newRow();
    try (Transaction holder = it.insert(row, LONG)) {
      assertThat(it.write(row, Duration.ofMillis(500)).join()).isEqualTo(ROLLED_BACK);

      eventually()
          .until(
              () ->
                  databases.first().number("SELECT count(*) FROM pg_locks WHERE NOT granted") == 0);
      holder.commit();
    }
  }

  @Test
  void theReadOnlyVoteOfPgjdbcLosesNothing() {
    assumeTrue(databases.arePostgres());
    XADataSource flagged = Database.source(databases.second().url() + "&readOnly=true");
    Application it =
        start(
            1,
            PATIENT,
            Application.NO_RESOLVER,
            new Faults(),
            builder ->
                builder.resource("first", databases.first().source()).resource("second", flagged));
    int row = newRow();

    Application.Told told = it.write(row).join();

    assertThat(databases.second().prepared()).isZero();
    check(row, told);
  }

  @Test
  void aBranchThatWasRolledBackByHandIsReported() throws Exception {
    assumeTrue(databases.arePostgres());
    Application coordinator = coordinator();
    var told = stall(coordinator, newRow(), "decide.after");
    XAConnection operator = databases.second().source().getXAConnection();
    operator.getXAResource().rollback(operator.getXAResource().recover(XAResource.TMSTARTRSCAN)[0]);
    operator.close();

    coordinator.faults.wake();

    assertThat(told.join()).isEqualTo(UNKNOWN);
    InDoubt damaged = inDoubt().get(0);
    assertThat(damaged.note()).startsWith("heuristic: second");
    observer.config(Codec.strings()).delete(Verdicts.OPEN + damaged.id()).join();
  }
}

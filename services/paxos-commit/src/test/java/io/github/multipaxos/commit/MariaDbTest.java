package io.github.multipaxos.commit;

import static io.github.multipaxos.commit.Application.Told.COMMITTED;
import static io.github.multipaxos.commit.Application.Told.ROLLED_BACK;
import static io.github.multipaxos.commit.Application.Told.UNKNOWN;
import static io.github.multipaxos.commit.LockCluster.LONG;
import static io.github.multipaxos.commit.LockCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.github.multipaxos.RejectedException;
import io.github.multipaxos.testkit.process.ProcessSuspension;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import javax.transaction.xa.XAException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The second database is MariaDB, by its own driver and by MySQL's. */
@EnabledIf("isInstalled")
class MariaDbTest extends TwoDatabases {

  MariaDbTest() {
    super(
        LockCluster.Mode.EMBEDDED,
        () -> new Databases(new H2(), new MariaDb(MariaDb.program().orElseThrow())));
  }

  static boolean isInstalled() {
    if (MariaDb.program().isEmpty()) {
      System.out.println(
          "The tests on MariaDB do not run. For that, install it: mariadbd must be in /usr/sbin or"
              + " in the PATH.");
    }
    return MariaDb.program().isPresent();
  }

  private MariaDb server() {
    return (MariaDb) databases.second();
  }

  private Application start(Pace pace, String url) {
    Faults faults = new Faults();
    Application application =
        start(
            1,
            PATIENT,
            pace,
            faults,
            it ->
                it.resource("first", faults.wrap("first", databases.first().source()))
                    .resource("second", faults.wrap("second", Database.source(url))));
    faults.await("first.recover.after");
    faults.await("second.recover.after");
    return application;
  }

  private Application coordinator(String driver) {
    return start(Application.NO_RESOLVER, server().url(driver));
  }

  @ParameterizedTest
  @CsvSource({
    "mariadb, second.prepare.after, ROLLED_BACK",
    "mariadb, second.commit.before, COMMITTED",
    "mysql, second.prepare.after, ROLLED_BACK",
    "mysql, second.commit.before, COMMITTED"
  })
  void aResolverFinishesABranchWhateverTheUrlSaysOfAutocommit(
      String driver, String step, Application.Told expected) {
    Application coordinator = coordinator(driver);
    assertThat(coordinator.write(newRow()).join()).isEqualTo(COMMITTED);
    coordinator.faults.at(step, Faults.error(XAException.XAER_RMFAIL));
    coordinator.faults.at("second.rollback.before", Faults.error(XAException.XAER_RMFAIL));
    int row = newRow();

    assertThat(coordinator.write(row).join()).isEqualTo(expected);

    start(Application.QUICK, server().url(driver) + "&autocommit=false");
    check(row, expected);
  }

  @ParameterizedTest
  @CsvSource({"mariadb, ''", "mariadb:sequential, ''", "mysql, &autoReconnect=true"})
  void nothingCommitsAfterABrokenConnection(String driver, String options) throws SQLException {
    int row = newRow();
    Application it = start(Application.NO_RESOLVER, server().url(driver) + options);
    try (Transaction transaction = it.insert(row, LONG)) {
      Statement statement = transaction.connection("second").createStatement();
      ResultSet session = statement.executeQuery("SELECT connection_id()");
      session.next();
      server().execute("KILL " + session.getLong(1));
      String insert = "INSERT INTO t VALUES (" + -row + ")";

      assertThatThrownBy(() -> statement.execute(insert)).isInstanceOf(SQLException.class);
      assertThatThrownBy(() -> statement.execute(insert)).hasMessageContaining("is gone");
      assertThatThrownBy(transaction::commit).isInstanceOf(RejectedException.class);
    }
    assertThat(count(server(), -row) + count(server(), row)).isZero();
    assertThat(it.write(newRow()).join()).isEqualTo(COMMITTED);
  }

  @ParameterizedTest
  @ValueSource(strings = {"mariadb", "mariadb:sequential"})
  void aDriverThatReplaysTransactionsIsRefused(String driver) {
    var source = Database.source(server().url(driver) + "&transactionReplay");

    assertThatThrownBy(() -> JdbcLink.open(source, link -> {}))
        .hasMessageContaining("remove transactionReplay");
  }

  @ParameterizedTest
  @ValueSource(strings = {"mariadb", "mysql"})
  void aBranchWhoseConnectionIsOpenIsInDoubt(String driver) {
    Application coordinator = coordinator(driver);
    int row = newRow();
    var told = stall(coordinator, row, "decide.before");
    coordinator.die();

    start(Application.QUICK, server().url(driver));

    awaitNote("KILL the connection");
    coordinator.faults.wake();
    assertThat(check(row, told.join())).isFalse();
  }

  @ParameterizedTest
  @ValueSource(strings = {"mariadb", "mysql"})
  void aRefusedLockFailsOnlyItsStatement(String driver) throws SQLException {
    Application it = coordinator(driver);
    int held = newRow();
    int row = newRow();
    try (Transaction holder = it.insert(held, LONG);
        Transaction transaction = it.insert(row, LONG)) {
      String lock = "SELECT * FROM t WHERE id = " + held + " FOR UPDATE NOWAIT";
      assertThatThrownBy(() -> Application.execute(transaction, "second", lock))
          .hasMessageContaining("Lock wait");
      transaction.commit();
      holder.rollback();
    }
    check(row, COMMITTED);
  }

  @Test
  void aStatementThatTheTimeoutCancelsSaysSo() throws SQLException {
    try (Transaction transaction = coordinator("mysql").insert(newRow(), LONG)) {
      Statement statement = transaction.connection("second").createStatement();
      var sleep = new FutureTask<>(() -> statement.execute("SELECT sleep(600)"));
      new Thread(sleep).start();
      String sleepers =
          "SELECT count(*) FROM information_schema.processlist WHERE state = 'User sleep'";
      eventually().until(() -> server().number(sleepers) == 1);

      transaction.expire();

      assertThatThrownBy(sleep::get).cause().extracting("SQLState").isNotNull();
    }
  }

  @Tag("full")
  @ParameterizedTest
  @ValueSource(strings = {"mariadb", "mysql"})
  void aSilentConnectionHoldsUpNeitherItsCheckNorItsClosing(String driver) throws Exception {
    var pool = new JdbcResource("second", Database.source(server().url(driver)));
    JdbcLink checked = pool.take();
    JdbcLink closed = pool.take();
    checked.connection().setAutoCommit(false);
    closed.connection().setAutoCommit(false);

    ProcessSuspension frozen = server().freeze();
    try (frozen) {
      assertThat(CompletableFuture.supplyAsync(() -> checked.tryLeaveBranches(1)))
          .succeedsWithin(LONG)
          .isEqualTo(false);
      assertThat(CompletableFuture.runAsync(() -> closed.release(false))).succeedsWithin(LONG);
    }
    checked.release(false);
  }

  @Tag("full")
  @ParameterizedTest
  @ValueSource(strings = {"mariadb", "mysql"})
  void aSilentConnectionInThePoolIsReplaced(String driver) throws Exception {
    assertThat(writeAfterSilence(server().url(driver), true)).isOne();
  }

  @ParameterizedTest
  @ValueSource(strings = {"mariadb", "mysql"})
  void aModeLastsForOneTransaction(String driver) throws Exception {
    AtomicCommit commit = coordinator(driver).commit;
    for (Mode mode : List.of(new Mode(Connection.TRANSACTION_READ_COMMITTED, true), Mode.USUAL)) {
      int row = newRow();
      try (Transaction transaction = commit.begin(LONG)) {
        transaction.setMode(mode);
        Connection connection = transaction.connection("second");
        String before = JdbcLink.ask(connection, "SELECT count(*) FROM t");
        server().execute("INSERT INTO t VALUES (" + newRow() + ")");
        String after = JdbcLink.ask(connection, "SELECT count(*) FROM t");
        Throwable refusal =
            catchThrowable(
                () ->
                    Application.execute(
                        transaction, "second", "INSERT INTO t VALUES (" + row + ")"));
        Application.execute(transaction, "first", "SELECT 1");
        transaction.commit();

        assertThat(after.equals(before)).as("repeats a read").isEqualTo(!mode.hasIsolation());
        assertThat(refusal != null)
            .as("refuses a change")
            .isEqualTo(mode.isReadOnly() && driver.equals("mysql"));
        assertThat(count(server(), row)).isEqualTo(refusal == null ? 1 : 0);
      }
    }
  }

  @Test
  void aResolverWithAnotherDriverKnowsTheDatabase() {
    Application coordinator = coordinator("mysql");
    coordinator.faults.at("second.commit.after", Faults.error(XAException.XAER_RMFAIL));
    int row = newRow();
    assertThat(coordinator.write(row).join()).isEqualTo(COMMITTED);

    start(Application.QUICK, server().url("mariadb"));

    check(row, COMMITTED);
  }

  @Test
  void theIdentityLacksTheHostOfTheClient() throws SQLException {
    String url = server().url("mysql");
    JdbcLink link = JdbcLink.open(Database.source(url), any -> {});
    try {
      assertThat(link.identity())
          .isEqualTo(Link.identityOf(url.replaceFirst("\\?.*", "") + " test test"));
      assertThat(link.isKnownAs(Link.identityOf(JdbcLink.describe(link.connection())))).isTrue();
    } finally {
      link.release(false);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"mariadb", "mysql"})
  void aBranchThatOnlyReadsIsNoHeuristic(String driver) throws SQLException {
    Application coordinator = coordinator(driver);
    coordinator.faults.at("second.commit.before", Faults.error(XAException.XAER_RMFAIL));
    try (Transaction transaction = coordinator.commit.begin(LONG)) {
      Application.execute(transaction, "first", "INSERT INTO t VALUES (" + newRow() + ")");
      Application.execute(transaction, "second", "SELECT * FROM t");
      transaction.commit();
    }

    start(Application.QUICK, server().url(driver));

    check(newRow(), UNKNOWN);
  }

  @Test
  void anEndThatHangsKeepsNoOtherDatabaseLocked() {
    Application hanging = coordinator("mariadb");
    hanging.faults.stallAt("second.end.before");
    int row = newRow();

    eventually()
        .until(
            () ->
                hanging.write(row, Duration.ofMillis(300)).join() == ROLLED_BACK
                    && hanging.faults.count("second.end.before") > 0);

    assertThat(coordinator("mariadb").write(row).join()).isEqualTo(COMMITTED);
  }

  @Tag("full")
  @Test
  void aBranchThatAnotherServerLacksIsReported() {
    Application coordinator = coordinator("mariadb");
    coordinator.faults.at("second.commit.after", Faults.error(XAException.XAER_RMFAIL));
    assertThat(coordinator.write(newRow()).join()).isEqualTo(COMMITTED);
    server().crash();
    server().start(2);

    resolver();

    awaitNote("heuristic: second");
  }
}

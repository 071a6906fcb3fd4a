package io.github.multipaxos.commit;

import static io.github.multipaxos.commit.Application.Told.COMMITTED;
import static io.github.multipaxos.commit.Application.Told.ROLLED_BACK;
import static io.github.multipaxos.commit.LockCluster.LONG;
import static io.github.multipaxos.commit.LockCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.PaxosException;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.testkit.process.PostgresProcess;
import java.sql.Array;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicReference;
import javax.transaction.xa.XAException;
import org.h2.jdbc.JdbcConnection;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.jdbc.PgConnection;

/** What an application can do to its branch. The first database is PostgreSQL, the second H2. */
class GuardTest extends TwoDatabases {

  GuardTest() {
    super(
        LockCluster.Mode.EMBEDDED,
        () ->
            new Databases(
                PostgresProcess.programs().<Database>map(Postgres::new).orElseGet(H2::new),
                new H2()));
  }

  private void assumeThere(String resource) {
    assumeTrue(resource.equals("second") || databases.arePostgres());
  }

  @ParameterizedTest
  @ValueSource(strings = {"first", "second"})
  void noPathLeadsToTheDriversConnection(String resource) throws SQLException {
    int row = newRow();
    ResultSet rows;
    try (Transaction transaction = coordinator().insert(row, LONG)) {
      Connection connection = transaction.connection(resource);
      PreparedStatement query = connection.prepareStatement("SELECT CAST(? AS INT ARRAY)");
      query.setArray(1, connection.createArrayOf("integer", new Integer[] {1}));
      rows = query.executeQuery();
      rows.next();
      Statement insert = connection.createStatement();
      insert.execute("INSERT INTO t VALUES (" + -row + ")", Statement.RETURN_GENERATED_KEYS);

      assertThat(rows.getStatement()).isSameAs(query);
      assertThat(connection.unwrap(Connection.class)).isSameAs(connection);
      for (ResultSet each :
          List.of(
              rows,
              insert.getGeneratedKeys(),
              ((Array) rows.getObject(1)).getResultSet(),
              connection.getMetaData().getSchemas())) {
        if (each.getStatement() != null) {
          assertThat(each.getStatement().getConnection()).isSameAs(connection);
          each.getStatement().getConnection().close();
        }
      }
      transaction.commit();
    }

    assertThatThrownBy(rows::next).hasMessageContaining("has ended");
    rows.close();
    check(row, COMMITTED);
  }

  @ParameterizedTest
  @CsvSource({
    "first, COMMIT",
    "first, /* done */ commit and chain",
    "first, SELECT 1; END; BEGIN",
    "second, COMMIT",
    "second, CREATE TABLE other (id INT)",
    "second, SET AUTOCOMMIT TRUE"
  })
  void aCommitInSqlIsNotCalledARollback(String resource, String sql) throws SQLException {
    assumeThere(resource);
    int row = newRow();
    try (Transaction transaction = coordinator().insert(row, LONG)) {
      Application.execute(transaction, resource, sql);

      assertThatThrownBy(() -> Application.execute(transaction, resource, "SELECT 1"))
          .hasMessageContaining("is gone");
      assertThatThrownBy(transaction::commit)
          .returns(ErrorCodes.HEURISTIC, it -> ((PaxosException) it).code());
    }
    assertThat(count(databases.first(), row) + count(databases.second(), row)).isOne();
    awaitNote("heuristic: " + resource);
  }

  @ParameterizedTest
  @CsvSource({
    "first, COMMIT; SELECT pg_sleep(600)",
    "second, 'CREATE TABLE slow AS SELECT x FROM SYSTEM_RANGE(1, 1000000000000) WHERE RAND() < 0'"
  })
  void aCommitInSqlThatTheTimeoutInterruptsIsNotCalledARollback(String resource, String sql)
      throws SQLException {
    assumeThere(resource);
    Database database = resource.equals("first") ? databases.first() : databases.second();
    int row = newRow();
    try (Transaction transaction = coordinator().commit.begin(LONG)) {
      Statement statement = transaction.connection(resource).createStatement();
      statement.execute("INSERT INTO t VALUES (" + row + ")");
      var slow = new FutureTask<>(() -> statement.execute(sql));
      new Thread(slow).start();
      eventually().until(() -> count(database, row) == 1);

      transaction.expire();

      assertThatThrownBy(slow::get).hasCauseInstanceOf(SQLException.class);
      assertThatThrownBy(transaction::commit)
          .returns(ErrorCodes.HEURISTIC, it -> ((PaxosException) it).code());
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      value = {
        "first  | DO $$ BEGIN PERFORM 1; END $$             | false",
        "first  | SELECT '; commit'                         | false",
        "first  | ROLLBACK                                  | false",
        "first  | SELECT $a$ ' $a$; COMMIT; SELECT ''       | true",
        "first  | SELECT E'\\''; COMMIT; SELECT ''           | true",
        "first  | ROLLBACK; DELETE FROM t                   | true",
        "second | SAVEPOINT s; DELETE FROM t; SELECT 'a; b' | false",
        "second | TRUNCATE TABLE t                          | true"
      })
  void aStatementWithoutAnAnswerIsAHazardOnlyIfItCanCommit(
      String resource, String sql, boolean isHazard) throws SQLException {
    assumeThere(resource);
    Database database = resource.equals("first") ? databases.first() : databases.second();
    JdbcLink link = JdbcLink.open(database.source(), any -> {});
    try {
      link.connection().setAutoCommit(false);
      link.connection().createStatement().execute("INSERT INTO t VALUES (" + newRow() + ")");
      Guard guard = new Guard(link);

      guard.before(sql);

      assertThat(guard.damage().isPresent()).isEqualTo(isHazard);
    } finally {
      link.close();
    }
  }

  @ParameterizedTest
  @CsvSource({"first, ROLLBACK AND CHAIN", "second, rollback;"})
  void aRollbackInSqlRejects(String resource, String sql) throws SQLException {
    assumeThere(resource);
    int row = newRow();
    Application it = coordinator();
    try (Transaction transaction = it.insert(row, LONG)) {
      Application.execute(transaction, resource, sql);
      assertThatThrownBy(transaction::commit).isInstanceOf(RejectedException.class);
    }
    check(row, ROLLED_BACK);
  }

  @ParameterizedTest
  @ValueSource(strings = {"first", "second"})
  void aRollbackToASavepointEndsNothing(String resource) throws SQLException {
    int row = newRow();
    try (Transaction transaction = coordinator().commit.begin(LONG)) {
      Application.execute(transaction, resource, "SAVEPOINT s");
      Application.execute(transaction, resource, "INSERT INTO t VALUES (" + row + ")");
      Application.execute(transaction, resource, "ROLLBACK TO SAVEPOINT s");
      Application.execute(transaction, "first", "INSERT INTO t VALUES (" + row + ")");
      Application.execute(transaction, "second", "INSERT INTO t VALUES (" + row + ")");
      transaction.commit();
    }
    assertThat(check(row, COMMITTED)).isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {"first", "second"})
  void aRollbackByTheDriversConnectionIsFoundOut(String resource) throws SQLException {
    assumeThere(resource);
    int row = newRow();
    try (Transaction transaction = coordinator().insert(row, LONG)) {
      Connection connection = transaction.connection(resource);
      boolean isH2 = resource.equals("second");
      Connection own =
          isH2 ? connection.unwrap(JdbcConnection.class) : connection.unwrap(PgConnection.class);
      own.createStatement().execute(isH2 ? "ROLLBACK" : "ROLLBACK AND CHAIN");

      assertThatThrownBy(transaction::commit).isInstanceOf(PaxosException.class);
    }
    assertThat(both()).extracting(it -> count(it, row)).containsOnly(0L);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aBranchOfAnotherRoleIsFinishedAsItsOwner(boolean byResolver) throws SQLException {
    assumeThere("first");
    String name = "app_" + byResolver;
    String url = roleWithUrl(name);
    databases.first().execute("CREATE ROLE \"Of " + name + "\" ROLE " + name);
    databases.first().execute("GRANT ALL ON t TO PUBLIC");
    Application it = as(url, Application.NO_RESOLVER);
    if (byResolver) {
      it.faults.once("first.commit.before", Faults.error(XAException.XAER_RMFAIL));
    }
    int row = newRow();
    try (Transaction transaction = it.insert(row, LONG)) {
      Application.execute(transaction, "first", "SET LOCAL ROLE \"Of " + name + "\"");
      transaction.commit();
    }

    if (byResolver) {
      as(url, Application.QUICK);
    }
    check(row, COMMITTED);
    try (Transaction next = it.commit.begin(LONG)) {
      assertThat(JdbcLink.ask(next.connection("first"), "SELECT current_user")).isEqualTo(name);
    }
  }

  @Test
  void aRollbackToASavepointEndsADeadlock() throws SQLException {
    assumeThere("first");
    int row = newRow();
    try (Transaction transaction = coordinator().insert(row, LONG)) {
      Application.execute(transaction, "first", "SAVEPOINT s");
      String deadlock = "DO $$ BEGIN RAISE deadlock_detected; END $$";
      assertThatThrownBy(() -> Application.execute(transaction, "first", deadlock))
          .hasFieldOrPropertyWithValue("SQLState", "40P01");
      Application.execute(transaction, "first", "ROLLBACK TO SAVEPOINT s");
      transaction.commit();
    }
    check(row, COMMITTED);
  }

  @Test
  void theTimeoutOfAStatementDoesNotReachTheNextTransaction() throws SQLException {
    Application it = coordinator();
    try (Transaction transaction = it.commit.begin(LONG)) {
      transaction.connection("second").createStatement().setQueryTimeout(7);
      transaction.commit();
    }
    try (Transaction next = it.commit.begin(LONG)) {
      assertThat(next.connection("second").createStatement().getQueryTimeout()).isZero();
    }
  }

  @Test
  void aStartThatIsGivenUpClosesTheIdleConnections() throws SQLException {
    Faults faults = new Faults();
    var pool = new JdbcResource("second", faults.wrap("second", databases.second().source()));
    List.of(pool.take(), pool.take()).forEach(it -> it.release(true));
    var starting = new AtomicReference<Link>();
    faults.at("second.start.before", () -> starting.getAndSet(null).abort());

    try (Transaction transaction = coordinator().commit.begin(LONG)) {
      BranchId id = (BranchId) transaction.enlist("first");
      assertThatThrownBy(
              () ->
                  Branch.start(id, pool, Mode.USUAL, Runnable::run, Threads.after(LONG), starting))
          .isInstanceOfAny(SQLException.class, XAException.class);
    }

    assertThat(pool.closeIdle(Duration.ZERO)).as("one was left").isFalse();
  }

  @Tag("full")
  @ParameterizedTest
  @CsvSource({"first, true", "first, false", "second, true", "second, false"})
  void aSilentConnectionInThePoolIsReplaced(String resource, boolean isInTransaction)
      throws Exception {
    Database server = resource.equals("first") ? databases.first() : databases.second();
    assertThat(writeAfterSilence(server.url(), isInTransaction)).isOne();
  }

  @Test
  void aChainHidesNoFailedStatement() throws SQLException {
    assumeThere("first");
    int row = newRow();
    try (Transaction transaction = coordinator().insert(row, LONG)) {
      assertThatThrownBy(() -> Application.execute(transaction, "first", "SELECT 1 / 0"));
      Application.execute(transaction, "first", "COMMIT AND CHAIN");

      assertThatThrownBy(transaction::commit).isInstanceOf(RejectedException.class);
    }
    check(row, ROLLED_BACK);
  }

  @Test
  void aBranchThatTheResolverMayNotEndIsInDoubt() {
    assumeThere("first");
    Application coordinator = coordinator();
    int row = newRow();
    var told = stall(coordinator, row, "decide.before");
    coordinator.die();

    as(roleWithUrl("rotated"), Application.QUICK);

    awaitNote("another role owns the branch in first");
    coordinator.faults.wake();
    resolver();
    check(row, told.join());
  }

  private String roleWithUrl(String name) {
    databases.first().execute("CREATE ROLE " + name + " LOGIN");
    return databases.first().url().replace("user=test", "user=" + name);
  }

  private Application as(String url, Pace pace) {
    Faults faults = new Faults();
    Application application =
        start(
            1,
            PATIENT,
            pace,
            faults,
            it ->
                it.resource("first", faults.wrap("first", Database.source(url)))
                    .resource("second", databases.second().source()));
    faults.await("first.recover.after");
    return application;
  }

  @ParameterizedTest
  @ValueSource(strings = {"second.end.before", "second.prepare.after"})
  void anErrorInAStepRollsBack(String step) {
    Application it = coordinator();
    it.faults.once(
        step,
        () -> {
          throw new NoClassDefFoundError("of the driver");
        });
    int row = newRow();

    assertThat(it.write(row).join()).isEqualTo(ROLLED_BACK);

    assertThat(both()).extracting(Database::prepared).containsOnly(0L);
    assertThat(it.write(row).join()).isEqualTo(COMMITTED);
  }
}

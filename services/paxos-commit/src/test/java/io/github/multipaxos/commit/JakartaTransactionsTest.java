package io.github.multipaxos.commit;

import static io.github.multipaxos.commit.LockCluster.LONG;
import static io.github.multipaxos.commit.LockCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.coordination.Coordination;
import io.github.multipaxos.transport.netty.Loopback;
import jakarta.transaction.HeuristicMixedException;
import jakarta.transaction.InvalidTransactionException;
import jakarta.transaction.NotSupportedException;
import jakarta.transaction.RollbackException;
import jakarta.transaction.Status;
import jakarta.transaction.Synchronization;
import jakarta.transaction.SystemException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.FutureTask;
import javax.sql.DataSource;
import javax.sql.XADataSource;
import javax.transaction.xa.XAException;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The rules of Jakarta Transactions and of the pool. paxos-frameworks runs them under Spring. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class JakartaTransactionsTest {

  private final LockCluster cluster = new LockCluster(LockCluster.Mode.EMBEDDED);
  private final Coordination coordination =
      Coordination.over(cluster.client(1, TwoDatabases.PATIENT));
  private final List<String> calls = new ArrayList<>();
  private MemoryResource other;
  private AtomicCommit commit;
  private JakartaTransactions manager;
  private DataSource a;
  private DataSource b;

  @BeforeEach
  void start() throws SQLException {
    calls.clear();
    other = new MemoryResource();
    commit =
        AtomicCommit.builder(coordination)
            .resource("a", database())
            .resource("b", database())
            .resource("other", other)
            .pace(Application.NO_RESOLVER)
            .start();
    manager = new JakartaTransactions(commit, LONG);
    a = new EnlistingDataSource(manager, "a", 2, Duration.ZERO);
    b = new EnlistingDataSource(manager, "b", 1, Duration.ZERO);
    run(a, "CREATE TABLE t(id INT PRIMARY KEY)");
    run(b, "CREATE TABLE t(id INT PRIMARY KEY)");
  }

  private static XADataSource database() {
    JdbcDataSource source = new JdbcDataSource();
    source.setURL("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1");
    return source;
  }

  @AfterEach
  void stop() {
    commit.close();
  }

  @AfterAll
  void stopCluster() {
    coordination.close();
    cluster.close();
  }

  private static void run(DataSource source, String sql) throws SQLException {
    try (Connection connection = source.getConnection()) {
      connection.createStatement().execute(sql);
    }
  }

  private static void insert(DataSource source, int id) throws SQLException {
    run(source, "INSERT INTO t VALUES (" + id + ")");
  }

  private static List<Integer> rows(DataSource source) throws SQLException {
    try (Connection connection = source.getConnection()) {
      ResultSet rows = connection.createStatement().executeQuery("SELECT id FROM t ORDER BY id");
      List<Integer> ids = new ArrayList<>();
      while (rows.next()) {
        ids.add(rows.getInt(1));
      }
      return ids;
    }
  }

  private interface Step {
    void run() throws Exception;
  }

  private Synchronization callback(String name, Step before, Step after) {
    return new Synchronization() {
      @Override
      public void beforeCompletion() {
        call("before " + name, before);
      }

      @Override
      public void afterCompletion(int status) {
        call("after " + name + " " + status, after);
      }
    };
  }

  private Synchronization callback(String name) {
    return callback(name, () -> {}, () -> {});
  }

  private void call(String what, Step step) {
    calls.add(what);
    try {
      step.run();
    } catch (Exception e) {
      throw new IllegalStateException(e);
    }
  }

  @Test
  void sharesOneBranchAmongTheConnectionsOfATransaction() throws Exception {
    manager.begin();
    insert(a, 1);
    insert(b, 1);
    try (Connection kept = b.getConnection()) {
      insert(b, 2);
      kept.createStatement().execute("INSERT INTO t VALUES (3)");
    }
    assertThat(rows(b)).containsExactly(1, 2, 3);
    manager.commit();

    assertThat(manager.getStatus()).isEqualTo(Status.STATUS_NO_TRANSACTION);
    assertThat(rows(a)).containsExactly(1);
    assertThat(rows(b)).containsExactly(1, 2, 3);
  }

  @Test
  void keepsTheWorkOfASuspendedTransactionApart() throws Exception {
    manager.begin();
    insert(a, 1);
    manager.putResource("key", "outer");
    assertThatThrownBy(manager::begin).isInstanceOf(NotSupportedException.class);

    var outer = manager.suspend();
    insert(a, 2);
    manager.begin();
    insert(a, 3);
    assertThat(manager.getResource("key")).isNull();
    assertThatThrownBy(() -> manager.resume(outer)).isInstanceOf(IllegalStateException.class);
    manager.commit();
    manager.resume(outer);
    assertThat(manager.getResource("key")).isEqualTo("outer");
    manager.rollback();

    assertThat(rows(a)).containsExactly(2, 3);
    assertThatThrownBy(() -> manager.resume(outer)).isInstanceOf(InvalidTransactionException.class);
    assertThatThrownBy(manager::commit).isInstanceOf(IllegalStateException.class);
  }

  @Test
  void rollsBackAlsoTheWorkThatFollowsAMark() throws Exception {
    manager.begin();
    manager.getTransaction().registerSynchronization(callback("x"));
    manager.setRollbackOnly();
    insert(a, 1);

    assertThat(manager.getRollbackOnly()).isTrue();
    assertThatThrownBy(() -> manager.getTransaction().registerSynchronization(callback("y")))
        .isInstanceOf(RollbackException.class);
    assertThatThrownBy(manager::commit).isInstanceOf(RollbackException.class);
    assertThat(rows(a)).isEmpty();
    assertThat(calls).containsExactly("after x " + Status.STATUS_ROLLEDBACK);
  }

  @Test
  void refusesWorkAfterTheTimeout() throws Exception {
    manager.begin(); // takes the lock, which may need longer than the timeout below
    manager.rollback();
    JakartaTransactions hasty = new JakartaTransactions(commit, Duration.ofMillis(100));
    DataSource source = new EnlistingDataSource(hasty, "a", 1, LONG);
    hasty.begin();

    eventually().pollInSameThread().until(() -> hasty.getStatus() == Status.STATUS_MARKED_ROLLBACK);

    var late = hasty.suspend();
    Connection only = source.getConnection();
    hasty.resume(late);
    assertThatThrownBy(() -> insert(source, 1)).hasMessageContaining("timeout");
    only.close();
    assertThatThrownBy(hasty::commit)
        .isInstanceOf(RollbackException.class)
        .hasMessageContaining("timeout of 100 ms");
    assertThat(rows(source)).isEmpty();
    assertThatThrownBy(() -> hasty.setTransactionTimeout(-1)).isInstanceOf(SystemException.class);
  }

  @Test
  void callsInterposedSynchronizationsInsideTheOthers() throws Exception {
    manager.begin();
    manager.registerInterposedSynchronization(
        callback("flush", () -> insert(b, 1), () -> insert(b, 1))); // the second insert fails
    manager
        .getTransaction()
        .registerSynchronization(
            callback(
                "first",
                () -> manager.getTransaction().registerSynchronization(callback("late")),
                () -> insert(b, 2)));
    manager.commit();

    assertThat(calls)
        .containsExactly(
            "before first",
            "before late",
            "before flush",
            "after flush 3",
            "after first 3",
            "after late 3");
    assertThat(rows(b)).containsExactly(1, 2);
  }

  @Test
  void rollsBackWithTheCauseWhenASynchronizationFails() throws Exception {
    manager.begin();
    insert(a, 1);
    insert(b, 1);
    manager.registerInterposedSynchronization(callback("flush", () -> insert(b, 1), () -> {}));
    manager.registerInterposedSynchronization(callback("next"));

    assertThatThrownBy(manager::commit)
        .isInstanceOf(RollbackException.class)
        .rootCause()
        .isInstanceOf(SQLException.class);
    assertThat(calls).containsExactly("before flush", "after flush 4", "after next 4");
    assertThat(rows(a)).isEmpty();
  }

  @Test
  void tellsRolledBackUnknownAndHeuristicApart() throws Exception {
    other.vote = XAException.XA_RBINTEGRITY;
    assertThatThrownBy(() -> commitWithOther(true)).isInstanceOf(RollbackException.class);
    assertThat(rows(a)).isEmpty();

    other.vote = MemoryResource.XA_OK;
    other.error = XAException.XAER_RMFAIL;
    assertThatThrownBy(() -> commitWithOther(false)).isInstanceOf(SystemException.class);

    other.error = XAException.XA_HEURRB;
    assertThatThrownBy(() -> commitWithOther(true)).isInstanceOf(HeuristicMixedException.class);
    assertThat(calls)
        .filteredOn(it -> it.startsWith("after"))
        .containsExactly("after x 4", "after x 5", "after x 5");
  }

  private void commitWithOther(boolean withDatabase) throws Exception {
    manager.begin();
    manager.registerInterposedSynchronization(callback("x"));
    manager.getTransaction().enlistResource(other);
    if (withDatabase) {
      insert(a, 1);
    }
    manager.commit();
  }

  @Test
  void refusesAResourceThatNoResolverKnows() throws Exception {
    manager.begin();

    assertThatThrownBy(() -> manager.getTransaction().enlistResource(new MemoryResource()))
        .isInstanceOf(SystemException.class)
        .hasMessageContaining("no resolver");
    assertThatThrownBy(manager::commit).isInstanceOf(RollbackException.class);
  }

  @Test
  void doesNotGoOnInAutoCommitAfterAnotherThreadHasRolledBack() throws Exception {
    manager.begin();
    insert(b, 1);
    var transaction = manager.getTransaction();
    FutureTask<Boolean> rollback =
        new FutureTask<>(
            () -> {
              transaction.rollback();
              return true;
            });
    new Thread(rollback).start();
    rollback.get();

    assertThatThrownBy(() -> insert(b, 2)).isInstanceOf(SQLException.class);
    assertThatThrownBy(manager::commit).isInstanceOf(RollbackException.class);
    assertThat(rows(b)).isEmpty();
  }

  @Test
  void refusesAConnectionFromBeforeTheTransaction() throws Exception {
    try (Connection early = a.getConnection()) {
      manager.begin();

      assertThatThrownBy(() -> early.createStatement().execute("INSERT INTO t VALUES (1)"))
          .hasMessageContaining("outside of the transaction");
      manager.rollback();
    }
  }

  @Test
  void lendsNoMoreConnectionsThanItsMaximum() throws Exception {
    Connection only = b.getConnection();
    assertThatThrownBy(b::getConnection)
        .isInstanceOf(SQLTransientConnectionException.class)
        .hasMessageContaining("all 1 connections of data source 'b'");
    only.close();
    only.close();

    manager.begin();
    insert(b, 1);
    var suspended = manager.suspend();
    assertThatThrownBy(b::getConnection).isInstanceOf(SQLTransientConnectionException.class);
    suspended.commit();

    assertThat(rows(b)).containsExactly(1);
  }

  @Test
  void takesThePlaceBackFromATransactionThatTimesOutAndIsNotEnded() throws Exception {
    manager.begin();
    insert(b, 1);
    JakartaTransaction forgotten = manager.enter(null);

    forgotten.plain().expire();

    assertThat(rows(b)).isEmpty();
    forgotten.rollback();
    Connection only = b.getConnection();
    assertThatThrownBy(b::getConnection).isInstanceOf(SQLTransientConnectionException.class);
    only.close();
  }

  @Test
  void passesNothingOfABorrowerOnToTheNext() throws Exception {
    Connection first = b.getConnection();
    first.setAutoCommit(false);
    Statement statement = first.createStatement();
    statement.execute("INSERT INTO t VALUES (1)");
    statement.executeQuery("SELECT 1").getStatement().getConnection().close();

    assertThatThrownBy(() -> statement.execute("SELECT 1")).hasMessageContaining("closed");
    try (Connection second = b.getConnection()) {
      assertThat(second.getAutoCommit()).isTrue();
      second.setSchema("INFORMATION_SCHEMA");
    }
    run(b, "BEGIN; INSERT INTO t VALUES (2)");
    assertThat(rows(b)).isEmpty();
  }

  @Test
  void replacesAConnectionThatBrokeWhileItWasIdle() throws Exception {
    try (Connection killer = a.getConnection()) {
      insert(a, 1);
      killer
          .createStatement()
          .execute(
              "SELECT ABORT_SESSION(SESSION_ID) FROM INFORMATION_SCHEMA.SESSIONS"
                  + " WHERE SESSION_ID <> SESSION_ID()");

      assertThat(rows(a)).containsExactly(1);
    }
  }

  @Test
  void hasAnIsolationLevelForOneTransaction() throws Exception {
    assertThatThrownBy(() -> manager.begin(3, false)).hasMessageContaining("java.sql.Connection");

    manager.begin(Connection.TRANSACTION_SERIALIZABLE, false);
    try (Connection inside = b.getConnection()) {
      assertThat(inside.getTransactionIsolation()).isEqualTo(Connection.TRANSACTION_SERIALIZABLE);
    }
    manager.commit();

    try (Connection next = b.getConnection()) {
      assertThat(next.getTransactionIsolation()).isEqualTo(Connection.TRANSACTION_READ_COMMITTED);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "jdbc:h2:mem:shop;USER=app;MODE=MySQL;PASSWORD=secret, jdbc:h2:mem:shop;MODE=MySQL",
    "jdbc:mysql://127.0.0.1:PORT/shop?user=app&password=secret, jdbc:mysql://127.0.0.1:PORT/shop",
    "jdbc:mariadb://127.0.0.1:PORT/shop?user=app&password=secret&connectTimeout=7,"
        + " jdbc:mariadb://127.0.0.1:PORT/shop?connectTimeout=7"
  })
  void tellsItsUrlWithoutTheLogin(String url, String told) {
    String port = String.valueOf(Loopback.freePort());
    XADataSource driver = Database.source(url.replace("PORT", port));
    try (AtomicCommit own = AtomicCommit.builder(coordination).resource("c", driver).start()) {
      var source = new EnlistingDataSource(new JakartaTransactions(own, LONG), "c", 1, LONG);

      assertThat(source.getUrl()).isEqualTo(told.replace("PORT", port));
    }
  }

  @Test
  void tellsNoUrlWithAMaskedPassword() {
    XADataSource driver =
        Database.source(
            "jdbc:mariadb://127.0.0.1:" + Loopback.freePort() + "/shop?keyStorePassword=secret");
    // The driver masks its URL from its first attempt on.
    assertThatThrownBy(driver::getXAConnection).isInstanceOf(SQLException.class);
    try (AtomicCommit own = AtomicCommit.builder(coordination).resource("c", driver).start()) {
      var source = new EnlistingDataSource(new JakartaTransactions(own, LONG), "c", 1, LONG);

      assertThatThrownBy(source::getUrl).hasMessageContaining("give the migrations a URL");
    }
  }

  @Test
  void saysThatItIsClosed() {
    commit.close();

    assertThatThrownBy(a::getConnection).hasMessageContaining("is closed");
    assertThatThrownBy(manager::begin).isInstanceOf(SystemException.class);
  }
}

package io.github.multipaxos.commit;

import static io.github.multipaxos.commit.Application.Told.COMMITTED;
import static io.github.multipaxos.commit.LockCluster.LONG;
import static io.github.multipaxos.commit.LockCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.OutcomeUnknownException;
import io.github.multipaxos.PaxosException;
import io.github.multipaxos.testkit.process.PostgresProcess;
import java.io.ByteArrayInputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.FutureTask;
import javax.sql.XAConnection;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What is particular to PostgreSQL, which is the first database, and to its driver. */
@Tag("full")
@EnabledIf("isInstalled")
class PostgresTest extends TwoDatabases {

  PostgresTest() {
    super(
        LockCluster.Mode.EMBEDDED,
        () -> new Databases(new Postgres(PostgresProcess.programs().orElseThrow()), new H2()));
  }

  static boolean isInstalled() {
    return PostgresProcess.programs().isPresent();
  }

  @Test
  void theQueryOfTheManualShowsTheIdOfAPreparedBranch() throws Exception {
    String page = Files.readString(Path.of("../../docs/use/commit.md"));
    String query = page.split("```sql", -1)[1].split("```", -1)[0];
    BranchId branch = BranchId.of("0123456789ab-1-2", "manual:60").orElseThrow();
    XAConnection own = databases.first().source().getXAConnection();
    XAResource resource = own.getXAResource();
    resource.start(branch, XAResource.TMNOFLAGS);
    resource.end(branch, XAResource.TMSUCCESS);
    resource.prepare(branch);

    try (Connection connection = databases.first().connect();
        Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(query)) {
      assertThat(rows.next()).isTrue();
      assertThat(rows.getString("id")).isEqualTo("0123456789ab-1-2");
    } finally {
      resource.rollback(branch);
      own.close();
    }
  }

  @Test
  void aBranchTakesLargeObjects() throws SQLException {
    databases.first().execute("CREATE TABLE large (content OID)");
    int row = newRow();
    try (Transaction transaction = coordinator().insert(row, LONG)) {
      PreparedStatement insert =
          transaction.connection("first").prepareStatement("INSERT INTO large VALUES (?)");
      insert.setBlob(1, new ByteArrayInputStream(new byte[3]));
      insert.execute();
      transaction.commit();
    }
    check(row, COMMITTED);
    assertThat(databases.first().number("SELECT length(lo_get(content)) FROM large")).isEqualTo(3);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "COMMIT; SELECT pg_terminate_backend(pg_backend_pid())",
        "/* /* */ */ COMMIT",
        "COMMIT AND CHAIN; SELECT 1 / 0",
        "COMMIT; DO $$ BEGIN RAISE serialization_failure; END $$"
      })
  void aHiddenCommitIsNotCalledARollback(String sql) throws SQLException {
    int row = newRow();
    try (Transaction transaction = coordinator().insert(row, LONG)) {
      var _ = catchThrowable(() -> Application.execute(transaction, "first", sql));
      assertThatThrownBy(transaction::commit)
          .returns(ErrorCodes.HEURISTIC, it -> ((PaxosException) it).code());
    }
    assertThat(count(databases.first(), row)).isOne();
  }

  @Test
  void aRollbackThatHangsHidesNoCommitInSql() throws SQLException {
    Application it = coordinator();
    it.faults.stallAt("first.rollback.before");
    try (Transaction transaction = it.insert(newRow(), LONG)) {
      Application.execute(transaction, "first", "COMMIT");
      assertThatThrownBy(transaction::rollback)
          .returns(ErrorCodes.HEURISTIC, failure -> ((PaxosException) failure).code());
    }
  }

  @Test
  void aCommitInOnePhaseThatIsBrokenOffIsNotCalledARollback() throws Exception {
    Database server = databases.first();
    server.execute(
        """
        CREATE TABLE slow (id INT);
        CREATE FUNCTION nap() RETURNS trigger LANGUAGE plpgsql
          AS $$ BEGIN PERFORM pg_sleep(600); RETURN NULL; END $$;
        CREATE CONSTRAINT TRIGGER nap AFTER INSERT ON slow INITIALLY DEFERRED
          FOR EACH ROW EXECUTE FUNCTION nap()
        """);
    String sleepers = "SELECT count(*) FROM pg_stat_activity WHERE wait_event = 'PgSleep'";
    AtomicCommit commit = coordinator().commit;
    try (Transaction transaction = commit.begin(LONG)) {
      Application.execute(transaction, "first", "INSERT INTO slow VALUES (1)");
      Branch only = transaction.branch(commit.coordinator().resource("first"));
      var told = new FutureTask<>(transaction::commit, true);
      new Thread(told).start();
      eventually().until(() -> server.number(sleepers) == 1);

      only.abort(); // as the timer does

      assertThatThrownBy(told::get).hasCauseInstanceOf(OutcomeUnknownException.class);
    }
  }

  @Test
  void aBranchWithoutChangesThatAResolverIsCommittingIsNoDamage() throws SQLException {
    Application it = coordinator();
    it.faults.once(
        "first.commit.after",
        () -> {
          XAException busy = new XAException(XAException.XAER_RMERR);
          busy.initCause(new SQLException("the prepared transaction is busy", "55000"));
          throw busy;
        });
    int row = newRow();
    try (Transaction transaction = it.commit.begin(LONG)) {
      Application.execute(transaction, "first", "SELECT 1");
      Application.execute(transaction, "second", "INSERT INTO t VALUES (" + row + ")");
      transaction.commit();
    }
    assertThat(count(databases.second(), row)).isOne();
  }

  @Test
  void aReceiptHasTheTimelineOfItsPrepare() throws SQLException {
    Database server = databases.first();
    server.execute("CREATE FUNCTION public.pg_walfile_name(pg_lsn) RETURNS text RETURN '00000007'");
    JdbcLink link = JdbcLink.open(server.source(), any -> {});
    try {
      // As if a pooler had moved the connection to the server that has taken over.
      link.connection().createStatement().execute("SET search_path = public, pg_catalog");

      assertThat(link.beforePrepare().orElseThrow().timeline()).isEqualTo("7");
    } finally {
      link.close();
    }
  }
}

package io.github.multipaxos.commit;

import static io.github.multipaxos.commit.Application.Told.COMMITTED;
import static io.github.multipaxos.commit.LockCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.testkit.process.PostgresProcess;
import java.sql.SQLException;
import javax.sql.XAConnection;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The second database is a PostgreSQL from which branches vanish. */
@Tag("full")
@EnabledIf("isInstalled")
class FailoverTest extends TwoDatabases {

  FailoverTest() {
    super(
        LockCluster.Mode.EMBEDDED,
        () -> new Databases(new H2(), new Postgres(PostgresProcess.programs().orElseThrow())));
  }

  static boolean isInstalled() {
    return PostgresProcess.programs().isPresent();
  }

  private Postgres server() {
    return (Postgres) databases.second();
  }

  private void endByHand(boolean isCommit) throws SQLException, XAException {
    XAConnection operator = server().source().getXAConnection();
    XAResource xa = operator.getXAResource();
    if (isCommit) {
      xa.commit(xa.recover(XAResource.TMSTARTRSCAN)[0], false);
    } else {
      xa.rollback(xa.recover(XAResource.TMSTARTRSCAN)[0]);
    }
    operator.close();
  }

  /** Commits, and leaves the decision because the reply of the second database is lost. */
  private int commitUnconfirmed(String step) {
    Application coordinator = coordinator();
    coordinator.faults.at(step, Faults.error(XAException.XAER_RMFAIL));
    int row = newRow();
    assertThat(coordinator.write(row).join()).isEqualTo(COMMITTED);
    return row;
  }

  @Test
  void aBranchWhoseCommitWasLostIsNotRolledBack() throws Exception {
    Application coordinator = coordinator();
    eventually().until(() -> !entries(Failovers.PREFIX).isEmpty());
    int row = newRow();
    var told = stall(coordinator, row, "second.commit.before");
    server().replicate();
    coordinator.faults.wake();
    check(row, told.join());
    coordinator.die();
    server().failOver();

    resolver();

    awaitNote("failover: ");
    endByHand(true);
    check(row, COMMITTED);
  }

  @Test
  void aLostBranchIsReportedThoughItsIdIsUsedAgain() throws Exception {
    server().replicate();
    commitUnconfirmed("second.commit.after");
    server().failOver();
    for (int i = 0; i < 3; i++) {
      server().execute("INSERT INTO t VALUES (" + newRow() + ")");
    }

    resolver();

    awaitNote("heuristic: second");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aLostCommitWhoseDecisionIsDeletedIsReported(boolean wasResolverFaster) throws Exception {
    Pace quick = Application.QUICK; // but its resolver leaves the commit to the coordinator
    Pace pace =
        new Pace(quick.cleanUp(), quick.scan(), quick.standby(), LockCluster.LONG, quick.hang());
    Faults faults = new Faults();
    if (wasResolverFaster) {
      faults.at("second.commit.after", Faults.error(XAException.XAER_NOTA));
    }
    server().replicate();
    int row = newRow();
    check(row, start(2, PATIENT, pace, faults).write(row).join());

    server().failOver();

    awaitNote("heuristic: second");
  }

  @Test
  void aFailoverWithoutLossNeedsNoOperator() throws Exception {
    int committed = commitUnconfirmed("second.commit.after");
    Application coordinator = coordinator();
    coordinator.faults.at("second.prepare.after", Faults.error(XAException.XAER_RMFAIL));
    coordinator.faults.at("second.rollback.before", Faults.error(XAException.XAER_RMFAIL));
    int aborted = newRow();
    Application.Told told = coordinator.write(aborted).join();
    server().replicate();
    server().failOver();

    resolver();

    check(committed, COMMITTED);
    assertThat(check(aborted, told)).isFalse();
  }

  @Test
  void aResolverFindsOutARollbackByHand() throws Exception {
    commitUnconfirmed("second.commit.before");
    endByHand(false);

    resolver();

    awaitNote("heuristic: second rolled back");
  }
}

package io.github.multipaxos.commit;

import static io.github.multipaxos.commit.LockCluster.LONG;
import static io.github.multipaxos.commit.LockCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.Codec;
import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.OutcomeUnknownException;
import io.github.multipaxos.PaxosException;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.coordination.Config;
import io.github.multipaxos.coordination.Coordination;
import io.github.multipaxos.testkit.cluster.ClusterFixture;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The answers that the XA specification allows, and that real databases seldom give. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class XaRulesTest {

  private final LockCluster cluster = new LockCluster(LockCluster.Mode.EMBEDDED);
  private final Coordination observer = Coordination.over(cluster.client(1, TwoDatabases.PATIENT));
  private final Config<String> config = observer.config(Codec.strings());
  private final List<Application> applications = new ArrayList<>();
  private MemoryResource a;
  private MemoryResource b;
  private Application coordinator;

  @BeforeEach
  void start() {
    a = new MemoryResource();
    b = new MemoryResource();
    coordinator = start(Application.NO_RESOLVER, b);
    coordinator.faults.await("b.recover.after");
  }

  private Application start(Pace pace, MemoryResource second) {
    Faults faults = new Faults();
    Application application =
        new Application(
            cluster.client(1, TwoDatabases.PATIENT),
            pace,
            faults,
            it -> it.resource("a", a).resource("b", faults.wrap("b", second)));
    applications.add(application);
    return application;
  }

  @AfterEach
  void stop() {
    applications.forEach(Application::close);
    applications.clear();
    config.list("xa/").join().keySet().forEach(key -> config.delete(key).join());
  }

  @AfterAll
  void stopCluster() {
    observer.close();
    cluster.close();
  }

  private void commit() {
    try (Transaction transaction = coordinator.commit.begin(LONG)) {
      assertThat(transaction.enlist("a"))
          .isEqualTo(transaction.enlist("a"))
          .isNotEqualTo(transaction.enlist("b"));
      transaction.commit();
    }
  }

  private List<InDoubt> inDoubt() {
    return AtomicCommit.inDoubt(observer).join();
  }

  private void awaitNoDecision() {
    eventually().until(() -> config.list(Verdicts.OPEN).join().isEmpty());
  }

  @Test
  void aReadOnlyBranchHasNoSecondPhase() {
    b.vote = XAResource.XA_RDONLY;
    commit();
    a.vote = XAResource.XA_RDONLY;
    commit();

    assertThat(a.ends).containsExactly("commit");
    assertThat(coordinator.faults.count("b.commit.before")).isZero();
    assertThat(coordinator.faults.count("decide.before")).isOne();
  }

  @Test
  void aVoteAgainstRollsTheOthersBack() {
    b.vote = XAException.XA_RBINTEGRITY;

    assertThatThrownBy(this::commit)
        .hasMessageContainingAll("is rolled back", "'b'")
        .returns(ErrorCodes.VOTED_AGAINST, it -> ((PaxosException) it).code());

    eventually().untilAsserted(() -> assertThat(a.ends).containsExactly("rollback"));
  }

  @ParameterizedTest
  @ValueSource(ints = {XAException.XA_HEURRB, XAException.XA_HEURMIX, XAException.XA_HEURHAZ})
  void aHeuristicOutcomeStaysVisibleAfterTheResourceHasForgottenIt(int code) {
    b.error = code;

    assertThatThrownBy(this::commit)
        .isInstanceOf(OutcomeUnknownException.class)
        .hasMessageContaining("heuristic")
        .returns(ErrorCodes.HEURISTIC, it -> ((PaxosException) it).code());

    Application resolver = start(Application.QUICK, b);
    eventually()
        .until(
            () -> b.ends.contains("forget") && observer.locks(Coordinator.LOCKS).join().isEmpty());
    resolver.faults.awaitAgain("b.recover.after");
    assertThat(inDoubt())
        .singleElement()
        .matches(InDoubt::needsOperator)
        .asString()
        .contains("COMMIT", "heuristic: b");
  }

  @ParameterizedTest
  @ValueSource(
      ints = {
        XAException.XAER_RMFAIL,
        XAException.XA_RBCOMMFAIL,
        XAException.XA_RBOTHER,
        XAException.XA_RBTIMEOUT,
        XAException.XA_RBTRANSIENT
      })
  void aFailureIsNoVoteAgainst(int code) {
    b.vote = code;
    assertThatThrownBy(this::commit)
        .returns(ErrorCodes.RESOURCE_FAILED, it -> ((PaxosException) it).code());
  }

  @Test
  void aFailedCommitOfTheOnlyBranchIsNotReportedAsApplied() {
    a.error = XAException.XAER_RMFAIL;
    try (Transaction transaction = coordinator.commit.begin(LONG)) {
      transaction.enlist("a");
      assertThatThrownBy(transaction::commit)
          .returns(ErrorCodes.RESOURCE_FAILED, it -> ((PaxosException) it).code());
    }
  }

  @Test
  void aResolverReportsAHeuristicCommitOfWhatWasRolledBack() {
    a.vote = XAException.XA_RBROLLBACK;
    b.error = XAException.XAER_RMFAIL;
    assertThatThrownBy(this::commit).isInstanceOf(RejectedException.class);
    b.error = XAException.XA_HEURCOM;

    start(Application.QUICK, b);

    eventually().until(() -> b.ends.contains("forget"));
    assertThat(inDoubt()).singleElement().asString().contains("ABORT", "heuristic: b committed");
  }

  @Test
  void aHeuristicOutcomeThatAgreesIsNoDamage() {
    b.error = XAException.XA_HEURCOM;

    commit();

    assertThat(b.ends).containsExactly("forget");
    awaitNoDecision();
  }

  @Test
  void aCommitThatLostTheWorkIsReported() {
    b.error = XAException.XAER_RMERR;

    assertThatThrownBy(this::commit).isInstanceOf(OutcomeUnknownException.class);

    assertThat(inDoubt()).singleElement().matches(InDoubt::needsOperator);
  }

  @Test
  void aCommitThatFailsInSqlAndLeavesNoBranchIsReported() {
    coordinator.faults.at(
        "b.commit.before",
        () -> {
          b.prepared.clear();
          throw (XAException) new XAException(XAException.XAER_RMERR).initCause(new SQLException());
        });

    assertThatThrownBy(this::commit)
        .returns(ErrorCodes.HEURISTIC, it -> ((PaxosException) it).code());
  }

  @Test
  void scansShareWhatASupplierReturns() {
    Faults faults = new Faults();
    AtomicInteger sessions = new AtomicInteger();
    Supplier<XAResource> supplier =
        () -> {
          sessions.incrementAndGet();
          return faults.wrap("c", new MemoryResource());
        };
    applications.add(
        new Application(
            cluster.client(1, TwoDatabases.PATIENT),
            Application.QUICK,
            faults,
            it -> it.resource("c", supplier)));
    faults.awaitAgain("c.recover.after");
    assertThat(sessions).hasValue(1);

    faults.once("c.recover.before", Faults.error(XAException.XAER_RMFAIL));
    faults.awaitAgain("c.recover.after");

    assertThat(sessions).hasValue(2);
    eventually()
        .until(() -> config.list(Sighting.PREFIX).join().toString().contains("SCANNED - c"));
  }

  /** Nothing tells a plain resource from another of the same name, so the decision is closed. */
  @Test
  void aCommitIsRememberedAfterAScanOfTheWrongResource() {
    b.error = XAException.XA_RETRY;
    commit();
    commit();
    b.error = 0;
    start(Application.QUICK, new MemoryResource());
    awaitNoDecision();

    start(Application.QUICK, b);

    eventually().untilAsserted(() -> assertThat(b.ends).containsExactly("commit", "commit"));
  }

  @Test
  void aDecisionOfANewerReleaseIsLeftAlone() {
    coordinator.faults.at("decide.after", Faults.timeOut());
    coordinator.faults.at("read.before", Faults.timeOut());
    assertThatThrownBy(this::commit)
        .isInstanceOf(OutcomeUnknownException.class)
        .returns(ErrorCodes.COMMIT_UNCONFIRMED, it -> ((PaxosException) it).code());
    config.put(config.list(Verdicts.OPEN).join().firstKey(), "2 other").join();
    coordinator.die();

    start(Application.QUICK, b).faults.awaitAgain("b.recover.after");

    assertThat(b.prepared).hasSize(1);
    assertThat(inDoubt()).singleElement().asString().contains("unreadable");
  }

  /** A recovery keeps the entries, and changes the name of the cluster. */
  @Test
  void aMemberNoticesThatItsClusterHasAnotherName() throws IOException {
    try (Coordination member =
        Coordination.start(node -> ClusterFixture.alone(node).cluster("new"))) {
      Config<String> entries = member.config(Codec.strings());
      entries.put(History.KEY, "0123456789ab new").join();
      assertThat(History.of(member)).isEqualTo("0123456789ab");

      entries.put(History.KEY, "0123456789ab old").join();

      assertThat(History.of(member)).isNotEqualTo("0123456789ab").isEqualTo(History.of(member));
    }
  }

  @Test
  void badInputIsNamed() {
    AtomicCommit.Builder builder = AtomicCommit.builder(observer);
    assertThatThrownBy(builder::start).hasMessageContaining("resource(");
    assertThatThrownBy(() -> builder.resource("a b", a)).hasMessageContaining("'a b'");
    assertThatThrownBy(() -> builder.resource("a", a).resource("a", b))
        .hasMessageContaining("already");
    assertThatThrownBy(() -> coordinator.commit.begin(Duration.ZERO))
        .hasMessageContaining("positive");
    try (Transaction transaction = coordinator.commit.begin(LONG)) {
      assertThatThrownBy(() -> transaction.connection("a")).hasMessageContaining("enlist");
      coordinator.commit.close();
      assertThatThrownBy(transaction::commit).hasMessageContaining("closed");
    }
    assertThatThrownBy(() -> coordinator.commit.begin(LONG)).isInstanceOf(RejectedException.class);
  }
}

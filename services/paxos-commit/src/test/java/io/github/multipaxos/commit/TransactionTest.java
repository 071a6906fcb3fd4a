package io.github.multipaxos.commit;

import static io.github.multipaxos.commit.LockCluster.LONG;
import static io.github.multipaxos.commit.LockCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.Codec;
import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.OutcomeUnknownException;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.client.RefusedException;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import javax.transaction.xa.XAException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a coordinator does by itself, without a resolver and without a database. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class TransactionTest {

  private static final Pace NO_TIMER = new Pace(LONG, LONG, LONG, LONG, LONG);

  private final LockCluster cluster = new LockCluster(LockCluster.Mode.EMBEDDED);
  private MemoryResource a;
  private MemoryResource b;
  private Faults faults;
  private Application coordinator;

  @BeforeEach
  void createResources() {
    a = new MemoryResource();
    b = new MemoryResource();
    faults = new Faults();
  }

  private void start(LockCluster on, Pace pace) {
    coordinator =
        new Application(
            on.client(1, TwoDatabases.PATIENT),
            pace,
            faults,
            it -> it.resource("a", faults.wrap("a", a)).resource("b", faults.wrap("b", b)));
    faults.await("a.recover.after");
    faults.await("b.recover.after");
  }

  @AfterEach
  void stop() {
    coordinator.close();
  }

  @AfterAll
  void stopCluster() {
    cluster.close();
  }

  private String commit() {
    try (Transaction transaction = coordinator.commit.begin(LONG)) {
      transaction.enlist("a");
      transaction.enlist("b");
      transaction.commit();
      return Verdicts.OPEN + transaction.id();
    }
  }

  private Set<String> decisions() {
    return coordinator.coordination.config(Codec.strings()).list(Verdicts.OPEN).join().keySet();
  }

  @Test
  void theNextDecisionDeletesTheLast() {
    start(cluster, NO_TIMER);

    String first = commit();
    assertThat(decisions()).contains(first);
    String second = commit();

    assertThat(decisions()).contains(second).doesNotContain(first);
    assertThat(faults.count("delete.before")).isZero();
    coordinator.commit.close();
    eventually().until(() -> !decisions().contains(second));
  }

  @Test
  void membersThatCannotDeleteWithADecisionGetACommandForThat() {
    start(cluster, NO_TIMER);
    String first = commit();
    faults.once(
        "decide.before",
        () -> {
          throw RefusedException.invalid("upgrade all members first");
        });

    String second = commit();
    commit();

    assertThat(b.ends).containsExactly("commit", "commit", "commit");
    eventually().until(() -> !decisions().contains(first));
    assertThat(decisions()).as("it does not ask again at once").contains(second);
  }

  @ParameterizedTest
  @ValueSource(strings = {"b.start.before", "b.end.before", "b.prepare.before"})
  void aRejectionCarriesWhatTheDatabaseSaid(String step) {
    start(cluster, Application.NO_RESOLVER);
    SQLException said = new SQLException("duplicate key", "23505");
    faults.at(
        step,
        () -> {
          throw (XAException) new XAException(XAException.XAER_RMERR).initCause(said);
        });

    assertThatThrownBy(this::commit).isInstanceOf(RejectedException.class).cause().isSameAs(said);
  }

  @Test
  void anUnknownOutcomeCarriesItsCause() {
    start(cluster, Application.NO_RESOLVER);
    a.error = XAException.XAER_RMFAIL;
    try (Transaction transaction = coordinator.commit.begin(LONG)) {
      transaction.enlist("a");

      assertThatThrownBy(transaction::commit)
          .isInstanceOf(OutcomeUnknownException.class)
          .hasCauseInstanceOf(XAException.class);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"b.start.before", "b.end.before", "b.prepare.before", "b.prepare.after"})
  void anErrorOfADriverRollsBack(String step) {
    start(cluster, Application.NO_RESOLVER);
    Error error = new NoClassDefFoundError("a class of the driver");
    faults.once(
        step,
        () -> {
          throw error;
        });
    try (Transaction transaction = coordinator.commit.begin(LONG)) {
      transaction.enlist("a");
      try {
        transaction.enlist("b");
      } catch (NoClassDefFoundError | RejectedException e) {
        assertThat(step).contains("start");
      }

      assertThatThrownBy(transaction::commit)
          .isInstanceOf(RejectedException.class)
          .rootCause()
          .isSameAs(error);
    }

    faults.await("a.rollback.before");
    eventually().until(() -> a.prepared.isEmpty() && b.prepared.isEmpty());
  }

  @Test
  void anEndThatHangsKeepsNoOtherResourceLocked() throws SQLException {
    hangInEnd(() -> {});
  }

  @Test
  void closingDoesNotStopTheTimerOfAnEndThatHangs() throws SQLException {
    hangInEnd(() -> coordinator.commit.close());
  }

  private void hangInEnd(Runnable meanwhile) throws SQLException {
    start(cluster, Application.NO_RESOLVER);
    Transaction transaction = coordinator.beginBrief(it -> List.of("a", "b").forEach(it::enlist));
    faults.stallAt("a.end.before");
    var told = CompletableFuture.runAsync(transaction::commit, task -> new Thread(task).start());
    faults.await("a.end.before");
    meanwhile.run();

    faults.await("b.rollback.before");
    faults.wake();

    assertThatThrownBy(told::join).cause().isInstanceOf(RejectedException.class);
    assertThat(faults.count("a.prepare.before") + faults.count("b.prepare.before")).isZero();
  }

  /** Before the restore, a resolver may have found the lock ended, and rolled a branch back. */
  @Test
  @Tag("full")
  void aLockThatARestoreRevivesDecidesNothing(@TempDir Path directory) throws IOException {
    try (LockCluster servers = new LockCluster(LockCluster.Mode.REMOTE)) {
      start(servers, Application.NO_RESOLVER);
      faults.stallAt("b.prepare.after");
      var told = CompletableFuture.runAsync(this::commit, task -> new Thread(task).start());
      faults.await("b.prepare.after");
      var holder = coordinator.coordination.client().session();
      servers.node(1).backup(directory.resolve("backup")).join();

      servers.restore(directory.resolve("backup"), directory.resolve("data"));
      eventually().until(() -> holder.end().isPresent());
      faults.wake();

      assertThatThrownBy(told::join)
          .cause()
          .hasFieldOrPropertyWithValue("code", ErrorCodes.OTHER_CLUSTER);
      assertThat(a.ends).containsExactly("rollback");
      coordinator.close();
    }
  }
}

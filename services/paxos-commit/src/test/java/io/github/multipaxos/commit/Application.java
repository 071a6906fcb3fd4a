package io.github.multipaxos.commit;

import io.github.multipaxos.OutcomeUnknownException;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.client.PaxosClient;
import io.github.multipaxos.coordination.Coordination;
import io.github.multipaxos.coordination.proto.Event;
import io.github.multipaxos.coordination.proto.Reply;
import io.github.multipaxos.coordination.proto.Request;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** What one process of an application has: a client, an {@link AtomicCommit}, and its faults. */
final class Application implements AutoCloseable {

  enum Told {
    COMMITTED,
    ROLLED_BACK,
    UNKNOWN
  }

  static final Pace QUICK =
      new Pace(
          Duration.ofMillis(10),
          Duration.ofMillis(20),
          Duration.ofMillis(30),
          Duration.ofMillis(100),
          LockCluster.LONG);

  /** Scans once, so that the steps which a test sees are those of the coordinator. */
  static final Pace NO_RESOLVER =
      new Pace(
          QUICK.cleanUp(), LockCluster.LONG, LockCluster.LONG, LockCluster.LONG, LockCluster.LONG);

  final Faults faults;
  final Coordination coordination;
  final AtomicCommit commit;

  Application(
      PaxosClient<Request, Reply, Event> client,
      Pace pace,
      Faults faults,
      Consumer<AtomicCommit.Builder> resources) {
    this.faults = faults;
    this.coordination = Coordination.over(faults.wrap(client));
    AtomicCommit.Builder builder = AtomicCommit.builder(coordination).pace(pace);
    resources.accept(builder);
    this.commit = builder.start();
  }

  static void execute(Transaction transaction, String resource, String sql) throws SQLException {
    try (Statement statement = transaction.connection(resource).createStatement()) {
      statement.execute(sql);
    }
  }

  static void insert(Transaction transaction, int row) throws SQLException {
    execute(transaction, "first", "INSERT INTO t VALUES (" + row + ")");
    execute(transaction, "second", "INSERT INTO t VALUES (" + row + ")");
  }

  /** Begins a transaction that inserts a row into both databases. */
  Transaction insert(int row, Duration timeout) throws SQLException {
    Transaction transaction = commit.begin(timeout);
    try {
      insert(transaction, row);
      return transaction;
    } catch (SQLException e) {
      transaction.close();
      throw e;
    }
  }

  /** What a test does in a transaction before its time is up. */
  interface Work {
    void doIn(Transaction transaction) throws SQLException;
  }

  /**
   * Returns a transaction whose time will soon be up. If that happens before its work is done, the
   * machine is too slow for the timeout, and the next transaction gets twice as long.
   */
  Transaction beginBrief(Work work) throws SQLException {
    for (Duration timeout = Duration.ofMillis(300); ; timeout = timeout.multipliedBy(2)) {
      long deadlineNanos = Threads.after(timeout);
      Transaction transaction = null;
      try {
        transaction = commit.begin(timeout);
        work.doIn(transaction);
        return transaction;
      } catch (RejectedException | SQLException e) {
        if (!Threads.hasPassed(deadlineNanos)) {
          throw e;
        } else if (transaction != null) {
          transaction.close();
        }
      }
    }
  }

  /** Inserts a row into both databases, on another thread. */
  CompletableFuture<Told> write(int row) {
    return write(row, LockCluster.LONG);
  }

  CompletableFuture<Told> write(int row, Duration timeout) {
    return CompletableFuture.supplyAsync(
        () -> {
          try (Transaction transaction = insert(row, timeout)) {
            transaction.commit();
            return Told.COMMITTED;
          } catch (RejectedException | SQLException e) {
            return Told.ROLLED_BACK;
          } catch (OutcomeUnknownException e) {
            return Told.UNKNOWN;
          }
        },
        task -> new Thread(task).start());
  }

  /** Ends the session, which is all that the others notice of a death. */
  void die() {
    coordination.close();
  }

  @Override
  public void close() {
    faults.wake();
    commit.close();
    coordination.close();
  }
}

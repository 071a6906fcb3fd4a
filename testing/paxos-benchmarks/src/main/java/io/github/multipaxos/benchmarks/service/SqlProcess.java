package io.github.multipaxos.benchmarks.service;

import io.github.multipaxos.benchmarks.system.Completions;
import io.github.multipaxos.benchmarks.system.Driver;
import io.github.multipaxos.benchmarks.system.Workload;
import io.github.multipaxos.testkit.process.Answers;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.concurrent.BlockingDeque;
import java.util.concurrent.LinkedBlockingDeque;
import java.util.concurrent.Phaser;

/**
 * A process with the clients of PostgreSQL. Each request is one prepared statement that commits by
 * itself, so it takes one round trip.
 */
final class SqlProcess {

  /** The variable of the environment with the JDBC URL, which has a password. */
  static final String URL = "BENCHMARK_DATABASE";

  /** The table's constraint refuses an overdraft. One statement locks both rows in one order. */
  private static final String TRANSFER =
      "UPDATE accounts SET cents = cents + CASE id WHEN ? THEN ? ELSE ? END,"
          + " transfers = transfers + 1 WHERE id IN (?, ?) RETURNING id, cents";

  /** A repeated key violates the primary key, which undoes the transfer. */
  private static final String KEYED_TRANSFER =
      "WITH moved AS ("
          + TRANSFER
          + ") INSERT INTO keys SELECT ?, now(), array_agg(id), array_agg(cents) FROM moved"
          + " RETURNING ids, balances";

  private static final String READ = "SELECT owner, cents, transfers FROM accounts WHERE id = ?";

  /** The statements of each connection that no thread uses. The last one used is the first. */
  private final BlockingDeque<Statements> idle = new LinkedBlockingDeque<>();

  private record Statements(
      PreparedStatement transfer, PreparedStatement keyedTransfer, PreparedStatement read) {}

  private final String url;
  private int connections;

  private SqlProcess(String url) {
    this.url = url;
  }

  static String statementOf(Operation operation) {
    return switch (operation) {
      case TRANSFER -> TRANSFER;
      case KEYED_TRANSFER -> KEYED_TRANSFER;
      case READ, LEASE_READ -> READ;
    };
  }

  /** Opens connections only when a load needs them, because idle ones also cost the server. */
  private synchronized void connect(int needed) throws SQLException {
    for (; connections < needed; connections++) {
      Connection connection = DriverManager.getConnection(url + "&prepareThreshold=1");
      idle.add(
          new Statements(
              connection.prepareStatement(TRANSFER),
              connection.prepareStatement(KEYED_TRANSFER),
              connection.prepareStatement(READ)));
    }
  }

  /** The argument is the directory. */
  public static void main(String[] args) {
    Answers.serve(
        Path.of(args[0]),
        () -> {
          String url = System.getenv().getOrDefault(URL, "");
          return new Loads(() -> false, new SqlProcess(url)::driver);
        });
  }

  private Driver driver(Operation operation, Workload workload) {
    return new Driver() {
      @Override
      public void propose(long startNanos, int operations) {
        if (Thread.currentThread() instanceof Caller caller) {
          caller.continueAt(startNanos); // It has completed one request, so no thread must wake.
        } else {
          try {
            connect(operations);
          } catch (SQLException e) {
            throw new IllegalStateException(
                "PostgreSQL refused a connection: " + e.getMessage(), e);
          }
          // Starting a thread takes long beside busy ones, so all begin together.
          Phaser gate = new Phaser(1);
          for (int i = 0; i < operations; i++) {
            new Caller(operation, workload.proposals(), startNanos, gate).start();
          }
          gate.arrive();
        }
      }

      @Override
      public void read(long startNanos, int operations) {
        throw new UnsupportedOperationException("a point read is an operation of its own");
      }
    };
  }

  /** Holds one connection, and sends requests for as long as each completion asks for another. */
  private final class Caller extends Thread {
    private final Operation operation;
    private final Completions completions;
    private final Phaser gate;
    private long startNanos;
    private boolean hasRequest = true;

    Caller(Operation operation, Completions completions, long startNanos, Phaser gate) {
      this.gate = gate;
      this.operation = operation;
      this.completions = completions;
      this.startNanos = startNanos;
    }

    void continueAt(long nanos) {
      startNanos = nanos;
      hasRequest = true;
    }

    @Override
    public void run() {
      gate.awaitAdvance(0);
      try {
        Statements statements = idle.takeFirst();
        try {
          while (hasRequest) {
            hasRequest = false;
            send(statements, operation);
            completions.completed(startNanos, 1);
          }
        } finally {
          idle.addFirst(statements);
        }
      } catch (SQLException | InterruptedException e) {
        completions.failed(1, e);
      }
    }
  }

  private static void send(Statements statements, Operation operation) throws SQLException {
    PreparedStatement statement =
        switch (operation) {
          case TRANSFER -> withAnyTransfer(statements.transfer());
          case KEYED_TRANSFER -> {
            statements.keyedTransfer().setString(6, ServiceBank.anyKey());
            yield withAnyTransfer(statements.keyedTransfer());
          }
          case READ, LEASE_READ -> {
            statements.read().setLong(1, ServiceBank.anyAccount());
            yield statements.read();
          }
        };
    try (ResultSet rows = statement.executeQuery()) {
      if (!rows.next()) {
        throw new SQLException("an account is missing");
      }
    }
  }

  private static PreparedStatement withAnyTransfer(PreparedStatement statement)
      throws SQLException {
    ServiceBank.Transfer transfer = ServiceBank.anyTransfer();
    statement.setLong(1, transfer.from());
    statement.setLong(2, -transfer.cents());
    statement.setLong(3, transfer.cents());
    statement.setLong(4, transfer.from());
    statement.setLong(5, transfer.to());
    return statement;
  }
}

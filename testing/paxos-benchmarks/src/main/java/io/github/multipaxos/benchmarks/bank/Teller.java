package io.github.multipaxos.benchmarks.bank;

import io.github.multipaxos.OutcomeUnknownException;
import io.github.multipaxos.RejectedException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicReference;

/** Moves money from an account in the first database to the same account in the second. */
final class Teller {

  static final String FIRST = "first";
  static final String SECOND = "second";

  private final String debit;
  private final String credit;
  private final Map<Integer, Pause> pauses = new ConcurrentHashMap<>();
  private final Map<Integer, CompletableFuture<Told>> answers = new ConcurrentHashMap<>();

  Teller(String firstTable, String secondTable) {
    debit = "UPDATE " + firstTable + " SET balance = balance - 1 WHERE id = ?";
    credit = "UPDATE " + secondTable + " SET balance = balance + 1 WHERE id = ?";
  }

  private void transfer(Coordinator coordinator, int account) throws Exception {
    coordinator.transact(
        connections -> {
          update(connections.to(FIRST), debit, account);
          update(connections.to(SECOND), credit, account);
        });
  }

  private static void update(Connection connection, String sql, int account) throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      statement.setInt(1, account);
      if (statement.executeUpdate() != 1) {
        throw new SQLException("there is no account " + account);
      }
    }
  }

  /** Begins a transfer, and returns true when it is paused, or false if it has failed before. */
  boolean begin(Coordinator coordinator, int account, Step step) {
    Pause pause = new Pause(step);
    CompletableFuture<Told> answer = new CompletableFuture<>();
    pauses.put(account, pause);
    answers.put(account, answer);
    Runnable transfer =
        () -> {
          Pauses.applyToThisThread(pause);
          try {
            transfer(coordinator, account);
            answer.complete(Told.COMMITTED);
          } catch (OutcomeUnknownException e) {
            answer.complete(Told.UNKNOWN);
          } catch (RejectedException | SQLException e) {
            System.err.println("the transfer of account " + account + " failed: " + e);
            answer.complete(Told.ROLLED_BACK);
          } catch (Exception e) {
            answer.completeExceptionally(e);
          } finally {
            pause.resume();
          }
        };
    new Thread(transfer, "transfer-" + account).start();
    return pause.reached().join();
  }

  void resume() {
    pauses.values().forEach(Pause::resume);
    pauses.clear();
  }

  Told told(int account) {
    return Objects.requireNonNull(answers.get(account), "no such transfer")
        .getNow(Told.NOTHING_YET);
  }

  /** Runs clients in closed loops, each on the account of its number, and counts the transfers. */
  Instance.Load load(Coordinator coordinator, int clients, Duration duration)
      throws InterruptedException, ExecutionException {
    long startNanos = System.nanoTime();
    AtomicReference<String> failure = new AtomicReference<>("");
    List<Callable<Long>> loops = new ArrayList<>();
    for (int client = 0; client < clients; client++) {
      int account = client;
      loops.add(
          () -> {
            long count = 0;
            do {
              try {
                transfer(coordinator, account);
                count++;
              } catch (RejectedException | OutcomeUnknownException | SQLException e) {
                failure.compareAndSet("", e.toString());
              }
            } while (System.nanoTime() - startNanos < duration.toNanos());
            return count;
          });
    }
    ExecutorService threads = Executors.newFixedThreadPool(clients);
    try {
      long total = 0;
      for (Future<Long> loop : threads.invokeAll(loops)) {
        total += loop.get();
      }
      return new Instance.Load(
          total, System.nanoTime() - startNanos, Objects.requireNonNull(failure.get()));
    } finally {
      threads.shutdown();
    }
  }
}

package io.github.multipaxos.system.tables;

import io.github.multipaxos.Moment;
import io.github.multipaxos.PaxosException;
import io.github.multipaxos.client.CallOptions;
import io.github.multipaxos.client.ClientOptions;
import io.github.multipaxos.client.PaxosClient;
import io.github.multipaxos.client.remote.RemoteClient;
import io.github.multipaxos.replica.Replica;
import io.github.multipaxos.replica.TableMachine;
import io.github.multipaxos.request.Command;
import io.github.multipaxos.request.Query;
import io.github.multipaxos.table.Deadlines;
import io.github.multipaxos.table.Table;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Scanner;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;

/**
 * Counts the payments of each client, and the receipts that a timer issues for them. It also runs
 * on the jar of the last release, so it may use only such newer API as {@code EarlierRelease}
 * undoes.
 */
final class Till extends TableMachine<Till.State, Till.Request, Object> {

  record State(Table<String, Long> paid, Table<String, Long> receipts, Deadlines<Pay> due) {}

  sealed interface Request {}

  /** Returns the number of the client's payments. */
  record Pay(String client, long number) implements Request, Command<Till, Long> {
    @Override
    public Long applyTo(Till till, Moment at) {
      till.state().due().schedule(this, at.timeMillis() + 2000);
      return till.state().paid().merge(client, 1L, Long::sum);
    }
  }

  record Fail() implements Request, Command<Till, Long> {
    @Override
    public Long applyTo(Till till, Moment at) {
      throw new IllegalStateException("a bug");
    }
  }

  record Receipts(String client) implements Request, Query<State, Long> {
    @Override
    public Long readFrom(State state, Moment at) {
      return state.receipts().getOrDefault(client, 0L);
    }
  }

  Till() {
    onDue(State::due, (pay, at) -> state().receipts().merge(pay.client(), 1L, Long::sum));
  }

  public static void main(String[] settings) throws Exception {
    Depot.serve(Replica.start(new Till(), Depot.settings(settings)));
  }

  /** Pays until its input ends, and throws at a wrong answer. Arguments: a name and the servers. */
  static final class Client {
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private Client() {}

    public static void main(String[] args) {
      String name = args[0];
      var end =
          CompletableFuture.supplyAsync(
              () -> new Scanner(System.in, StandardCharsets.UTF_8).hasNext());
      var options = ClientOptions.defaults().withTimeout(PATIENCE).withTtl(PATIENCE);
      try (var client =
          RemoteClient.builder(new Till().service()).options(options).seeds(args[1]).start()) {
        long paid = 0;
        while (!end.isDone()) {
          pay(client, name, ++paid);
          pay(client, name, (paid + 1) / 2); // a repetition, mostly from before a restart
          System.out.println("PAID " + paid);
          LockSupport.parkNanos(50_000_000);
        }
        long receipts;
        do {
          LockSupport.parkNanos(50_000_000);
          receipts = client.call(new Receipts(name)).join();
        } while (receipts < paid);
        expect(paid, receipts);
        Throwable failure = client.call(new Fail()).handle((result, e) -> e).join();
        System.out.println(
            failure.getClass().getSimpleName() + " " + ((PaxosException) failure).code());
      }
    }

    private static void pay(PaxosClient<?, ?, ?> client, String name, long number) {
      expect(
          number,
          client
              .call(
                  new Pay(name, number),
                  CallOptions.defaults().withKey(name + number, Duration.ofDays(1)))
              .join());
    }

    private static void expect(long expected, long actual) {
      if (actual != expected) {
        throw new AssertionError(actual + ", expected " + expected);
      }
    }
  }
}

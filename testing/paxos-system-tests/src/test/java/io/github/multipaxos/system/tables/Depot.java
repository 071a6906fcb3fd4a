package io.github.multipaxos.system.tables;

import io.github.multipaxos.Moment;
import io.github.multipaxos.PaxosException;
import io.github.multipaxos.client.ClientOptions;
import io.github.multipaxos.client.PaxosClient;
import io.github.multipaxos.client.remote.RemoteClient;
import io.github.multipaxos.replica.Replica;
import io.github.multipaxos.replica.TableMachine;
import io.github.multipaxos.table.Deadlines;
import io.github.multipaxos.table.Table;
import io.github.multipaxos.text.Settings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A service whose requests can exhaust each resource. */
final class Depot extends TableMachine<Depot.State, Depot.Request, Depot.Result> {

  private static final Pattern WORDS = Pattern.compile("(\\w|\\s)*");

  enum Op {
    ADD,
    CLEAR,
    COUNT,
    MATCH,
    LINK,
    FOLLOW,
    RECURSE,
    LOOP,
    ALLOCATE,
    CANCEL,
    ROWS,
    SIZE,
    PARKED,
    SLEEP;

    Request of(long number) {
      return new Request(this, number, /* isTimer= */ false);
    }

    Request inTimer() {
      return new Request(this, 0, /* isTimer= */ true);
    }
  }

  record Request(Op op, long number, boolean isTimer) {}

  record Result(long number, Map<Long, String> rows) {
    Result(long number) {
      this(number, Map.of());
    }
  }

  /** The calls are counted in texts of one length, so that counting does not add to the tables. */
  record State(
      Table<Long, String> rows,
      Table<Long, Long> parents,
      Table<Op, String> calls,
      Deadlines<Op> timers) {}

  Depot() {
    onDue(State::timers, (op, at) -> apply(op.of(0), at));
  }

  @Override
  public Result apply(Request request, Moment at) {
    Op op = request.op();
    long number = request.number();
    if (request.isTimer()) {
      state().timers().schedule(op, at.timeMillis());
      return new Result(0);
    }
    long calls = calls(op) + 1;
    state().calls().put(op, "%010d".formatted(calls));
    switch (op) {
      case ADD -> {
        for (long i = 0; i < number; i++) {
          state().rows().put((long) state().rows().size(), "x".repeat(4000));
        }
      }
      case CLEAR -> state().rows().clear();
      case COUNT -> {}
      case LINK -> state().parents().put(number, number);
      case LOOP -> {
        while (true) {
          LockSupport.park();
        }
      }
      case ALLOCATE -> {
        List<byte[]> all = new ArrayList<>();
        while (all.size() < Integer.MAX_VALUE) {
          all.add(new byte[4 << 20]);
        }
      }
      default -> {
        return query(request, at);
      }
    }
    return new Result(calls);
  }

  @Override
  public Result query(Request request, Moment at) {
    long number = request.number();
    return switch (request.op()) {
      case ROWS -> new Result(0, state().rows().headMap(number));
      case SIZE -> new Result(state().rows().size());
      case PARKED -> new Result(state().timers().parked().size());
      case MATCH -> new Result(WORDS.matcher("x".repeat((int) number)).matches() ? number : 0);
      case FOLLOW -> new Result(ancestors(number));
      case RECURSE -> new Result(recurse(number));
      case SLEEP ->
          new CompletableFuture<Result>()
              .completeOnTimeout(new Result(number), number, TimeUnit.SECONDS)
              .join();
      default -> new Result(calls(request.op()));
    };
  }

  private long calls(Op op) {
    return Long.parseLong(state().calls().getOrDefault(op, "0"));
  }

  private long ancestors(long child) {
    Long parent = state().parents().get(child);
    return parent == null ? 0 : 1 + ancestors(parent);
  }

  private static long recurse(long depth) {
    return depth == 0 ? 0 : 1 + recurse(depth - 1);
  }

  public static void main(String[] settings) throws Exception {
    serve(Replica.start(new Depot(), settings(settings)));
  }

  /** Parses words of the form {@code key=value}. The last value of a key counts. */
  static Settings settings(String... words) {
    Map<String, Object> all = new HashMap<>();
    Stream.of(words).map(it -> it.split("=", 2)).forEach(it -> all.put(it[0], it[1]));
    return Settings.of(all);
  }

  static void serve(Replica<?, ?, ?> replica) throws InterruptedException {
    var _ = replica.whenReady().thenRun(() -> System.out.println("READY"));
    replica.awaitStop().ifPresent(System.out::println);
    System.exit(1);
  }

  /** Returns a client that is patient enough for new JVMs on a busy machine. */
  static PaxosClient<Request, Result, Object> connect(String servers) {
    Duration patience = Duration.ofMinutes(2);
    return RemoteClient.builder(new Depot().service())
        .options(ClientOptions.defaults().withTimeout(patience).withTtl(patience))
        .seeds(servers)
        .start();
  }

  /** Waits for a request, and returns {@code OK}, or the code and the message of its failure. */
  static String outcome(CompletableFuture<?> request) {
    try {
      request.join();
      return "OK";
    } catch (CompletionException e) {
      return ((PaxosException) e.getCause()).code() + " " + e.getCause();
    }
  }
}

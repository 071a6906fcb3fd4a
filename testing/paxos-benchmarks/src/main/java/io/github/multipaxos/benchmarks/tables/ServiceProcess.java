package io.github.multipaxos.benchmarks.tables;

import io.github.multipaxos.MembershipEdit;
import io.github.multipaxos.client.CallOptions;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Role;
import io.github.multipaxos.replica.Replica;
import io.github.multipaxos.testkit.process.Answers;
import io.github.multipaxos.testkit.process.Line;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntFunction;
import java.util.function.LongPredicate;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * A process with one member of each of the {@link Services}. The first leads, and runs the loads.
 */
final class ServiceProcess implements Answers {

  private static final int ACCOUNTS = 10_000;
  private static final int ROWS_PER_COMMAND = 2000;

  /** It is short, so that a turn also pays for removing keys. */
  private static final Duration RETENTION = Duration.ofMillis(500);

  private final int id;
  private final Replica<Services.State, Services.Request, Object> typed;
  private final Replica<Services.State, Services.Old, Long> untyped;
  private final AtomicLong delivered = new AtomicLong();
  private @Nullable Replica<Services.State, Services.Deposit, Long> migrating;

  private ServiceProcess(Path directory, int id, String members) throws IOException {
    this.id = id;
    typed = Replica.start(new Services.Typed(), id, members, directory.resolve("member-" + id));
    untyped = Replica.builder(new Services.Untyped()).node(typed.host().group("untyped")).start();
    var _ =
        typed.deliver(Services.State::outbox, (batch, grant) -> delivered.addAndGet(batch.size()));
  }

  /** The arguments are the directory, the id of the member, and all members. */
  public static void main(String[] args) {
    Path directory = Path.of(args[0]);
    Answers.serve(
        directory, () -> new ServiceProcess(directory, Integer.parseInt(args[1]), args[2]));
  }

  @Override
  public Line answer(Line request) throws IOException, InterruptedException {
    if (request.verb().equals("renew")) { // A group can migrate only once.
      if (migrating != null) {
        migrating.close();
      }
      migrating =
          Replica.builder(new Services.Migrating())
              .node(typed.host().group(request.text("group")))
              .start();
      return Line.of("figures");
    }
    for (Replica<?, ?, ?> replica :
        migrating == null ? List.of(typed, untyped) : List.of(migrating)) {
      replica.whenReady().join();
      if (id != 1 && replica.node().details().role() == Role.LEADER) {
        replica.node().transferLeadership(NodeId.of(1)).join();
      }
    }
    IntFunction<CompletableFuture<?>> exec =
        it -> untyped.client().exec(new Services.Old(it, 1, false));
    IntFunction<CompletableFuture<?>> call =
        it -> typed.client().call(new Services.Add(it, 1, false));
    return switch (request.verb()) {
      case "yield" -> Line.of("figures");
      case "fill" -> fill(request.count("rows"));
      case "exec" -> run(request, exec, null);
      case "call" -> run(request, call, null);
      case "key" ->
          run(
              request,
              it ->
                  typed
                      .client()
                      .call(
                          new Services.Add(it, 1, false),
                          CallOptions.defaults().withKey(randomKey(), RETENTION)),
              null);
      case "outbox" -> run(request, it -> typed.client().call(new Services.Add(it, 1, true)), null);
      case "scan" ->
          run(request, exec, () -> untyped.client().query(new Services.Old(0, 0, false)));
      case "typed-scan" -> run(request, call, () -> typed.client().call(new Services.Sum()));
      case "migrate" -> migrate(request, Objects.requireNonNull(migrating));
      default -> throw new IllegalArgumentException("unknown request " + request);
    };
  }

  private static String randomKey() {
    return new UUID(ThreadLocalRandom.current().nextLong(), ThreadLocalRandom.current().nextLong())
        .toString();
  }

  private Line fill(int rows) {
    for (int first = 0; first < rows; first += ROWS_PER_COMMAND) {
      int count = Math.min(ROWS_PER_COMMAND, rows - first);
      typed.propose(new Services.Add(first, count, false)).join();
      untyped.propose(new Services.Old(first, count, false)).join();
    }
    return Line.of("figures");
  }

  /** Fills a table, and runs a load first alone, and then for as long as the migration takes. */
  private Line migrate(Line request, Replica<Services.State, Services.Deposit, Long> replica)
      throws InterruptedException {
    int rows = request.count("rows");
    for (int first = 0; first < rows; first += ROWS_PER_COMMAND) {
      replica.propose(new Services.Deposit(first, Math.min(ROWS_PER_COMMAND, rows - first))).join();
    }
    Supplier<CompletableFuture<?>> write =
        () ->
            replica
                .client()
                .call(new Services.Deposit(ThreadLocalRandom.current().nextInt(rows), 1));
    Line alone = run(request, _ -> write.get(), null);

    replica.node().changeMembers(MembershipEdit::upgrade).join();
    long began = System.nanoTime();
    CompletableFuture<Long> ended = new CompletableFuture<>();
    LongStream.Builder latencies = LongStream.builder();
    List<CompletableFuture<?>> loops = new ArrayList<>();
    for (int i = 0; i < request.count("window"); i++) {
      loops.add(repeat(write, now -> ended.isDone(), latencies, new CompletableFuture<>()));
    }
    while (!replica.read(it -> it.balances().hasMigrated(2, rows - 1)).join()) {
      Thread.sleep(10);
    }
    ended.complete(System.nanoTime() - began);
    loops.forEach(CompletableFuture::join);
    long[] sorted = latencies.build().sorted().toArray();
    return alone
        .with("nanos", ended.join())
        .with("migrating-rate", sorted.length * 1_000_000_000L / ended.join())
        .with("migrating-p99", p99(sorted));
  }

  private static long p99(long[] sorted) {
    return sorted[(int) (sorted.length * 0.99)];
  }

  private Line run(
      Line request,
      IntFunction<CompletableFuture<?>> write,
      @Nullable Supplier<CompletableFuture<?>> scan)
      throws InterruptedException {
    long millis = request.number("millis");
    long endNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
    LongPredicate isOver = now -> now - endNanos >= 0;
    LongStream.Builder latencies = LongStream.builder();
    List<CompletableFuture<?>> loops = new ArrayList<>();
    delivered.set(0);
    if (scan != null) {
      loops.add(repeat(scan, isOver, LongStream.builder(), new CompletableFuture<>()));
    }
    for (int i = 0; i < request.count("window"); i++) {
      loops.add(
          repeat(
              () -> write.apply(ThreadLocalRandom.current().nextInt(ACCOUNTS)),
              isOver,
              latencies,
              new CompletableFuture<>()));
    }
    loops.forEach(CompletableFuture::join);
    long rows = delivered.get();
    long[] sorted = latencies.build().sorted().toArray();
    while (!typed.read(it -> it.outbox().isEmpty()).join()) {
      Thread.sleep(50);
    }
    if (request.verb().equals("key")) { // The next load must not pay for the remaining keys.
      Thread.sleep(RETENTION.toMillis() + 1500);
    }
    return Line.of("figures")
        .with("rate", sorted.length * 1000L / millis)
        .with("delivered", rows * 1000 / millis)
        .with("p99", p99(sorted));
  }

  /** Sends one request after the other until the end, and notes their latencies. */
  private static CompletableFuture<?> repeat(
      Supplier<CompletableFuture<?>> send,
      LongPredicate isOver,
      LongStream.Builder latencies,
      CompletableFuture<Boolean> done) {
    long began = System.nanoTime();
    var _ =
        send.get()
            .handle(
                (result, failure) -> {
                  long now = System.nanoTime();
                  synchronized (latencies) {
                    latencies.add(now - began);
                  }
                  if (failure != null) {
                    return done.completeExceptionally(failure);
                  }
                  return isOver.test(now)
                      ? done.complete(true)
                      : repeat(send, isOver, latencies, done);
                });
    return done;
  }
}

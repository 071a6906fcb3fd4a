import io.github.multipaxos.Codec;
import io.github.multipaxos.client.ClientOptions;
import io.github.multipaxos.coordination.*;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.*;

/** A remote client that holds a lock, and a rival that waits for it. */
public class RemoteLock implements AutoCloseable {
  private static final Duration LONG = Duration.ofMinutes(1);

  private final String name;
  private final Coordination holder;
  private final Coordination rival;
  private final Permit permit;
  private final CompletableFuture<Optional<Permit>> queued;
  private final BlockingQueue<String> watched = new LinkedBlockingQueue<>();
  private int round;

  /** Takes the lock, and lets the rival queue for it. */
  public RemoteLock(String servers, String name) {
    this.name = name;
    holder = connect(servers);
    rival = connect(servers);
    permit = holder.lock(name).withOwner("holder").acquire(LONG).join().orElseThrow();
    queued = rival.lock(name).withOwner("rival").acquire(Duration.ofHours(1));
    rival
        .config(Codec.strings())
        .watch(name + "/round", (key, entry) -> entry.ifPresent(it -> watched.add(it.value())));
    while (holder.locks(name).join().get(0).waiterCount() == 0) {
      Check.that("the rival waits", !queued.isDone());
    }
  }

  private static Coordination connect(String servers) {
    ClientOptions options = ClientOptions.defaults().withTtl(LONG).withTimeout(LONG);
    return Coordination.connect(it -> it.seeds(servers).options(options).stayWithFirstSeed());
  }

  /** Uses the lock, and checks that a newcomer at this server sees it and cannot take it. */
  public void check(String server) throws InterruptedException {
    String value = Integer.toString(++round);
    holder.config(Codec.strings()).ifHeld(permit).put(name + "/round", value).join();
    String seen;
    do { // a watch that reloads delivers the last value again
      seen = watched.poll(1, TimeUnit.MINUTES);
      Check.that("the watch delivers", seen != null);
    } while (!seen.equals(value));

    try (Coordination newcomer = connect(server)) {
      Config<String> config = newcomer.config(Codec.strings());
      Check.that("the lock is taken", newcomer.lock(name).acquire(Duration.ZERO).join().isEmpty());
      Check.fails(
          "a write with another token",
          NotHeldException.class,
          () -> config.ifHeld(Long.MAX_VALUE).put(name + "/round", "stale").join());
      Check.equal("the entry", value, config.get(name + "/round").join().orElseThrow().value());
      LockInfo lock = newcomer.locks(name).join().get(0);
      Check.equal(
          "the tokens",
          List.of(permit.token()),
          lock.holders().stream().map(LockInfo.Claimant::token).toList());
      Check.equal(
          "the waiters",
          List.of("rival"),
          lock.waiters().stream().map(LockInfo.Claimant::owner).toList());
    }
    Check.that("the permit is valid", permit.isValid() && !permit.lost().isDone());
    Check.that("the rival waits", !queued.isDone());
  }

  /** Releases the lock, which the rival then gets. */
  public void handOver() throws Exception {
    Check.that("the rival waits", !queued.isDone());
    Check.that("the permit was held", permit.release().join());
    Permit next = queued.get(1, TimeUnit.MINUTES).orElseThrow();
    Check.that("tokens rise", next.token() > permit.token());
  }

  @Override
  public void close() {
    rival.close();
    holder.close();
  }
}

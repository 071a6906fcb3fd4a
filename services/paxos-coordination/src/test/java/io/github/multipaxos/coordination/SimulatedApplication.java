package io.github.multipaxos.coordination;

import static io.github.multipaxos.coordination.SimulatedWorld.MILLIS;
import static io.github.multipaxos.coordination.SimulatedWorld.SECONDS;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Grant;
import io.github.multipaxos.OutcomeUnknownException;
import io.github.multipaxos.PaxosException;
import io.github.multipaxos.Registration;
import io.github.multipaxos.client.ClientOptions;
import io.github.multipaxos.client.logic.ClientClock;
import io.github.multipaxos.client.logic.Futures;
import io.github.multipaxos.client.logic.LinkedClient;
import io.github.multipaxos.testkit.simulation.RandomSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** One process that uses every recipe at random, through the real client logic. */
final class SimulatedApplication {

  /** Its holders write the counter outside the cluster. */
  private static final String OUTSIDE = "outside";

  /** Its holders write with {@code ifHeld}. */
  private static final String GUARD = "guard";

  private static final String POOL = "pool";
  private static final int POOL_PERMITS = 2;
  private static final List<String> NAMES = List.of(OUTSIDE, GUARD, POOL);
  static final String ELECTION = "election";
  static final String WORKERS = "workers/";

  private final SimulatedWorld world;
  private final ClientProcess process;
  private final SimulatedLink link;
  private final RandomSource random;
  private final Duration ttl;
  private final boolean callsBackAtOnce;
  private final Coordination coordination;
  private final Config<String> config;
  private final List<CheckedListener> listeners = new ArrayList<>();
  private final SortedMap<String, RegisteredEntry> registered = new TreeMap<>();
  private @Nullable Registration campaign;
  private @Nullable Grant term;
  private Optional<Leader> leader = Optional.empty();
  private long leaderToken;
  private int registrations;

  /** The acquisitions that have neither failed nor been closed. */
  private int wanted;

  SimulatedApplication(SimulatedWorld world, int number, RandomSource random) {
    this.world = world;
    this.random = random;
    this.process = new ClientProcess(world, number, random.fork());
    this.link = new SimulatedLink(world, process, random.fork());
    this.ttl = Duration.ofMillis(random.between(1000, 6000));
    this.callsBackAtOnce = random.chance(0.5);
    Executor later = task -> process.after(random.below(5 * MILLIS), task);
    ClientOptions options =
        ClientOptions.defaults()
            .withTtl(ttl)
            .withGrace(Duration.ofSeconds(random.pick(List.of(1, 5, 45))))
            .withExecutor(callsBackAtOnce ? Runnable::run : later);
    // A task that had a thread would block, so each one returns at once and leaves a timer.
    this.coordination =
        new Coordination(
            LinkedClient.start(link, options, process, random::nextLong),
            null,
            process,
            Runnable::run);
    this.config = coordination.config(Codec.strings());
  }

  void start() {
    process.run(
        () -> {
          watch(random.pick(List.of("", CounterCheck.PREFIX, WORKERS)));
          coordination.election(ELECTION).watch(this::onLeader);
          act();
        });
  }

  private void act() {
    if (world.isCalm()) {
      return;
    }
    switch (random.below(12)) {
      case 0 -> toggleCampaign();
      case 1 -> toggleRegistration();
      case 2, 3 -> swap();
      case 4 -> writeAnyhow();
      default -> {
        if (wanted < 4) {
          acquireAnyhow();
        }
      }
    }
    process.after(random.tailed(0, 400 * MILLIS), this::act);
  }

  /** Injects one fault into this process or its link. */
  void suffer() {
    long nanos = random.below(2 * ttl.toNanos());
    switch (random.below(8)) {
      case 0 -> {
        world.mark("client killed");
        process.die();
      }
      case 1, 2 -> link.cut(nanos);
      case 3 -> process.run(link::failOver);
      case 4 -> {
        world.mark("client slept");
        process.sleep(nanos);
      }
      default -> {
        world.mark(nanos > ttl.toNanos() ? "client paused beyond its ttl" : "client paused");
        process.pause(nanos);
      }
    }
  }

  private void acquireAnyhow() {
    Duration timeout =
        switch (random.below(5)) {
          case 0 -> Duration.ZERO;
          case 1 -> Duration.ofNanos(random.between(1, 50 * MILLIS));
          case 2 -> Duration.ofNanos(random.between(1, 3 * SECONDS));
          default -> ClientClock.FOREVER;
        };
    CompletableFuture<?> permit = acquire(random.pick(NAMES), timeout, () -> {});
    if (random.chance(0.2)) {
      process.after(
          random.tailed(0, random.chance(0.5) ? 3 * MILLIS : SECONDS), () -> permit.cancel(false));
    }
  }

  private CompletableFuture<?> acquire(String name, Duration timeout, Runnable otherwise) {
    wanted++;
    Duration delay = Duration.ofMillis(random.chance(0.2) ? 1500 : 0);
    CompletableFuture<Optional<Permit>> permit =
        name.equals(POOL)
            ? coordination.semaphore(name, POOL_PERMITS).withLockDelay(delay).acquire(timeout)
            : coordination.lock(name).withLockDelay(delay).acquire(timeout);
    Consumer<String> onNothing =
        why -> {
          world.mark("acquisition " + why);
          wanted--;
          otherwise.run();
        };
    when(
        permit,
        it -> it.ifPresentOrElse(this::use, () -> onNothing.accept("timed out")),
        failure -> onNothing.accept(permit.isCancelled() ? "cancelled" : "failed"));
    return permit;
  }

  private void use(Permit permit) {
    // Through an executor, a permit may fall into jeopardy on its way here.
    world.require(
        !callsBackAtOnce || permit.isValid(),
        "Q4",
        () -> process + " is given an invalid " + permit);
    world.grants.add(permit.name(), permit.name().equals(POOL) ? POOL_PERMITS : 1, permit, process);
    Runnable release =
        () ->
            work(
                () -> {
                  permit.close();
                  world.grants.remove(permit);
                  wanted--;
                });
    // Nothing asks whether the permit is valid: the tokens alone must protect the counters.
    switch (permit.name()) {
      case OUTSIDE -> work(() -> addOutside(permit, release));
      case GUARD -> work(() -> addGuarded(permit, release));
      default -> release.run();
    }
  }

  private void work(Runnable then) {
    boolean isLong = !world.isCalm() && random.chance(0.1);
    process.after(random.tailed(0, isLong ? 2 * SECONDS : 30 * MILLIS), then);
  }

  private void addOutside(Permit permit, Runnable then) {
    OptionalLong count = world.counters.read(permit.token());
    work(
        () -> {
          count.ifPresent(it -> world.counters.write(permit.token(), it + 1));
          then.run();
        });
  }

  private void addGuarded(Permit permit, Runnable then) {
    when(
        config.get(CounterCheck.GUARDED),
        entry -> {
          String value = world.counters.next(entry, permit.token());
          work(
              () ->
                  report(
                      value,
                      guardedBy(permit).put(CounterCheck.GUARDED, value),
                      version -> true,
                      then));
        },
        failure -> then.run());
  }

  /**
   * A client itself refuses a permit that it knows to be lost. A token that outlives its permit
   * leaves that to the cluster. A successor may hold old tokens again, so it gets none.
   */
  private Config<String> guardedBy(Permit permit) {
    if (world.isReplaced() || !random.chance(0.1)) {
      return config.ifHeld(permit);
    }
    permit.close();
    return config.ifHeld(permit.token());
  }

  private void swap() {
    when(
        config.get(CounterCheck.SWAPPED),
        entry -> {
          String value = world.counters.next(entry);
          long version = entry.map(Versioned::version).orElse(0L);
          report(
              value,
              config.compareAndSet(CounterCheck.SWAPPED, version, value),
              OptionalLong::isPresent,
              () -> {});
        },
        failure -> {});
  }

  private <T> void report(
      String value, CompletableFuture<T> write, Predicate<T> isApplied, Runnable then) {
    when(
        write,
        result -> {
          world.counters.onOutcome(value, isApplied.test(result));
          then.run();
        },
        failure -> {
          if (failure instanceof NotHeldException) {
            world.mark("fenced off by ifHeld");
          }
          if (!(failure instanceof OutcomeUnknownException)) {
            world.counters.onOutcome(value, false);
          }
          then.run();
        });
  }

  private void writeAnyhow() {
    String key = "any/" + random.below(3);
    CompletableFuture<?> write =
        switch (random.below(3)) {
          case 0 -> config.delete(key);
          case 1 -> config.put(key, "lasting");
          default ->
              config.expiringAfter(Duration.ofMillis(random.between(1, 3000))).put(key, "brief");
        };
    when(write, result -> {}, failure -> {});
  }

  private void watch(String prefix) {
    CheckedListener listener = new CheckedListener(world, prefix);
    listeners.add(listener);
    process.afterEachTask(listener::check);
    config.watch(prefix, listener);
  }

  private void toggleRegistration() {
    if (registered.size() > random.below(3)) {
      Objects.requireNonNull(registered.remove(registered.firstKey())).close();
    } else {
      String key = WORKERS + process + "/" + ++registrations;
      registered.put(key, config.register(key, "here"));
    }
  }

  private void toggleCampaign() {
    if (campaign == null) {
      campaign = coordination.election(ELECTION).campaign(process.toString(), this::lead);
    } else if (random.chance(0.5)) {
      campaign.close();
      campaign = null;
    }
  }

  private void lead(Grant grant) {
    world.require(grant.isValid(), "Q4", () -> process + " leads with an invalid grant");
    if (term != null) {
      world.require(!term.isValid(), "Q3", () -> process + " has two terms at once");
      world.grants.remove(term);
    }
    term = grant;
    world.grants.add(ELECTION, 1, grant, process);
    if (!world.isCalm()) {
      process.after(random.tailed(0, 2 * SECONDS), grant::close);
    }
  }

  private void onLeader(Optional<Leader> next) {
    leader = next;
    next.ifPresent(
        it -> {
          long before = leaderToken;
          leaderToken = it.token();
          world.require(
              it.token() > before || world.isFormer(it.token()),
              "Q6",
              () -> process + " is told of " + it + " after token " + before);
        });
  }

  /** Checks invariant Q7: a future fails only in the ways that are documented. */
  private <T> void when(
      CompletableFuture<T> future, Consumer<T> onSuccess, Consumer<Throwable> onFailure) {
    Futures.when(
        future,
        this::unswallowed,
        onSuccess,
        failure -> {
          world.require(
              failure instanceof PaxosException
                  || failure instanceof NotHeldException
                  || future.isCancelled(),
              "Q7",
              () -> "an operation of " + process + " fails with " + failure);
          onFailure.accept(failure);
        });
  }

  private void unswallowed(Runnable callback) {
    try {
      callback.run();
    } catch (RuntimeException e) {
      world.require(false, "Q7", () -> process + " throws " + e);
    }
  }

  /** Takes each permit once more, which a permit that nobody knows of would prevent. */
  void finish() {
    wanted++;
    process.run(
        () -> {
          wanted--;
          NAMES.forEach(this::insist);
          watch("");
        });
  }

  private void insist(String name) {
    var _ = acquire(name, ClientClock.FOREVER, () -> insist(name));
  }

  /** Returns what this process still waits for, or is wrong about. */
  Optional<String> unfinished(Optional<Leader> elected) {
    if (wanted > 0) {
      return Optional.of(process + " still wants " + wanted + " permits of " + world.locks());
    }
    if (!leader.equals(elected)) {
      return Optional.of(process + " takes " + leader + " for the leader, which is " + elected);
    }
    if (elected.filter(it -> it.value().equals(process.toString())).isPresent()
        && (term == null || !term.isValid())) {
      return Optional.of(process + " is elected, and does not lead");
    }
    return listeners.stream().flatMap(it -> it.difference().stream()).findFirst();
  }

  boolean isCandidate() {
    return campaign != null;
  }

  Set<String> registeredKeys() {
    return registered.keySet();
  }

  ClientProcess process() {
    return process;
  }
}

package io.github.multipaxos.testkit.simulation;

import io.github.multipaxos.Codec;
import io.github.multipaxos.StateMachine;
import io.github.multipaxos.session.OwningStateMachine;
import io.github.multipaxos.testkit.simulation.engine.Servers;
import io.github.multipaxos.testkit.simulation.engine.Workload;
import io.github.multipaxos.watch.Feed;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs a cluster of real nodes in virtual time, with a state machine of yours. The seed determines
 * the faults: messages are lost, disks fail, processes crash, and clocks are wrong. Afterwards the
 * cluster must recover. The simulation checks its invariants with knowledge that no single node
 * has.
 *
 * <pre>{@code
 * Simulation.of(3, Counter::new)
 *     .commands(Codec.longs(), random -> random.between(1, 9))
 *     .digest(Counter::total)
 *     .seed(42)
 *     .run();
 * }</pre>
 *
 * <p>A simulation finds these defects of a state machine: replicas that give different results or
 * end in different states, exceptions, and snapshots that fail or do not restore the state. Every
 * run ends by restoring snapshots into new and used state machines. These must have the same
 * digests as the original, give the same results, and, if their own snapshot has other content,
 * have the same fields apart from {@code transient} ones.
 *
 * <p>An {@link OwningStateMachine}, such as a {@code ServiceMachine}, runs as in an {@code
 * Endpoint}: its commands arrive in sessions, which are closed or expire, {@code onTime} is called
 * before each command and at its deadlines, and its feed is watched. It needs neither {@link
 * #wakeUp} nor {@link #feed}. Pass the codecs of its service to {@link #results} and {@link
 * #events}.
 *
 * <p>The state must be in memory. For a {@link io.github.multipaxos.DiskState}, use {@link
 * io.github.multipaxos.testkit.disk.DiskStateCheck}.
 *
 * <p>The simulated nodes log nothing; a failure shows their last warnings. Immutable; each method
 * returns a changed copy. A run uses one thread, and several runs may execute at the same time.
 *
 * @param <M> the state machine
 * @param <C> the command type
 * @param <R> the result type
 */
public final class Simulation<M extends StateMachine<C, R>, C, R> {

  private final Supplier<M> machine;
  private final @Nullable Codec<C> codec;
  private final @Nullable Function<RandomSource, C> command;
  private final Function<? super M, ?> digest;
  private final SeedLine line;
  private final @Nullable Faults faults;
  private final Plan.ReadPlan<C, R> reads;
  private final RunObserver<C, R> observer;
  private final Parts<C, R> parts;

  /** What only some simulations have. */
  private record Parts<C, R>(
      List<Plan.WakeUp<C, R>> wakeUps,
      List<Plan.Watched<C, R>> watched,
      @Nullable Function<Servers<StateMachine<C, R>, C, R>, Workload> workload,
      @Nullable Codec<R> results,
      @Nullable Codec<?> events) {}

  private Simulation(
      Supplier<M> machine,
      @Nullable Codec<C> codec,
      @Nullable Function<RandomSource, C> command,
      Function<? super M, ?> digest,
      SeedLine line,
      @Nullable Faults faults,
      Plan.ReadPlan<C, R> reads,
      RunObserver<C, R> observer,
      Parts<C, R> parts) {
    this.machine = machine;
    this.codec = codec;
    this.command = command;
    this.digest = digest;
    this.line = line;
    this.faults = faults;
    this.reads = reads;
    this.observer = observer;
    this.parts = parts;
  }

  /**
   * Returns a simulation of 1 to 60 nodes, each with its own state machine; 0 lets the seed choose
   * the number of nodes.
   */
  public static <M extends StateMachine<C, R>, C, R> Simulation<M, C, R> of(
      int nodes, Supplier<M> machine) {
    return new Simulation<>(
        machine,
        null,
        null,
        any -> "",
        SeedLine.of(1).withNodes(nodes),
        null,
        new Plan.ReadPlan<>(random -> null, (any, nothing) -> null),
        new RunObserver<>() {},
        new Parts<>(List.of(), List.of(), null, null, null));
  }

  /**
   * Sets the codec and the commands that clients propose. Required.
   *
   * <p>If a command of a {@code TableMachine} throws an exception, the library undoes it as in
   * production. The run does not fail, and null is recorded as the result.
   */
  public Simulation<M, C, R> commands(Codec<C> codec, Function<RandomSource, C> command) {
    return new Simulation<>(machine, codec, command, digest, line, faults, reads, observer, parts);
  }

  /**
   * Sets the codec of results, such as {@code service.replies()}. The run fails unless the result
   * of each command and {@linkplain #reads read} is encoded and comes back equal. Like sessions,
   * the simulation uses {@link Codec#withNulls}.
   */
  public Simulation<M, C, R> results(Codec<R> results) {
    Objects.requireNonNull(results, "results(…) needs a codec, which is null");
    return with(
        new Parts<>(parts.wakeUps(), parts.watched(), parts.workload(), results, parts.events()));
  }

  /**
   * Sets the codec of events, such as {@code service.events()}, and checks each event of the
   * {@linkplain #feed feeds} as {@link #results} checks a result.
   */
  public Simulation<M, C, R> events(Codec<?> events) {
    Objects.requireNonNull(events, "events(…) needs a codec, which is null");
    return with(
        new Parts<>(parts.wakeUps(), parts.watched(), parts.workload(), parts.results(), events));
  }

  /**
   * Sets how states are compared: by a value with {@code equals} that is equal for equal states.
   */
  public Simulation<M, C, R> digest(Function<? super M, ?> digest) {
    return new Simulation<>(machine, codec, command, digest, line, faults, reads, observer, parts);
  }

  /**
   * Sets what clients read without proposing it. Only needed if an {@link #observer} uses the
   * answers.
   *
   * @param read draws a command that changes nothing, and names what is read
   * @param peek answers such a command from the state machine
   */
  @SuppressWarnings("unchecked") // the plan passes only state machines of this simulation
  public Simulation<M, C, R> reads(
      Function<RandomSource, C> read, BiFunction<? super M, C, R> peek) {
    Plan.ReadPlan<C, R> changed =
        new Plan.ReadPlan<>(read::apply, (any, what) -> peek.apply((M) any, what));
    return new Simulation<>(
        machine, codec, command, digest, line, faults, changed, observer, parts);
  }

  /**
   * Adds a source of deadlines, as {@code PaxosNode.Builder.wakeUp} does. When the cluster is
   * healthy and idle, the run fails if a deadline of the next 20 seconds stays overdue. An {@link
   * #observer} sees each of these commands as an operation of client -1, with an unknown outcome.
   */
  @SuppressWarnings("unchecked") // the plan passes only state machines of this simulation
  public Simulation<M, C, R> wakeUp(ToLongFunction<? super M> deadlineMillis, C command) {
    Objects.requireNonNull(deadlineMillis, "wakeUp(…) needs a deadline, which is null");
    Objects.requireNonNull(command, "wakeUp(…) needs a command, which is null");
    List<Plan.WakeUp<C, R>> wakeUps = new ArrayList<>(parts.wakeUps());
    wakeUps.add(new Plan.WakeUp<>(any -> deadlineMillis.applyAsLong((M) any), command));
    return with(
        new Parts<>(wakeUps, parts.watched(), parts.workload(), parts.results(), parts.events()));
  }

  /**
   * Adds a feed, as {@code PaxosNode.Builder.feed} does, and watches it on every node. The run
   * fails unless each watch gets the same events, whole and in order, or a gap. Events are compared
   * with {@code equals}.
   *
   * @param feed returns the feed of a state machine; the same one at every call
   * @param prefixes further prefixes to watch, besides the empty one
   */
  @SuppressWarnings("unchecked") // the plan passes only state machines of this simulation
  public Simulation<M, C, R> feed(Function<? super M, ? extends Feed<?>> feed, String... prefixes) {
    Objects.requireNonNull(feed, "feed(…) needs a function, which is null");
    List<Plan.Watched<C, R>> watched = new ArrayList<>(parts.watched());
    Stream.concat(Stream.of(""), Stream.of(prefixes))
        .forEach(prefix -> watched.add(new Plan.Watched<>(any -> feed.apply((M) any), prefix)));
    return with(
        new Parts<>(parts.wakeUps(), watched, parts.workload(), parts.results(), parts.events()));
  }

  /** Sets what creates clients with logic of their own, once for each run. */
  @SuppressWarnings("unchecked") // the plan passes only state machines of this simulation
  Simulation<M, C, R> workload(Function<Servers<M, C, R>, Workload> workload) {
    return with(
        new Parts<>(
            parts.wakeUps(),
            parts.watched(),
            any -> workload.apply((Servers<M, C, R>) any),
            parts.results(),
            parts.events()));
  }

  private Simulation<M, C, R> with(Parts<C, R> changed) {
    return new Simulation<>(
        machine, codec, command, digest, line, faults, reads, observer, changed);
  }

  /** Sets the seed, which determines everything that is not set otherwise. */
  public Simulation<M, C, R> seed(long seed) {
    return like(line.withSeed(seed));
  }

  /** Sets how long faults are injected, in virtual time. The default is one minute. */
  public Simulation<M, C, R> duration(Duration duration) {
    return like(line.withDuration(duration));
  }

  /**
   * Sets how many clients each node has on average, and how long each waits between two operations.
   */
  public Simulation<M, C, R> clients(int perNode, Duration thinkTime) {
    return like(line.withClients(perNode, thinkTime));
  }

  /** Sets what the nodes run on. */
  public Simulation<M, C, R> tier(Tier tier) {
    return like(line.withTier(tier));
  }

  /** Excludes kinds of fault, whatever the seed draws. */
  public Simulation<M, C, R> without(Fault... kinds) {
    Set<Fault> without = EnumSet.noneOf(Fault.class);
    without.addAll(Set.of(kinds));
    return like(line.withWithout(without));
  }

  /** Sets everything that a line contains. */
  public Simulation<M, C, R> like(SeedLine line) {
    return new Simulation<>(machine, codec, command, digest, line, faults, reads, observer, parts);
  }

  /** Sets the faults, instead of drawing them from the seed. */
  public Simulation<M, C, R> faults(Faults faults) {
    return new Simulation<>(machine, codec, command, digest, line, faults, reads, observer, parts);
  }

  /** Sets the observer of the run. */
  public Simulation<M, C, R> observer(RunObserver<C, R> observer) {
    return new Simulation<>(machine, codec, command, digest, line, faults, reads, observer, parts);
  }

  /** Returns the run as one line. */
  public SeedLine line() {
    return line;
  }

  /**
   * Runs the simulation.
   *
   * <p>To repeat a run that has failed, replace {@code seed(…)} with the call {@code
   * like(SeedLine.parse("…"))} from its description.
   *
   * @throws SimulationFailure if an invariant is violated; its message has the line that replays
   *     the run, a smaller run that fails in the same way, and the last events
   */
  public Report run() {
    RunResult outcome = attempt();
    if (outcome.finding().isPresent()) {
      Finding smallest = shrink(outcome.finding().get());
      String code = "    simulation.like(SeedLine.parse(\"";
      Finding found = outcome.finding().get();
      throw found
          .failure()
          .explained(
              found.describe(code, "\")).run()")
                  + "\n\nthe smallest run found that fails in the same way:\n"
                  + smallest.describe(code, "\")).run()"));
    }
    return outcome.report();
  }

  /**
   * The outcome of a run.
   *
   * @param report the statistics up to the end of the run
   * @param finding the failure, if the run failed
   */
  public record RunResult(Report report, Optional<Finding> finding) {}

  /** Runs the simulation, and returns a failure instead of throwing it. */
  public RunResult attempt() {
    M first = machine.get();
    AtomicReference<@Nullable M> unused = new AtomicReference<>(first);
    Plan<C, R> plan = plan(() -> Objects.requireNonNullElseGet(unused.getAndSet(null), machine));
    return first instanceof OwningStateMachine
        ? attempt(new Run<>(ServicePlan.of(plan, first)))
        : attempt(new Run<>(plan));
  }

  private RunResult attempt(Run<?, ?> run) {
    try {
      run.run();
      return new RunResult(run.report(), Optional.empty());
    } catch (SimulationFailure e) {
      return new RunResult(run.report(), Optional.of(Finding.of(run, line, e)));
    }
  }

  /** Searches for a smaller run that fails in the same way. Takes up to 80 runs. */
  public Finding shrink(Finding found) {
    return new Shrinker(smaller -> like(smaller).attempt().finding(), found).smallest();
  }

  @SuppressWarnings("unchecked") // the plan passes only state machines of this simulation
  private Plan<C, R> plan(Supplier<M> machines) {
    if (codec == null || command == null) {
      throw new IllegalArgumentException("a simulation needs commands(…) before it is run");
    }
    Function<? super StateMachine<C, R>, Object> digestOf =
        any -> Objects.requireNonNull(digest.apply((M) any), "a digest must not be null");
    RoundTrip checkResult = RoundTrip.of(parts.results());
    Plan.ReadPlan<C, R> checkedReads =
        new Plan.ReadPlan<>(
            reads.command(),
            (StateMachine<C, R> any, C read) -> {
              R result = reads.peek().apply(any, read);
              if (read != null) {
                checkResult.check(result, () -> "the result of the read " + read);
              }
              return result;
            });
    return new Plan<>(
        new Plan.Application<>(
            machines,
            codec,
            command,
            digestOf,
            checkedReads,
            parts.wakeUps(),
            parts.watched(),
            checkResult,
            RoundTrip.of(parts.events())),
        line,
        faults,
        observer,
        parts.workload());
  }
}

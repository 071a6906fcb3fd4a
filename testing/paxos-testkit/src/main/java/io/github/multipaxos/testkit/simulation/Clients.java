package io.github.multipaxos.testkit.simulation;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Consistency;
import io.github.multipaxos.OutcomeUnknownException;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.model.Bytes;
import io.github.multipaxos.node.host.SteppedNode;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Simulates clients that propose and read on any node until {@link #stop} is called. Apart from
 * bursts, each client has one operation in flight.
 *
 * @param <C> the command type
 * @param <R> the result type
 */
final class Clients<C, R> {

  /**
   * From this seed on, some commands are urgent. The seeds that {@code Simulate} takes from the
   * clock are above it, and the recorded ones below, so that those keep their runs.
   */
  static final long FIRST_URGENT_SEED = 179_900_000_000_000L;

  private static final int URGENT_ONE_IN = 5;
  private static final long MILLIS = 1_000_000;
  private static final double READS = 0.25;
  private static final int BURST = 40;

  private final World<C, R> world;
  private final RandomSource random;
  private final double burstDegree;
  private boolean isOver;

  Clients(World<C, R> world, RandomSource random) {
    this.world = world;
    this.random = random;
    this.burstDegree = world.faults().degree(Fault.BURST);
  }

  void start() {
    int clients = world.plan().line().clients() * world.size();
    for (int client = 0; client < clients; client++) {
      think(client, anyNode());
    }
  }

  private SimulatedNode<C, R> anyNode() {
    return random.pick(world.nodes());
  }

  /** Stops all clients. Operations in flight are still answered. */
  void stop() {
    isOver = true;
  }

  private void think(int client, SimulatedNode<C, R> at) {
    if (!isOver) {
      world
          .timeline()
          .after(random.tailed(0, world.plan().thinkNanos()), () -> request(client, at));
    }
  }

  private void request(int client, SimulatedNode<C, R> at) {
    SimulatedNode<C, R> next = random.chance(0.1) ? anyNode() : at;
    SimulatedProcess<C, R> process = at.process().orElse(null);
    if (isOver) {
      return;
    }
    if (process == null) {
      think(client, anyNode());
      return;
    }
    int more = random.chance(0.02 * burstDegree) ? BURST : 0;
    for (int i = 0; i < more; i++) {
      requestOnce(client, process, ok -> {});
    }
    requestOnce(client, process, ok -> think(client, ok ? next : anyNode()));
  }

  private void requestOnce(int client, SimulatedProcess<C, R> process, Consumer<Boolean> whenDone) {
    boolean isShort = random.chance(0.2 * burstDegree);
    Duration timeout = Duration.ofNanos(random.between(1, isShort ? 100 : 5000) * MILLIS);
    if (random.chance(READS)) {
      read(client, process, timeout, whenDone);
    } else {
      C command = world.plan().application().command().apply(random);
      propose(client, process, command, timeout, whenDone);
    }
  }

  /** Proposes a command, and checks the answer. */
  void propose(
      int client,
      SimulatedProcess<C, R> process,
      C command,
      Duration timeout,
      Consumer<Boolean> whenDone) {
    var unused = submit(client, process, command, timeout, whenDone);
  }

  /** Works like {@link #propose}, and returns the outcome. */
  CompletableFuture<PlacedResult<R>> submit(
      int client,
      SimulatedProcess<C, R> process,
      C command,
      Duration timeout,
      Consumer<Boolean> whenDone) {
    requirePreserved(command);
    OperationTracker.TrackedOperation operation = begin(client, command);
    world.reference().onProposed(operation.number(), command);
    SteppedNode<NumberedCommand<C>, PlacedResult<R>> node = process.node();
    boolean isUrgent =
        world.plan().line().seed() >= FIRST_URGENT_SEED && operation.number() % URGENT_ONE_IN == 0;
    if (isUrgent) {
      world.coverage().mark("urgent command");
    }
    CompletableFuture<PlacedResult<R>> outcome =
        node.propose(new NumberedCommand<>(operation.number(), command), timeout, isUrgent, null)
            .whenComplete(
                completing(
                    operation,
                    whenDone,
                    placed -> {
                      world.operations().onAnswered(operation, placed.place());
                      noteAnswered();
                      world.observer().onAnswer(operation.number(), placed.result(), nanos());
                    }));
    process.wake();
    return outcome;
  }

  /**
   * Checks invariant U2: a command is equal to itself after it was encoded and decoded. This can be
   * checked only if equality is by value, that is, if two decoded copies are equal to each other.
   */
  private void requirePreserved(C command) {
    Codec<C> codec = world.plan().application().codec();
    Bytes bytes = Bytes.wrap(codec.encode(command));
    C copy = codec.decode(bytes.buffer());
    SimulationFailure.require(
        copy.equals(command) || !copy.equals(codec.decode(bytes.buffer())),
        "U2",
        "the codec does not preserve a command: %s becomes %s",
        command,
        copy);
  }

  private OperationTracker.TrackedOperation begin(int client, @Nullable C command) {
    OperationTracker.TrackedOperation operation = world.operations().begin();
    world.observer().onRequest(operation.number(), client, command, nanos());
    return operation;
  }

  private long nanos() {
    return world.timeline().nanos();
  }

  private void read(
      int client, SimulatedProcess<C, R> process, Duration timeout, Consumer<Boolean> whenDone) {
    Consistency consistency = drawConsistency();
    int floor = floorOf(consistency, process);
    Plan.ReadPlan<C, R> reads = world.plan().application().reads();
    C what = reads.command().apply(random);
    OperationTracker.TrackedOperation operation = begin(client, what);
    CompletableFuture<PlacedResult<R>> seen =
        process
            .node()
            .read(
                consistency,
                at ->
                    new PlacedResult<>(
                        process.stateMachine().requirePlaces(at),
                        reads.peek().apply(process.stateMachine().machine(), what)),
                timeout,
                false);
    seen.whenComplete(
        completing(
            operation,
            whenDone,
            placed -> {
              if (consistency == Consistency.LINEARIZABLE || consistency == Consistency.LEASE) {
                world.operations().onRead(operation, placed.place());
                noteAnswered();
                world.observer().onAnswer(operation.number(), placed.result(), nanos());
              } else { // may miss commands that other clients have answers to
                world.operations().onStaleRead(operation, floor, placed.place());
                world.observer().onUnknown(operation.number(), nanos());
              }
            }));
    process.planApply();
    process.wake();
  }

  private Consistency drawConsistency() {
    if (random.chance(0.1)) {
      return Consistency.LOCAL;
    }
    if (world.config().leaseDuration().isZero() || random.chance(0.2)) {
      return Consistency.LINEARIZABLE;
    }
    return random.chance(0.7)
        ? Consistency.LEASE
        : Consistency.atMostStale(Duration.ofNanos(random.tailed(0, 500 * MILLIS)));
  }

  /**
   * Returns how many commands a read that starts now must see because of its staleness bound, or 0
   * if it has no such bound.
   */
  private int floorOf(Consistency consistency, SimulatedProcess<C, R> process) {
    return consistency instanceof Consistency.AtMostStale stale
        ? world.pastAnswers().placesBy(nanos() - process.trueNanos(stale.age().toNanos()))
        : 0;
  }

  private void noteAnswered() {
    world.pastAnswers().note(nanos(), world.operations().answeredPlaces());
  }

  private <T> BiConsumer<T, @Nullable Throwable> completing(
      OperationTracker.TrackedOperation operation,
      Consumer<Boolean> whenDone,
      Consumer<T> onAnswer) {
    return (answer, error) ->
        world.guard(
            () -> {
              if (error == null) {
                onAnswer.accept(answer);
              } else if (error instanceof RejectedException rejected) {
                world.coverage().mark("rejected " + rejected.code());
                world.operations().onRejected(operation);
                world.observer().onRejected(operation.number(), nanos());
              } else if (error instanceof OutcomeUnknownException unknown) {
                world.coverage().mark("unknown " + unknown.code());
                world.operations().onUnknown(operation);
                world.observer().onUnknown(operation.number(), nanos());
              } else if (error instanceof SimulationFailure found) {
                throw found;
              } else {
                throw new SimulationFailure(
                    "I12", "operation " + operation.number() + " fails with " + error, error);
              }
              whenDone.accept(error == null);
            });
  }
}

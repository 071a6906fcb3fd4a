package io.github.multipaxos.coordination;

import static io.github.multipaxos.coordination.SimulatedWorld.MILLIS;

import io.github.multipaxos.Consistency;
import io.github.multipaxos.Moment;
import io.github.multipaxos.coordination.proto.Reply;
import io.github.multipaxos.coordination.proto.Request;
import io.github.multipaxos.session.OwningSessions;
import io.github.multipaxos.session.SessionRequest;
import io.github.multipaxos.session.SessionResponse;
import io.github.multipaxos.testkit.simulation.engine.Servers;
import io.github.multipaxos.watch.Feed;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * The cluster that takes the place of the simulated one, rebuilt or restored. It is one member
 * without faults, since what it tests is how living clients find their way to it.
 */
final class Successor
    implements Servers.Server<
        OwningSessions<Request, Reply>, SessionRequest<Request>, SessionResponse<Reply>> {

  /** The state of a cluster after a slot. */
  static final class Backup {
    private final Moment at;
    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();

    Backup(OwningSessions<Request, Reply> machine, Moment at) {
      this.at = at;
      try {
        machine.snapshot().writeTo(bytes);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  final String name;
  private final SimulatedWorld world;
  private final OwningSessions<Request, Reply> machine = CoordinationSimulation.newMachine();
  private final Feed.Driver feed = SimulatedWorld.machineOf(machine).feed().driver();
  private final long idFromNanos;
  private final long originMillis;
  private Moment applied;

  /**
   * Creates a cluster that has not begun.
   *
   * @param withoutIdNanos how long it announces the id 0
   * @param startMillis where its replicated clock begins
   */
  Successor(SimulatedWorld world, String name, Backup from, long withoutIdNanos, long startMillis) {
    this.world = world;
    this.name = name;
    this.idFromNanos = world.nanos() + withoutIdNanos;
    this.originMillis = startMillis - world.nanos() / MILLIS;
    this.applied = from.at;
    try {
      machine.restore(new ByteArrayInputStream(from.bytes.toByteArray()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    feed.onRestore(applied);
  }

  long id() {
    return world.nanos() < idFromNanos ? 0 : SimulatedWorld.FIRST_ID + 1;
  }

  void tick() {
    apply(SessionRequest.tick());
    world.after(250 * MILLIS, this::tick);
  }

  private SessionResponse<Reply> apply(SessionRequest<Request> command) {
    applied = new Moment(applied.slot() + 1, originMillis + world.nanos() / MILLIS);
    feed.beforeSlot();
    SessionResponse<Reply> response = machine.apply(command, applied);
    feed.afterSlot(applied);
    world.onApplied(applied);
    return response;
  }

  @Override
  public OwningSessions<Request, Reply> machine() {
    return machine;
  }

  @Override
  public CompletableFuture<SessionResponse<Reply>> propose(
      SessionRequest<Request> command, Duration timeout) {
    return CompletableFuture.completedFuture(apply(command));
  }

  @Override
  public <T> CompletableFuture<T> read(
      Consistency level, Function<Moment, T> query, Duration timeout) {
    return CompletableFuture.completedFuture(query.apply(applied));
  }

  @Override
  public void execute(Runnable task) {
    world.after(0, task);
  }
}

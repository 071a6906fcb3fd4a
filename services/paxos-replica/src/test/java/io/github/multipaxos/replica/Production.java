package io.github.multipaxos.replica;

import static org.awaitility.Awaitility.await;

import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.log.FileLog;
import io.github.multipaxos.log.FileLogOptions;
import io.github.multipaxos.log.tool.StoredData;
import io.github.multipaxos.model.StateHash;
import io.github.multipaxos.node.apply.ReplayCheck;
import io.github.multipaxos.protocol.epoch.HashPart;
import io.github.multipaxos.testkit.cluster.ClusterFixture;
import io.github.multipaxos.testkit.simulation.engine.HeldClock;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** A cluster on a held clock that leaves real data directories. */
final class Production extends ClusterFixture<Replica<?, ?, ?>> {

  private final Path root;
  private final HeldClock clock;
  private final Duration age;
  private final Supplier<? extends ReplicaMachine<?, ?, ?>> release;
  private Consumer<PaxosNode.Builder<?, ?>> options = node -> {};

  Production(Path root, int size, Supplier<? extends ReplicaMachine<?, ?, ?>> release) {
    this(root, size, Duration.ZERO, release);
  }

  /** Creates a cluster whose wall clocks are behind by {@code age}. */
  Production(
      Path root, int size, Duration age, Supplier<? extends ReplicaMachine<?, ?, ?>> release) {
    this(root, new HeldClock(), age, release);
    found(size);
    elect(1);
  }

  private Production(
      Path root,
      HeldClock clock,
      Duration age,
      Supplier<? extends ReplicaMachine<?, ?, ?>> release) {
    super("127.0.0.1", clock);
    this.root = root;
    this.clock = clock;
    this.age = age;
    this.release = release;
  }

  @Override
  protected Replica<?, ?, ?> launch(int id, Consumer<PaxosNode.Builder<?, ?>> place)
      throws IOException {
    return Replica.builder(release.get())
        .node(place.andThen(it -> it.log(logOf(id))).andThen(options))
        .start();
  }

  private FileLog logOf(int id) {
    return FileLog.in(directory(id), FileLogOptions.DEFAULT.withSegmentBytes(256 << 10));
  }

  @Override
  protected PaxosNode<?, ?> nodeOf(Replica<?, ?, ?> member) {
    return member.node();
  }

  @Override
  protected Instant now() {
    return Instant.ofEpochMilli(clock.wallMillis()).minus(age);
  }

  Path directory(int id) {
    return root.resolve("node-" + id);
  }

  /** Sets further options for the next starts. */
  void startWith(Consumer<PaxosNode.Builder<?, ?>> more) {
    options = more;
  }

  @SuppressWarnings("unchecked") // each test knows the types of its release
  CompletableFuture<Object> send(Object command) {
    return ((Replica<?, Object, Object>) member(1)).propose(command);
  }

  /** Waits for a command, whatever its outcome is. */
  void propose(Object command) {
    send(command).exceptionally(failure -> null).join();
  }

  /** Waits until a member has stored a digest that the majority has had since this call. */
  void awaitAgreement(int id) {
    long slot = caughtUp(1).details().appliedSlot();
    await()
        .atMost(Duration.ofMinutes(1))
        .pollInterval(Duration.ofMillis(10))
        .until(
            () -> {
              clock.advance(Duration.ofMillis(200));
              StateHash agreed =
                  StoredData.open(directory(id), null, line -> {})
                      .fact("agreed")
                      .flatMap(ReplayCheck::decode)
                      .orElse(StateHash.NONE);
              return agreed.slot() >= slot && HashPart.DIGEST.isIn(agreed);
            });
  }

  /** Sets the place of a witness that is to join. */
  void placeWitness(PaxosNode.Builder<?, ?> witness, int id) {
    clock.attach(witness);
    witness
        .joinsAs(id, addressOf(id))
        .config(CONFIG)
        .wallClock(this::now)
        .log(logOf(id))
        .transport(network().newTransport());
  }

  /** Stops the time, so that no further hash is stored. */
  void hold() {
    clock.hold();
  }

  void rest(Duration duration) {
    clock.advance(duration);
  }
}

package io.github.multipaxos.testkit.simulation;

import static io.github.multipaxos.testkit.simulation.SimulationFailure.require;

import io.github.multipaxos.Moment;
import io.github.multipaxos.Snapshot;
import io.github.multipaxos.StateMachine;
import io.github.multipaxos.model.NodeId;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.Objects;
import java.util.function.Function;

/**
 * Wraps the application's state machine in one process of a node, and compares every result and
 * state with the reference.
 *
 * @param <C> the command type
 * @param <R> the result type
 */
final class CheckedStateMachine<C, R> implements StateMachine<NumberedCommand<C>, PlacedResult<R>> {

  private final NodeId node;
  private final int newestCommandVersion;
  private final int snapshotPadding;
  private final World<C, R> world;
  private final StateMachine<C, R> machine;
  private final Reference<C, R> reference;
  private final Function<? super StateMachine<C, R>, Object> digest;
  private int places;
  private long applied;
  private boolean failsRestore;

  /** Wraps a new state machine of the application for a process of that node. */
  CheckedStateMachine(World<C, R> world, NodeId node) {
    this.world = world;
    this.node = node;
    this.newestCommandVersion = world.releases().of(node).commands();
    this.snapshotPadding = world.padding().snapshotBytes();
    this.machine = world.plan().application().machine().get();
    this.reference = world.reference();
    this.digest = world.plan().application().digest();
  }

  /**
   * Applies a command and compares the result. The node attributes every exception that is thrown
   * here to the application, so a failure is also reported to the simulation.
   */
  @Override
  public PlacedResult<R> apply(NumberedCommand<C> numbered, Moment at) {
    try {
      return compared(numbered, at);
    } catch (SimulationFailure e) {
      world.fail(e);
      throw e;
    }
  }

  /** Returns how many commands this instance has applied, without those of a snapshot. */
  long applied() {
    return applied;
  }

  @Override
  public StateMachine<?, ?> innermost() {
    return machine.innermost();
  }

  @Override
  public int newestCommandVersion() {
    return newestCommandVersion;
  }

  @Override
  public long digest() {
    return machine.digest();
  }

  @Override
  public Snapshot snapshot() {
    int taken = places;
    Snapshot inner;
    try {
      inner = machine.snapshot();
    } catch (RuntimeException | Error e) {
      failSnapshot(taken, e);
      throw e;
    }
    return out -> {
      Target target = new Target(out);
      DataOutputStream data = new DataOutputStream(target);
      byte[] padding = new byte[snapshotPadding];
      Arrays.fill(padding, (byte) node.value()); // snapshots of one slot may differ between nodes
      try {
        data.writeInt(taken);
        data.write(padding);
        data.flush(); // otherwise only a large snapshot would meet the faults of the disk
        inner.writeTo(data);
      } catch (IOException | RuntimeException | Error e) {
        if (!target.hasFailed) {
          failSnapshot(taken, e);
        } else if (e instanceof IOException && taken % 2 == 1) {
          return; // hides the fault of the disk, as a PrintStream does
        }
        throw e;
      }
      world.onSnapshot(data.size());
    };
  }

  /** A node only warns, and the state may be writable again when the run ends (invariant U1). */
  private void failSnapshot(int taken, Throwable e) {
    world.fail(
        new SimulationFailure(
            "U1",
            "the state machine cannot write a snapshot after " + taken + " commands: " + e,
            e));
  }

  /** Tells the injected faults of the disk from those of the state machine. */
  private static final class Target extends OutputStream {
    private final OutputStream out;
    private boolean hasFailed;

    Target(OutputStream out) {
      this.out = out;
    }

    @Override
    public void write(int value) throws IOException {
      watch(to -> to.write(value));
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
      watch(to -> to.write(bytes, offset, length));
    }

    @Override
    public void flush() throws IOException {
      watch(OutputStream::flush);
    }

    @Override
    public void close() throws IOException {
      watch(OutputStream::close);
    }

    private void watch(Snapshot call) throws IOException {
      try {
        call.writeTo(out);
      } catch (IOException | RuntimeException | Error e) {
        hasFailed = true;
        throw e;
      }
    }
  }

  @Override
  public void restore(InputStream in) throws IOException {
    places = new DataInputStream(in).readInt();
    if (failsRestore) {
      throw new IOException("the simulator fails this restore");
    }
    in.skipNBytes(snapshotPadding);
    machine.restore(in);
    if (places % Reference.DIGEST_PLACES == 0) {
      world.guard(this::compareDigest);
    }
  }

  /** Applies a command. Checks invariants I6, I7, I9 and I24. */
  private PlacedResult<R> compared(NumberedCommand<C> numbered, Moment at) {
    require(
        at.commandVersion() <= newestCommandVersion,
        "I24",
        "node %s applies a command at %s, but its release supports command version %s",
        node,
        at,
        newestCommandVersion);
    Reference.AppliedCommand<C, R> expected = reference.at(places);
    require(
        expected.number() == numbered.number() && expected.at().equals(at),
        places > 0 && reference.at(places - 1).number() == numbered.number() ? "I6" : "I7",
        "node %s applies operation %s at %s as number %s, but operation %s at %s is next",
        node,
        numbered.number(),
        at,
        places,
        expected.number(),
        expected.at());
    R result = machine.apply(numbered.command(), at);
    require(
        Objects.equals(result, expected.result()),
        "I9",
        "node %s answers %s to command #%s %s, and another replica %s; either the state machine"
            + " depends on more than the log, or its snapshot is written from state that later"
            + " commands change, or the codec does not preserve the command",
        node,
        result,
        numbered.number(),
        expected.command(),
        expected.result());
    places++;
    applied++;
    if (places % Reference.DIGEST_PLACES == 0) {
      compareDigest();
    }
    return new PlacedResult<>(places - 1, result);
  }

  /** Compares the state with that of the reference (invariant I9). */
  private void compareDigest() {
    requireDigest(digest.apply(machine), reference.digestAfter(places));
  }

  /** Compares the state with that of the reference, which must have applied the same commands. */
  void compareLastState() {
    requireDigest(digest.apply(machine), digest.apply(reference.machine()));
    requireDigest(machine.digest(), reference.machine().digest());
  }

  private void requireDigest(Object own, Object expected) {
    require(
        Objects.equals(own, expected),
        "I9",
        "after %s commands node %s has digest %s, the reference %s",
        places,
        node,
        own,
        expected);
  }

  /**
   * Checks invariant I6 for a read that is to see everything through the slot of {@code at}.
   * Returns how many commands are applied.
   */
  int requirePlaces(Moment at) {
    require(
        places == reference.placeAfter(at.slot()),
        "I6",
        "node %s has applied %s commands at slot %s, but the log has %s",
        node,
        places,
        at.slot(),
        reference.placeAfter(at.slot()));
    return places;
  }

  /** Makes the next restore throw after it has begun. */
  void failRestore() {
    failsRestore = true;
  }

  StateMachine<C, R> machine() {
    return machine;
  }

  int places() {
    return places;
  }
}

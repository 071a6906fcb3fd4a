package io.github.multipaxos.testkit.simulation;

import io.github.multipaxos.model.Bytes;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.SnapshotId;
import io.github.multipaxos.spi.SnapshotStore;
import io.github.multipaxos.testkit.proxy.Decorator;
import java.io.IOException;
import java.util.function.BooleanSupplier;

/**
 * The snapshots of a node. While its log cannot be read, parts of snapshots cannot be stored
 * either, and fail with an exception that the interface does not declare: catching up must go on
 * afterwards. With {@link Fault#DISK_FAILURE}, the first write of some snapshots fails.
 */
final class WatchedSnapshots extends Decorator<SnapshotStore> {

  private static final double MOST_FAILURES = 0.5;

  private final BooleanSupplier isUsable;
  private final World<?, ?> world;
  private final NodeId node;

  WatchedSnapshots(SnapshotStore store, BooleanSupplier isUsable, World<?, ?> world, NodeId node) {
    super(store);
    this.isUsable = isUsable;
    this.world = world;
    this.node = node;
  }

  public SnapshotStore.Draft begin(long slot) throws IOException {
    // A fork would change all other draws of a seed.
    RandomSource random = new RandomSource(31 * slot + node.value());
    boolean fails = random.chance(MOST_FAILURES * world.faults().degree(Fault.DISK_FAILURE));
    return new WatchedDraft(target.begin(slot), fails);
  }

  public long assemble(SnapshotId snapshot, long offset, Bytes part) throws IOException {
    if (!isUsable.getAsBoolean()) {
      world.coverage().mark("snapshot part not stored");
      throw new IllegalStateException("the simulated disk has no place for the part");
    }
    return target.assemble(snapshot, offset, part);
  }

  /** Checks that a snapshot is discarded if one of its writes has failed (invariant I9). */
  private final class WatchedDraft implements SnapshotStore.Draft {
    private final SnapshotStore.Draft draft;
    private final boolean fails;
    private boolean hasFailed;

    WatchedDraft(SnapshotStore.Draft draft, boolean fails) {
      this.draft = draft;
      this.fails = fails;
    }

    @Override
    public void write(byte[] bytes, int offset, int count) throws IOException {
      if (fails && !hasFailed) {
        hasFailed = true;
        world.coverage().mark("write of a snapshot failed");
        throw new IOException("the simulated disk is full for a moment");
      }
      draft.write(bytes, offset, count);
    }

    @Override
    public SnapshotId finish() throws IOException {
      if (hasFailed) {
        world.fail(
            new SimulationFailure(
                "I9", "node " + node + " keeps a snapshot although one of its writes has failed"));
      }
      return draft.finish();
    }

    @Override
    public void close() throws IOException {
      draft.close();
    }
  }
}

package io.github.multipaxos.testkit.simulation;

import io.github.multipaxos.model.Bytes;
import io.github.multipaxos.model.SnapshotId;
import io.github.multipaxos.spi.SnapshotStore;
import io.github.multipaxos.testkit.proxy.Decorator;
import java.io.IOException;
import java.util.function.BooleanSupplier;

/**
 * The snapshots of a node. While its log cannot be read, parts of snapshots cannot be stored
 * either, and fail with an exception that the interface does not declare: catching up must go on
 * afterwards.
 */
final class WatchedSnapshots extends Decorator<SnapshotStore> {

  private final BooleanSupplier isUsable;
  private final Coverage coverage;

  WatchedSnapshots(SnapshotStore store, BooleanSupplier isUsable, Coverage coverage) {
    super(store);
    this.isUsable = isUsable;
    this.coverage = coverage;
  }

  public long assemble(SnapshotId snapshot, long offset, Bytes part) throws IOException {
    if (!isUsable.getAsBoolean()) {
      coverage.mark("snapshot part not stored");
      throw new IllegalStateException("the simulated disk has no place for the part");
    }
    return target.assemble(snapshot, offset, part);
  }
}

package io.github.multipaxos.testkit.node;

import io.github.multipaxos.model.Bytes;
import io.github.multipaxos.model.SnapshotId;
import io.github.multipaxos.spi.SnapshotStore;
import io.github.multipaxos.spi.SnapshotStore.Draft;
import io.github.multipaxos.testkit.proxy.Decorator;
import java.io.IOException;

/** A store on a disk that is full for as long as a test wants it to be. */
final class FailingSnapshots extends Decorator<SnapshotStore> {

  private final Observations<String> failures;
  private volatile boolean isFull;

  FailingSnapshots(SnapshotStore store, Waiter waiter) {
    super(store);
    this.failures = new Observations<>(waiter);
  }

  void fill(boolean isFull) {
    this.isFull = isFull;
  }

  /** What was refused for lack of room. */
  Observations<String> failures() {
    return failures;
  }

  private void checkRoom(String what) throws IOException {
    if (isFull) {
      failures.add(what);
      throw new IOException("no space left on the device");
    }
  }

  public Draft begin(long slot) throws IOException {
    checkRoom("begin");
    return target.begin(slot);
  }

  public long assemble(SnapshotId snapshot, long offset, Bytes part) throws IOException {
    checkRoom("assemble");
    return target.assemble(snapshot, offset, part);
  }
}

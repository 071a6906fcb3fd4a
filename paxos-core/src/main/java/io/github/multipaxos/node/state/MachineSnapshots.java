package io.github.multipaxos.node.state;

import io.github.multipaxos.Snapshot;
import io.github.multipaxos.StateMachine;
import io.github.multipaxos.node.base.NodeSettings;
import java.io.IOException;
import java.io.InputStream;

/** Captures and restores the state machine's part of a snapshot. */
public final class MachineSnapshots {

  private final StateMachine<?, ?> machine;
  private final boolean hasStore;

  MachineSnapshots(NodeSettings<?, ?> settings, StateMachine<?, ?> machine, boolean hasStore) {
    this.machine = machine;
    this.hasStore = hasStore;
  }

  /** Adds the state of the application to that of the library. */
  Checkpoint capture(Checkpoint library) {
    SnapshotContext context =
        new SnapshotContext(library.configuration().versions().hasStateChecks());
    Snapshot application;
    context.enter();
    try {
      application = machine.snapshot();
    } finally {
      SnapshotContext.leave();
    }
    if (application == Snapshot.NONE && !hasStore) { // the log would be compacted for nothing
      throw new IllegalStateException(
          "snapshot() returns Snapshot.NONE, but the node has no store on disk; pass it to"
              + " diskState(…) of the builder");
    }
    return library.with(
        out -> {
          context.enter();
          try {
            application.writeTo(out);
          } finally {
            SnapshotContext.leave();
          }
        });
  }

  /** Restores the state of the application, which follows that of the library. */
  void restore(Checkpoint library, InputStream in) throws IOException {
    machine.restore(in);
  }
}

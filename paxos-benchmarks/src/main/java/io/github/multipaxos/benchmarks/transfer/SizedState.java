package io.github.multipaxos.benchmarks.transfer;

import io.github.multipaxos.Moment;
import io.github.multipaxos.Snapshot;
import io.github.multipaxos.StateMachine;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;

/** A state machine that ignores its commands, and whose snapshots have a given size. */
final class SizedState implements StateMachine<byte[], Long> {

  private final long snapshotBytes;

  SizedState(long snapshotBytes) {
    this.snapshotBytes = snapshotBytes;
  }

  @Override
  public Long apply(byte[] command, Moment at) {
    return at.slot();
  }

  @Override
  public Snapshot snapshot() {
    return out -> {
      byte[] block = new byte[64 << 10];
      for (long left = snapshotBytes; left > 0; left -= block.length) {
        out.write(block, 0, (int) Math.min(left, block.length));
      }
    };
  }

  @Override
  public void restore(InputStream in) throws IOException {
    in.transferTo(OutputStream.nullOutputStream());
  }
}

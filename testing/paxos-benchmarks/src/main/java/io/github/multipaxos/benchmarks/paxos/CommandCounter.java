package io.github.multipaxos.benchmarks.paxos;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Moment;
import io.github.multipaxos.Snapshot;
import io.github.multipaxos.StateMachine;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;

/** A state machine that counts commands and ignores their content. */
public final class CommandCounter implements StateMachine<byte[], Long> {

  private static final byte[] IGNORED = {};

  private final long snapshotBytes;
  private long count;

  /** Creates a counter whose snapshots hold only the count. */
  public CommandCounter() {
    this(Long.BYTES);
  }

  /** Creates a counter whose snapshots are padded with zeros to the given size. */
  public CommandCounter(long snapshotBytes) {
    this.snapshotBytes = snapshotBytes;
  }

  /** Returns a codec that encodes commands as they are and does not decode them. */
  public static Codec<byte[]> codec() {
    return Codec.of(command -> command, bytes -> IGNORED);
  }

  @Override
  public Long apply(byte[] command, Moment at) {
    return ++count;
  }

  long count() {
    return count;
  }

  @Override
  public Snapshot snapshot() {
    long captured = count;
    return out -> {
      new DataOutputStream(out).writeLong(captured);
      byte[] block = new byte[64 << 10];
      for (long left = snapshotBytes - Long.BYTES; left > 0; left -= block.length) {
        out.write(block, 0, (int) Math.min(left, block.length));
      }
    };
  }

  @Override
  public void restore(InputStream in) throws IOException {
    count = new DataInputStream(in).readLong();
    in.transferTo(OutputStream.nullOutputStream());
  }
}

package io.github.multipaxos.host;

import io.github.multipaxos.Moment;
import io.github.multipaxos.Snapshot;
import io.github.multipaxos.StateMachine;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.concurrent.CompletableFuture;

/** A running total, with a command that throws and one that hangs. */
final class Total implements StateMachine<Long, Long> {

  static final long THROW = -1;
  static final long HANG = -2;

  /** The amount that a canary adds twice. */
  static final long DOUBLED = -3;

  private final CompletableFuture<?> release;
  private final boolean isFaulty;
  private long total;
  private boolean isCanary;

  Total(CompletableFuture<?> release) {
    this(release, false);
  }

  /** If all replicas threw, some might stop before the others know that the command is chosen. */
  Total(CompletableFuture<?> release, boolean isFaulty) {
    this.isFaulty = isFaulty;
    this.release = release;
  }

  Total canaryIf(boolean condition) {
    isCanary = condition;
    return this;
  }

  @Override
  public Long apply(Long command, Moment at) {
    if (command == THROW && isFaulty) {
      throw new IllegalStateException("a bad command");
    } else if (command == HANG) {
      release.join();
      return total;
    }
    total += command == DOUBLED && isCanary ? 2 * command : command;
    return total;
  }

  @Override
  public Snapshot snapshot() {
    long copy = total;
    return out -> new DataOutputStream(out).writeLong(copy);
  }

  @Override
  public void restore(InputStream in) throws IOException {
    total = new DataInputStream(in).readLong();
  }
}

package io.github.multipaxos.node.state;

import io.github.multipaxos.model.StateHash;
import io.github.multipaxos.protocol.epoch.HashPart;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Tells a state machine that hashes only samples of its state which one the replay of the log is
 * checked against, and learns whether its digest can be trusted for that (rule L10). It belongs to
 * the thread, because wrappers are between the two.
 */
public final class AwaitedDigest {

  private static final ThreadLocal<AwaitedDigest> CURRENT = new ThreadLocal<>();

  private final StateHash agreed;
  private boolean isDue;
  private boolean isPortable;

  AwaitedDigest(StateHash agreed) {
    this.agreed = agreed;
  }

  /** Returns the digest of a slot. */
  long at(long slot, LongSupplier digest) {
    if (slot > agreed.slot()) {
      return digest.getAsLong();
    }
    isDue = slot == agreed.slot();
    CURRENT.set(this);
    try {
      return digest.getAsLong();
    } finally {
      CURRENT.remove();
    }
  }

  /** Tells the node that calls {@code digest()} whether equal states have it in every process. */
  public static void declarePortable(BooleanSupplier isPortable) {
    AwaitedDigest awaited = CURRENT.get();
    if (awaited != null && awaited.isDue) {
      awaited.isPortable = isPortable.getAsBoolean();
    }
  }

  boolean isPortable() {
    return isPortable;
  }

  /** Returns whether the node that calls {@code digest()} needs the one with this version. */
  public static boolean has(int digestVersion) {
    AwaitedDigest awaited = CURRENT.get();
    return awaited != null
        && HashPart.DIGEST.isComparable(
            awaited.agreed,
            HashPart.DIGEST.addTo(
                StateHashes.ofCommands(awaited.agreed.slot(), 0, 0),
                StateHashes.basisOfSample(digestVersion),
                0));
  }
}

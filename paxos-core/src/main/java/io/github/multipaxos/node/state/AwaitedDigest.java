package io.github.multipaxos.node.state;

import io.github.multipaxos.model.StateHash;
import io.github.multipaxos.protocol.epoch.HashPart;
import java.util.function.LongSupplier;

/**
 * Tells a state machine that hashes only samples of its state which one the replay of the log is
 * checked against (rule L10). It belongs to the thread, because wrappers are between the two.
 */
public final class AwaitedDigest {

  private static final ThreadLocal<StateHash> CURRENT = new ThreadLocal<>();

  private AwaitedDigest() {}

  static long during(StateHash agreed, LongSupplier digest) {
    CURRENT.set(agreed);
    try {
      return digest.getAsLong();
    } finally {
      CURRENT.remove();
    }
  }

  /** Returns whether the node that calls {@code digest()} needs the one with this version. */
  public static boolean has(int digestVersion) {
    StateHash agreed = CURRENT.get();
    return agreed != null
        && HashPart.DIGEST.isComparable(
            agreed,
            HashPart.DIGEST.addTo(
                StateHashes.ofCommands(agreed.slot(), 0, 0),
                StateHashes.basisOfSample(digestVersion),
                0));
  }
}

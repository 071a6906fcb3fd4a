package io.github.multipaxos.wrapper;

/**
 * Makes the codec write what it does below level 15: each plain set or map in the order of its
 * encoded keys, and whatever an accessor returns (rule TB2). It belongs to the thread, because the
 * application's code is between the node and the codec.
 */
public final class LossyCodec {

  /** An object of this class would let a thread of a container keep the library's class loader. */
  private static final ThreadLocal<boolean[]> IS_ON = ThreadLocal.withInitial(() -> new boolean[1]);

  private LossyCodec() {}

  /** Returns whether the codec is lossy on the calling thread. */
  public static boolean isOn() {
    return IS_ON.get()[0];
  }

  /**
   * Makes the codec lossy if a condition holds. Returns the argument for {@link #end}, which must
   * follow on the same thread.
   */
  public static boolean beginIf(boolean isLossy) {
    boolean begins = isLossy && !isOn();
    if (begins) {
      IS_ON.get()[0] = true;
    }
    return begins;
  }

  /** Undoes what {@link #beginIf} has done. */
  public static void end(boolean hasBegun) {
    if (hasBegun) {
      IS_ON.get()[0] = false;
    }
  }
}

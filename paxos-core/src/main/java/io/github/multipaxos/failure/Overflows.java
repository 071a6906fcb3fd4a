package io.github.multipaxos.failure;

/**
 * Keeps an overflow from being swallowed if the caller had nearly used up the stack (rule BD2). The
 * endless recursion of one value is an ordinary failure of that value, as existing logs require.
 * This runs where the stack is nearly full, so it has no initializer, lambda or concatenation: if
 * their first use overflows, they may fail for good.
 */
public final class Overflows {

  /** The causes of an exception can form a circle. */
  private static final int MAX_CAUSES = 20;

  /** These take some dozens of KiB, which is room enough to log a failure. */
  private static final int SPARE_FRAMES = 1500;

  private Overflows() {}

  /** Overflows the stack if an overflow has caused what was thrown, and little stack is left. */
  public static void passOn(Throwable thrown) {
    Throwable cause = thrown;
    for (int depth = 0; cause != null && depth < MAX_CAUSES; depth++) {
      if (cause instanceof StackOverflowError) {
        descend(SPARE_FRAMES);
        return;
      }
      cause = cause.getCause();
    }
  }

  /** Overflows the stack now, unless a few KiB are left for work that must not be cut in half. */
  public static void requireSomeStack() {
    descend(SPARE_FRAMES / 5);
  }

  private static void descend(int frames) {
    if (frames > 0) {
      descend(frames - 1);
    }
  }
}

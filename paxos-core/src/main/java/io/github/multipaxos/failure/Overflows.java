package io.github.multipaxos.failure;

/**
 * Keeps a stack overflow from being swallowed (rule BD2). It runs where the stack is nearly full,
 * so it has no initializer, lambda or concatenation: if their first use overflows, they may fail
 * for good.
 */
public final class Overflows {

  /** The causes of an exception can form a circle. */
  private static final int MAX_CAUSES = 20;

  private Overflows() {}

  /** If a stack overflow is or has caused what was thrown, throws an exception with that cause. */
  public static void passOn(Throwable thrown) {
    Throwable cause = thrown;
    for (int depth = 0; cause != null && depth < MAX_CAUSES; depth++) {
      if (cause instanceof StackOverflowError) {
        throw new IllegalArgumentException(
            "a StackOverflowError has ended the copying or encoding of a value; look for a recursion in its stack trace",
            cause);
      }
      cause = cause.getCause();
    }
  }
}

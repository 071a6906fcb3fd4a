package io.github.multipaxos.client.logic;

/**
 * The mean size of about the last 64 commands or results. Any thread may use it: an update that is
 * lost in a race does no harm.
 */
public final class MeanSize {

  /** How much a window wider than that of the session may hold, of commands and of results. */
  public static final int WINDOW_BYTES = 2 << 20;

  private static final int COUNT = 64;

  private int sum;

  public void add(int bytes) {
    int before = sum;
    sum = before - before / COUNT + Math.min(bytes, WINDOW_BYTES);
  }

  /** Returns how many of this size make up so many bytes. */
  public int fitting(int bytes) {
    return bytes / (sum / COUNT + 1);
  }
}

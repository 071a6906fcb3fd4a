package io.github.multipaxos.logging;

import org.jspecify.annotations.Nullable;

/** The group for which a thread works at the moment. {@link AsyncLogger} names it in each line. */
public final class LogContext {

  private static final ThreadLocal<@Nullable String> GROUP = new ThreadLocal<>();

  private LogContext() {}

  /**
   * Sets the group of the calling thread; null or empty for none.
   *
   * @return the group before, to pass to this method when the work is done
   */
  public static @Nullable String enter(@Nullable String group) {
    String before = GROUP.get();
    GROUP.set(group);
    return before;
  }

  /** Runs a task for a group. */
  public static void run(@Nullable String group, Runnable task) {
    String before = enter(group);
    try {
      task.run();
    } finally {
      enter(before);
    }
  }

  /** Returns the group of the calling thread; empty if it has none. */
  static String group() {
    String group = GROUP.get();
    return group == null ? "" : group;
  }
}

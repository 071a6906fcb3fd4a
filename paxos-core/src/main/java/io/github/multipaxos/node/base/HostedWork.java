package io.github.multipaxos.node.base;

import io.github.multipaxos.logging.LogContext;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Marks a thread while it works for one of the replicas of a host. Any other replica may need that
 * thread next, so the guards of {@link UserCode} then apply to the futures of all of them.
 */
public final class HostedWork {

  private static final ThreadLocal<@Nullable HostedWork> CURRENT = new ThreadLocal<>();

  private final String group;
  private final UserCode userCode;
  private final @Nullable Executor callbacks;

  /**
   * Creates a mark.
   *
   * @param callbacks completes the futures of the replica during this work; null if the thread may
   *     run their callbacks itself
   */
  public HostedWork(String group, UserCode userCode, @Nullable Executor callbacks) {
    this.group = group;
    this.userCode = userCode;
    this.callbacks = callbacks;
    UserCode.expectHosts();
  }

  /** Runs a task under this mark. Its log lines name the group. */
  public void run(Runnable task) {
    HostedWork before = CURRENT.get();
    String groupBefore = LogContext.enter(group);
    CURRENT.set(this);
    try {
      task.run();
    } finally {
      CURRENT.set(before);
      LogContext.enter(groupBefore);
    }
  }

  /** Returns a task for another thread, which runs under the mark of the calling one. */
  public static Runnable inherit(Runnable task) {
    HostedWork work = CURRENT.get();
    return work == null ? task : () -> work.run(task);
  }

  /** Returns whether the calling thread works for a replica of a host. */
  public static boolean isCurrent() {
    return CURRENT.get() != null;
  }

  /** Returns whether the calling thread is in the state machine or a query of such a replica. */
  static boolean proposesInside() {
    HostedWork work = CURRENT.get();
    return work != null && work.userCode.isInsideOwn();
  }

  /** Returns where the calling thread must have a replica's futures completed; null if here. */
  static @Nullable Executor callbacksOf(UserCode replica) {
    HostedWork work = CURRENT.get();
    return work != null && work.userCode.equals(replica) ? work.callbacks : null;
  }
}

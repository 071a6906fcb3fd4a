package io.github.multipaxos;

/** Work that one process at a time does; see {@link PaxosNode#whileLeading}. */
@FunctionalInterface
public interface LeaderTask {

  /**
   * Does the work, on a thread of its own, which is interrupted when the grant is lost. The task
   * may also start work elsewhere and return; that work should end with {@link Grant#lost}.
   *
   * @throws Exception if the work fails; this is logged, and the task runs again after a second
   */
  void run(Grant grant) throws Exception;
}

package io.github.multipaxos.replica;

import io.github.multipaxos.host.PaxosHost;
import io.github.multipaxos.replica.member.StartedGroup;

/**
 * A group that {@link Replica} starts together with the main group, so that each votes while the
 * other restores its snapshot. Thread-safe.
 *
 * <pre>{@code
 * var locks = FurtherGroup.of("coordination", (name, group) -> Coordination.start(group));
 * var bank = Replica.start(new Bank(), settings, locks);
 * Coordination coordination = locks.get();
 * }</pre>
 *
 * @param <T> what the application keeps of the group, such as its replica
 */
public interface FurtherGroup<T> {

  /**
   * Describes a group, without starting it.
   *
   * @param name a name that {@link PaxosHost#group} accepts, other than {@code main}
   * @param starter runs on a thread of its own, so it cannot use the other groups
   */
  static <T> FurtherGroup<T> of(String name, PaxosHost.Starter<T> starter) {
    return StartedGroup.of(name, starter);
  }

  /**
   * Returns what the starter has returned, once all groups have started. To use this group while
   * another still restores its snapshot, let the starter hand its result to your code. A start that
   * fails afterwards closes the group.
   *
   * @throws IllegalStateException if no start of a replica with this group has succeeded yet
   */
  T get();
}

package io.github.multipaxos.replica;

import io.github.multipaxos.host.PaxosHost;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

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
public final class FurtherGroup<T> {

  private final String name;
  private final PaxosHost.Starter<T> starter;
  private volatile @Nullable T started;

  private FurtherGroup(String name, PaxosHost.Starter<T> starter) {
    this.name = Objects.requireNonNull(name, "a group needs a name, which is null");
    this.starter = Objects.requireNonNull(starter, "a group needs a starter, which is null");
  }

  /**
   * Describes a group, without starting it.
   *
   * @param name a name that {@link PaxosHost#group} accepts, other than {@code main}
   * @param starter runs on a thread of its own, so it cannot use the other groups
   */
  public static <T> FurtherGroup<T> of(String name, PaxosHost.Starter<T> starter) {
    return new FurtherGroup<>(name, starter);
  }

  /**
   * Returns what the starter has returned, once all groups have started. To use this group while
   * another still restores its snapshot, let the starter hand its result to your code. A start that
   * fails afterwards closes the group.
   *
   * @throws IllegalStateException if no start of a replica with this group has succeeded yet
   */
  public T get() {
    T result = started;
    if (result == null) {
      throw new IllegalStateException(
          ("no Replica.start with the group '%s' has returned yet; pass the group to it, and call"
                  + " get() afterwards. To use the group sooner, keep what its starter creates")
              .formatted(name));
    }
    return result;
  }

  /** Returns the groups by name, and checks that each has a name of its own. */
  static Map<String, FurtherGroup<?>> byName(List<FurtherGroup<?>> groups) {
    Map<String, FurtherGroup<?>> byName = new LinkedHashMap<>();
    for (FurtherGroup<?> group : groups) {
      if (group.name.equals(PaxosHost.MAIN) || byName.put(group.name, group) != null) {
        throw new IllegalArgumentException(
            "two groups have the name '%s'; give each further group a name of its own"
                .formatted(group.name));
      }
    }
    return byName;
  }

  /** Starts the main group and the others, all or none, and returns the main group. */
  static <M> M startAll(
      PaxosHost host, PaxosHost.Starter<M> main, Map<String, FurtherGroup<?>> others)
      throws IOException {
    if (others.isEmpty()) { // the caller's thread restores
      return main.start(PaxosHost.MAIN, host.main());
    }
    FurtherGroup<M> first = of(PaxosHost.MAIN, main);
    Map<String, FurtherGroup<?>> all = new LinkedHashMap<>(Map.of(PaxosHost.MAIN, first));
    all.putAll(others);
    host.startGroups(
            all.keySet(),
            (name, group) -> Objects.requireNonNull(all.get(name)).starter.start(name, group))
        .forEach((name, result) -> Objects.requireNonNull(all.get(name)).set(result));
    return first.get();
  }

  @SuppressWarnings("unchecked") // it is the result of this group's starter
  private void set(Object result) {
    started = (T) result;
  }

  /** Closes what was started, because a later step of the start has failed. */
  void abandon(Throwable failure) {
    T result = started;
    started = null;
    try {
      if (result instanceof AutoCloseable closeable) {
        closeable.close();
      }
    } catch (Exception e) {
      failure.addSuppressed(e);
    }
  }
}

package io.github.multipaxos.replica.member;

import io.github.multipaxos.host.PaxosHost;
import io.github.multipaxos.replica.FurtherGroup;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A {@link FurtherGroup}, with what its starter has returned. */
public final class StartedGroup<T> implements FurtherGroup<T> {

  private final String name;
  private final PaxosHost.Starter<T> starter;
  private volatile @Nullable T started;

  private StartedGroup(String name, PaxosHost.Starter<T> starter) {
    this.name = Objects.requireNonNull(name, "a group needs a name, which is null");
    this.starter = Objects.requireNonNull(starter, "a group needs a starter, which is null");
  }

  public static <T> FurtherGroup<T> of(String name, PaxosHost.Starter<T> starter) {
    return new StartedGroup<>(name, starter);
  }

  @Override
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
  static Map<String, StartedGroup<?>> byName(List<StartedGroup<?>> groups) {
    Map<String, StartedGroup<?>> byName = new LinkedHashMap<>();
    for (StartedGroup<?> group : groups) {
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
      PaxosHost host, PaxosHost.Starter<M> main, Map<String, StartedGroup<?>> others)
      throws IOException {
    if (others.isEmpty()) { // the caller's thread restores
      return main.start(PaxosHost.MAIN, host.main());
    }
    StartedGroup<M> first = new StartedGroup<>(PaxosHost.MAIN, main);
    Map<String, StartedGroup<?>> all = new LinkedHashMap<>(Map.of(PaxosHost.MAIN, first));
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

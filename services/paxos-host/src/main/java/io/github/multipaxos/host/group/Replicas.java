package io.github.multipaxos.host.group;

import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.host.options.GroupNames;
import io.github.multipaxos.host.options.HostOptions;
import io.github.multipaxos.node.base.StartProgress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;

/** The replicas that a host has started and not closed, by group. Thread-safe. */
public final class Replicas {

  /** The first of the groups in this order stands for the members of the host (rule G3). */
  public static final Comparator<String> MAIN_FIRST =
      Comparator.comparing((String name) -> !HostOptions.isMain(name))
          .thenComparing(Comparator.naturalOrder());

  /** Also has the groups that are starting, each as it is spelt. */
  private final Map<String, String> taken = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

  private final SortedMap<String, PaxosNode<?, ?>> nodes = new TreeMap<>(MAIN_FIRST);
  private final SortedMap<String, StartProgress> starts = new TreeMap<>(MAIN_FIRST);
  private final List<BiConsumer<String, PaxosNode<?, ?>>> listeners = new ArrayList<>();
  private final List<BiConsumer<String, Optional<StartProgress>>> startListeners =
      new ArrayList<>();

  private boolean isClosed;

  public synchronized void requireFree(String group) {
    String other = taken.get(group);
    if (isClosed) {
      throw new IllegalStateException(
          "cannot start the group '" + group + "': its host has stopped");
    } else if (other != null) {
      GroupNames.requireSameCase(group, other);
      throw new IllegalStateException(
          "the group '"
              + group
              + "' was started on this host already; give each state machine a name of its own. A"
              + " group that has failed starts again with the host");
    } else if (taken.size() >= GroupNames.MAX_GROUPS) {
      throw new IllegalStateException(
          "cannot start the group '%s': a host runs at most %d groups; close one, or keep more state in each"
              .formatted(group, GroupNames.MAX_GROUPS));
    }
  }

  /** Returns whether a group runs, has failed, or is starting. */
  public synchronized boolean isTaken(String group) {
    return taken.containsKey(group);
  }

  /** Returns whether the start of a group is under way, which takes long if its log is long. */
  public synchronized boolean isStarting() {
    return taken.size() > nodes.size();
  }

  public synchronized void reserve(String group) {
    requireFree(group);
    taken.put(group, group);
  }

  /** Shows the progress of a group that has been reserved, until it is added or removed. */
  synchronized void showStart(String group, StartProgress progress) {
    starts.put(group, progress);
    startListeners.forEach(it -> it.accept(group, Optional.of(progress)));
  }

  /**
   * Tells a listener of each start that has no node yet, and with an empty value of each removal.
   * It is called with the lock, so it learns of a start before anybody learns of its node.
   */
  public synchronized void listenToStarts(BiConsumer<String, Optional<StartProgress>> listener) {
    startListeners.add(listener);
    starts.forEach(
        (group, progress) -> {
          if (!nodes.containsKey(group)) {
            listener.accept(group, Optional.of(progress));
          }
        });
  }

  /** Returns a copy of the starts that are under way, with the main group first. */
  public synchronized SortedMap<String, StartProgress> starts() {
    return new TreeMap<>(starts);
  }

  public void add(String group, PaxosNode<?, ?> node) {
    List<BiConsumer<String, PaxosNode<?, ?>>> waiting;
    synchronized (this) {
      nodes.put(group, node);
      waiting = List.copyOf(listeners);
    }
    try {
      waiting.forEach(it -> it.accept(group, node));
    } finally {
      synchronized (this) { // only now, so that the probes see the start or the node at all times
        starts.remove(group);
      }
    }
  }

  public synchronized void remove(String group) {
    nodes.remove(group);
    taken.remove(group);
    starts.remove(group);
    startListeners.forEach(it -> it.accept(group, Optional.empty()));
  }

  public void listen(BiConsumer<String, PaxosNode<?, ?>> listener) {
    SortedMap<String, PaxosNode<?, ?>> earlier;
    synchronized (this) {
      listeners.add(listener);
      earlier = all();
    }
    earlier.forEach(listener);
  }

  /** Returns a copy, with the main group first. */
  public synchronized SortedMap<String, PaxosNode<?, ?>> all() {
    return new TreeMap<>(nodes);
  }

  public synchronized void refuseMore() {
    isClosed = true;
  }

  /** Returns a future that, like those of the nodes, refuses to block a thread that they need. */
  public static CompletableFuture<Void> newFuture(Collection<PaxosNode<?, ?>> nodes) {
    return nodes.isEmpty()
        ? new CompletableFuture<>()
        : nodes.iterator().next().whenReady().newIncompleteFuture();
  }
}

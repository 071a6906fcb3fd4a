package io.github.multipaxos.operations;

import io.github.multipaxos.MembershipEdit;
import io.github.multipaxos.MembershipPreview;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.node.base.StartProgress;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** What this package uses of a host. An application with a lone node need not have paxos-host. */
interface HostView {

  String MAIN = "main";

  String cluster();

  int id();

  /** Returns the id of the host that a replica runs on. */
  int hostOf(NodeId replica);

  /** Returns why the whole host does not run; empty if it does. */
  Optional<String> end();

  /** Tells a listener of the groups that have started, and of each later one. */
  void onGroup(BiConsumer<String, PaxosNode<?, ?>> listener);

  /** Returns the groups that have data on this host, but are not started. */
  List<String> unstarted();

  /** Returns the groups whose start is under way, by name. */
  default SortedMap<String, StartProgress> starts() {
    return Collections.emptySortedMap();
  }

  /**
   * Tells a listener of the starts that are under way, and of each later one. It gets an empty
   * value when a group is gone, also if its start has failed.
   */
  default void onStart(BiConsumer<String, Optional<StartProgress>> listener) {}

  /** Returns whether the application has opened this port first, and has more to start. */
  default boolean isHeld() {
    return false;
  }

  Optional<Path> directoryOf(String group);

  List<String> warnings();

  /** What keeps clients away from the node of a group, although its replica may be ready. */
  enum Obstacle {
    NONE,
    /** No host of the fleet has the group yet. */
    UNFOUNDED,
    OTHER
  }

  default Obstacle obstacleOf(String group) {
    return Obstacle.NONE;
  }

  /** Returns how many ids this host has granted as a leader. */
  long grants();

  CompletableFuture<?> changeMembers(Consumer<MembershipEdit> change);

  /** Returns what a change would lead to, in the groups that do not have its result. */
  SortedMap<String, MembershipPreview> previewMembers(Consumer<MembershipEdit> change);
}

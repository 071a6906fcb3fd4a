package io.github.multipaxos.host.inquiry;

import io.github.multipaxos.host.disk.HostDirectory;
import io.github.multipaxos.host.group.HostedGroup;
import io.github.multipaxos.host.group.Replicas;
import io.github.multipaxos.host.group.StoredGroups;
import io.github.multipaxos.host.options.HostOptions;
import io.github.multipaxos.host.report.Report;
import io.github.multipaxos.host.report.Report.Entry;
import io.github.multipaxos.host.report.Report.State;
import io.github.multipaxos.host.rules.GroupState;
import io.github.multipaxos.host.rules.GroupState.Divided;
import io.github.multipaxos.log.tool.StoredReplica;
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.node.base.NodeStatus;
import io.github.multipaxos.node.handle.NodeHandle;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Tells what a host has of each group, from its replicas and its disk (rule F2). Used by one thread
 * at a time.
 */
final class Reports {

  private final HostOptions options;
  private final HostDirectory directory;
  private final Replicas replicas;
  private final StoredGroups stored;

  /** The groups that were found with data. A log never becomes empty again. */
  private final Set<String> used = ConcurrentHashMap.newKeySet();

  Reports(HostOptions options, HostDirectory directory, Replicas replicas, StoredGroups stored) {
    this.options = options;
    this.directory = directory;
    this.replicas = replicas;
    this.stored = stored;
  }

  /** Returns the groups of which this host has data, started or not. */
  SortedSet<String> withData(Map<String, GroupKeeper> keepers) {
    SortedSet<String> groups = new TreeSet<>(stored.except(Set.of()));
    groups.addAll(keepers.keySet());
    used.retainAll(groups);
    used.removeIf(it -> !keepers.containsKey(it) && !stored.hasIdentity(it));
    for (String group : groups) {
      GroupKeeper keeper = keepers.get(group);
      boolean isEmpty =
          keeper != null && HostedGroup.isEmpty(NodeHandle.of(keeper.hosted().node()).status());
      if (!used.contains(group)
          && !isEmpty // saves reading the directory
          && entryOf(group, keepers, List.of(), false)
              .filter(it -> it.state() == State.DATA)
              .isPresent()) {
        used.add(group);
      }
    }
    return new TreeSet<>(used);
  }

  /** Notes that a group's log may have gone. Called by any thread. */
  void forget(String group) {
    used.remove(group);
  }

  /**
   * Returns the entry of a group; empty while a replica that was not restored opens or closes.
   *
   * @param withPeers whether it must name the directories that the replica has met
   */
  Optional<Entry> entryOf(
      String group, Map<String, GroupKeeper> keepers, List<Integer> founders, boolean withPeers) {
    GroupKeeper keeper = keepers.get(group);
    if (keeper == null && replicas.isTaken(group)) {
      return whileOpening(group, founders);
    } else if (keeper != null && keeper.state() instanceof GroupState.Vacating) {
      return Optional.empty();
    }
    boolean isRestored = keeper != null && keeper.hosted().isRestored();
    NodeStatus status = keeper == null ? null : NodeHandle.of(keeper.hosted().node()).status();
    Path path = options.directoryOf(group);
    Optional<StoredReplica> replica;
    try {
      replica =
          status != null && !HostedGroup.isWaiting(status)
              ? Optional.of(running(status, path, withPeers, isRestored))
              : HostDirectory.hasLog(path)
                  ? Optional.of(StoredReplica.in(path, false))
                  : Optional.empty();
    } catch (IOException e) {
      return keeper != null || replicas.isTaken(group)
          ? whileOpening(group, founders) // it was read while it changed
          : Optional.of(unstarted(founders, Optional.empty()));
    }
    Optional<ClusterConfiguration> led =
        keeper == null ? Optional.empty() : keeper.hosted().slot().ledMembers();
    return Optional.of(
        new Entry(
            stateOf(group, replica),
            keeper != null,
            founders,
            keeper == null ? 0 : keeper.state().ticket(),
            replica,
            led,
            keeper == null ? Map.of() : keeper.leader().grants(),
            keeper != null && keeper.state().isStuck(),
            keeper != null && keeper.state() instanceof Divided divided && divided.isFirstHand()
                ? Optional.of(
                    new Report.Rival(keeper.hosted().slot().members().clusterId(), divided.rival()))
                : Optional.empty()));
  }

  /** A restored replica must be seen at any moment by another that starts (rule F10). */
  private Optional<Entry> whileOpening(String group, List<Integer> founders) {
    return stored.restored(group).map(it -> unstarted(founders, Optional.of(it)));
  }

  private static Entry unstarted(List<Integer> founders, Optional<StoredReplica> replica) {
    return new Entry(
        State.DATA,
        false,
        founders,
        0,
        replica,
        Optional.empty(),
        Map.of(),
        false,
        Optional.empty());
  }

  private static StoredReplica running(
      NodeStatus status, Path path, boolean withPeers, boolean isRestored) throws IOException {
    boolean isEmpty = HostedGroup.isEmpty(status);
    if (!isEmpty && !withPeers) {
      ClusterConfiguration now = status.members();
      boolean isFirstMember = now.epoch() == 0 && now.isVoter(status.identity().node());
      Set<NodeId> first = isFirstMember ? now.membership().voters() : Set.of();
      return new StoredReplica(
          status.identity(),
          new TreeSet<>(isRestored ? Set.of(status.identity().node()) : first),
          new TreeMap<>(),
          status.awaited().isEmpty(),
          false,
          false);
    }
    StoredReplica onDisk = StoredReplica.in(path, true);
    return new StoredReplica(
        status.identity(),
        onDisk.firstMembers(),
        onDisk.peers(),
        onDisk.isAdmitted(),
        onDisk.isRejected(),
        isEmpty);
  }

  private State stateOf(String group, Optional<StoredReplica> replica) {
    if (replica.filter(it -> !it.isEmpty()).isPresent()) {
      return State.DATA;
    } else if (directory.isElsewhere(group)) {
      return State.NOTED;
    } else if (replica.isPresent()) {
      return State.EMPTY;
    }
    return directory.noteOf(group).isPresent() ? State.NOTED : State.BLANK;
  }
}

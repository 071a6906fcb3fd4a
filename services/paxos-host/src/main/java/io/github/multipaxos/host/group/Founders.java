package io.github.multipaxos.host.group;

import io.github.multipaxos.host.disk.GroupNote;
import io.github.multipaxos.host.disk.GroupNote.Origin;
import io.github.multipaxos.host.disk.HostDirectory;
import io.github.multipaxos.host.options.GroupNames;
import io.github.multipaxos.host.options.HostOptions;
import io.github.multipaxos.host.options.ReplicaIds;
import io.github.multipaxos.host.rules.Hosts;
import io.github.multipaxos.log.FileLog;
import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.Member;
import io.github.multipaxos.model.Members;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.node.base.NodeStatus;
import io.github.multipaxos.node.handle.NodeHandle;
import io.github.multipaxos.node.identity.FoundingPermit;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;

/**
 * Knows with which hosts this one would found a group now (rule G3). In a fleet, those are the
 * hosts within the size. A host with a list follows the members of its source group, and records
 * them, because a new group may start before that one does. Thread-safe.
 */
public final class Founders {

  private static final Logger LOG = AsyncLogger.of("io.github.multipaxos.host");

  private final HostOptions options;
  private final HostDirectory directory;
  private final Replicas replicas;
  private final StoredGroups stored;
  private final BooleanSupplier awaitsChange;
  private final FoundingPermit permit;
  private final Set<String> holders = ConcurrentHashMap.newKeySet();

  /**
   * Creates the founders of a host.
   *
   * @param awaitsChange whether this host is changing the members of its other groups
   */
  public Founders(
      HostOptions options,
      HostDirectory directory,
      Replicas replicas,
      StoredGroups stored,
      BooleanSupplier awaitsChange) {
    this.options = options;
    this.directory = directory;
    this.replicas = replicas;
    this.stored = stored;
    this.awaitsChange = awaitsChange;
    Path file = FileLog.in(options.data()).foundingFile().orElseThrow();
    // Groups on other disks may have data although this directory has none.
    String subject = options.otherDisks().isEmpty() ? "cluster" : "cluster or group";
    this.permit = new FoundingPermit(file, subject, () -> hasDataOnVolume(replicas, stored));
  }

  private static boolean hasDataOnVolume(Replicas replicas, StoredGroups stored) {
    return stored.hadDataOnVolume()
        || replicas.all().entrySet().stream()
            .anyMatch(
                it ->
                    stored.provesVolume(it.getKey())
                        && !HostedGroup.isEmpty(NodeHandle.of(it.getValue()).status()));
  }

  /** Returns the host's permit to found groups, which a host with data needs no file for. */
  FoundingPermit permit() {
    return permit;
  }

  /** Returns what the operator must do before this host begins to found a group (rule N16). */
  public Optional<String> whyUnpermitted() {
    boolean isLocal =
        options.hosts().stream()
            .flatMap(
                host ->
                    options.addressOf(host).map(it -> Member.parse(NodeId.of(host), it)).stream())
            .allMatch(FoundingPermit::isLoopback);
    return isLocal || options.isDevelopment() ? Optional.empty() : permit.whyMissing();
  }

  /** Returns the hosts that would found a group now; empty if this host cannot tell. */
  public List<Integer> hosts() {
    return options.fleet().isPresent()
        ? options.hosts()
        : nextGroup().map(GroupNote::hosts).orElse(List.of());
  }

  /** Returns the note with which a host without a fleet would found a group now. */
  Optional<GroupNote> nextGroup() {
    record();
    if (awaitsChange.getAsBoolean()) {
      return Optional.empty();
    }
    if (isNewHost() && !options.neverFounds()) {
      return Optional.of(new GroupNote(options.self().id(), options.members(), Origin.FIRST));
    }
    // A host in development is alone, also while its first group has yet to show its members.
    return options.isDevelopment()
        ? Optional.of(new GroupNote(options.self().id(), options.members(), Origin.ADDED))
        : directory.founders();
  }

  /** Keeps the recorded hosts while a group needs them to find its rival (rule F10). */
  public void holdFor(String group, boolean isNeeded) {
    if (isNeeded) {
      holders.add(group);
    } else {
      holders.remove(group);
    }
  }

  private synchronized void record() {
    Optional<Hosts> source = source();
    try {
      if (source.isPresent() && holders.stream().noneMatch(replicas::isTaken)) {
        directory.noteFounders(source.flatMap(this::noteOf));
      }
    } catch (IOException e) {
      LOG.warn("cannot record the members in directory={} cause={}", options.data(), e.toString());
    }
  }

  private Optional<GroupNote> noteOf(Hosts hosts) {
    List<Member> members = new ArrayList<>();
    for (int host : hosts.founders()) {
      hosts.addressOf(host).ifPresent(it -> members.add(Member.parse(NodeId.of(host), it)));
    }
    Origin origin = hosts.isPlain() ? Origin.ADDED : Origin.PARTIAL;
    return hosts.isChanging() || members.size() < hosts.founders().size()
        ? Optional.empty()
        : Optional.of(new GroupNote(options.self().id(), Members.of(members), origin));
  }

  /** Returns whether no group with the host's members has had content, so that its list counts. */
  boolean isNewHost() {
    return !stored.hadData()
        && directory.founders().isEmpty()
        && replicas.all().entrySet().stream()
            .allMatch(
                it ->
                    HostedGroup.isEmpty(NodeHandle.of(it.getValue()).status())
                        || options.hasOwnMembers(it.getKey()));
  }

  /** Returns whether the host has kept its notes, or its cluster has gained a member (rule G1). */
  boolean isEstablished() {
    int listed = options.hosts().stream().mapToInt(it -> it).max().orElse(0);
    return stored.hadNotes()
        || options.joins()
        || replicas.all().values().stream()
            .anyMatch(it -> NodeHandle.of(it).status().members().lastId() > listed);
  }

  /**
   * Returns the members of the main group if the host began with one, and otherwise those of the
   * first running group that knows them. Empty if there is none.
   */
  public Optional<Hosts> source() {
    GroupNote main = directory.notes().get(GroupNames.MAIN);
    // A main group that is added later takes its members from the others, like any new group.
    boolean hasMain = main != null && !main.isAdded();
    for (var entry : replicas.all().entrySet()) {
      String group = entry.getKey();
      if (hasMain && !HostOptions.isMain(group)) {
        break;
      }
      NodeStatus status = NodeHandle.of(entry.getValue()).status();
      if (status.failure().isEmpty()
          && knowsMembers(status)
          && isComplete(group, status)
          && !options.hasOwnMembers(group)) {
        return Optional.of(hostsOf(group, status.members()));
      }
    }
    return Optional.empty();
  }

  /** A node shows the members in its log only after its first step. */
  private static boolean knowsMembers(NodeStatus status) {
    return status.members().lastId() > 0
        && status.members().epoch() >= status.identity().opened().ballot().epoch()
        && (status.members().epoch() > 0 || status.chosenSlot() > 0);
  }

  /** An added group tells nothing until it has the members that it was to get. */
  private boolean isComplete(String group, NodeStatus status) {
    GroupNote note = directory.notes().get(group);
    ClusterConfiguration members = status.members();
    return note == null
        || !note.isAdded()
        || (members.members().containsKey(note.replica())
            && (note.origin() != Origin.PARTIAL
                || !members.lastRequest().equals(ClusterConfiguration.NO_REQUEST)));
  }

  private Hosts hostsOf(String group, ClusterConfiguration members) {
    GroupNote note = directory.notes().get(group);
    return Hosts.of(
        members, List.of(options.members(), note == null ? options.members() : note.members()));
  }

  /** Returns where to ask a host about a group. One that is joining is where it was announced. */
  public Optional<String> addressOf(int host, String group, ClusterConfiguration members) {
    return Optional.ofNullable(
            options.fleet().isEmpty() ? Hosts.announced(members).get(host) : null)
        .or(() -> options.addressOf(host))
        .or(() -> hostsOf(group, members).addressOf(host))
        .or(
            () ->
                directory
                    .founders()
                    .flatMap(it -> ReplicaIds.addressIn(List.of(it.members()), host)))
        .or(() -> source().flatMap(it -> it.addressOf(host)));
  }
}

package io.github.multipaxos.host.group;

import io.github.multipaxos.host.disk.HostDirectory;
import io.github.multipaxos.host.disk.Volumes;
import io.github.multipaxos.host.options.GroupNames;
import io.github.multipaxos.host.options.HostOptions;
import io.github.multipaxos.host.options.ReplicaIds;
import io.github.multipaxos.log.shared.SharedLogs;
import io.github.multipaxos.log.tool.StoredReplica;
import io.github.multipaxos.node.identity.FoundingPermit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The groups that have a directory or a note on a host, whether they run or not. Thread-safe. */
public final class StoredGroups {

  private final HostOptions options;
  private final HostDirectory directory;

  /** The groups whose directories were there at the start of the host, with a note or without. */
  private final SortedSet<String> found = new TreeSet<>();

  private final boolean hadNotes;
  private final boolean hadData;
  private final boolean hadDataOnVolume;
  private final boolean hadRestoredGroup;

  /** Reads the disk before any group opens, and completes what a crash has interrupted there. */
  public StoredGroups(HostOptions options, HostDirectory directory) throws IOException {
    this.options = options;
    this.directory = directory;
    found.addAll(HostDirectory.namesIn(options.data().resolve(SharedLogs.GROUPS)));
    found.removeIf(name -> name.startsWith("."));
    options.groups().declareStored(known());
    for (String group : known()) {
      Volumes.finish(options.directoryOf(group));
    }
    hadNotes = !directory.notes().isEmpty();
    hadData =
        options.fleet().isEmpty()
            && known().stream().anyMatch(it -> !options.hasOwnMembers(it) && hasData(it));
    hadDataOnVolume = known().stream().anyMatch(it -> provesVolume(it) && hasData(it));
    // A restored group may have been moved to another disk before its first start.
    hadRestoredGroup =
        Stream.concat(known().stream().map(options::directoryOf), options.otherDisks().stream())
            .anyMatch(it -> Files.exists(it.resolve("origin.txt")));
  }

  private boolean hasData(String group) {
    Path path = options.directoryOf(group);
    try {
      return HostDirectory.hasLog(path) && !StoredReplica.in(path, false).isEmpty();
    } catch (IOException e) { // the start of that group reports the damage
      return true;
    }
  }

  /**
   * Returns whether content in a group shows that the host's own data directory is mounted. It does
   * not if the group is on another disk, or can be founded without a permit (rule N16).
   */
  boolean provesVolume(String group) {
    boolean isLocal =
        options
            .firstMembersOf(group)
            .filter(it -> it.all().stream().allMatch(FoundingPermit::isLoopback))
            .isPresent();
    return !isLocal && options.directoryOf(group).equals(options.usualDirectoryOf(group));
  }

  /** Returns whether such a group had content when the host started. */
  boolean hadDataOnVolume() {
    return hadDataOnVolume;
  }

  /** Returns whether the host had the note of a replica when it started. */
  boolean hadNotes() {
    return hadNotes;
  }

  /**
   * Returns whether a host without a fleet had content in a group with its members at the start.
   */
  boolean hadData() {
    return hadData;
  }

  /** Returns whether the host has a restored or recovered group, or has joined one (rule G2). */
  public boolean isRestored() {
    return hadRestoredGroup || directory.hasJoinedRestored();
  }

  /** Returns the replica of a group if a restore or a recovery has written it. It may be open. */
  public Optional<StoredReplica> restored(String group) {
    try {
      return Optional.of(StoredReplica.in(options.directoryOf(group), true))
          .filter(it -> ReplicaIds.isRestored(it.identity().node(), it.firstMembers()));
    } catch (IOException e) { // There is no log, or the start of that group reports the damage.
      return Optional.empty();
    }
  }

  /** Returns why a restored host founds no group of a name; empty if the settings ask for that. */
  public Optional<String> lackedByRestore(String group) {
    return options.isDeclaredNew(group)
        ? Optional.empty()
        : Optional.of(
            ("this host has no group '%1$s', and does not found it unasked, because its cluster was"
                    + " restored or recovered. If '%1$s' had data, stop the host, and add it with"
                    + " 'paxos restore FILE --group %1$s'. If it is new, or you accept its loss, set"
                    + " %2$s=%3$s on every host")
                .formatted(group, options.own(group).nameOf("new-in"), options.cluster()));
  }

  /** Throws if the name of a group differs from that of a stored one only in letter case. */
  void requireSpelling(String group) {
    for (String other : known()) {
      if (other.equalsIgnoreCase(group)
          && (directory.noteOf(other).isPresent() || Files.exists(options.directoryOf(other)))) {
        GroupNames.requireSameCase(group, other);
      }
    }
  }

  private SortedSet<String> known() {
    SortedSet<String> known = new TreeSet<>(found);
    known.add(GroupNames.MAIN);
    known.addAll(directory.notes().keySet());
    return known;
  }

  /** Returns the groups that have a log or the note of a replica, except some. */
  public SortedSet<String> except(Set<String> groups) {
    SortedSet<String> stored = known();
    stored.removeAll(groups);
    stored.removeIf(it -> !hasIdentity(it) && !Files.exists(directory.fileOf(it)));
    return stored;
  }

  public boolean hasIdentity(String group) {
    return Files.exists(options.directoryOf(group).resolve("identity"));
  }

  /** Returns the groups that are stored here or have data elsewhere, and do not run. */
  public SortedSet<String> unstarted(Set<String> running) {
    SortedSet<String> groups = except(running);
    groups.addAll(directory.elsewhere());
    groups.removeAll(running);
    return groups;
  }
}

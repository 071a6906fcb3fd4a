package io.github.multipaxos.node.state;

import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.node.base.NodeSettings;
import io.github.multipaxos.node.base.StateMachineFailure;
import io.github.multipaxos.node.state.names.MemberNames;
import io.github.multipaxos.node.state.names.ReleaseNames;
import io.github.multipaxos.protocol.step.LevelRules;
import io.github.multipaxos.wrapper.MachineParts;
import io.github.multipaxos.wrapper.MigrationName;
import io.github.multipaxos.wrapper.MigrationState;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Stops a release before it needs the code of a command version or of a migration that it has
 * deleted (rule RL10). Used by the thread that applies, unless a method says otherwise.
 */
public final class DeletedCode {

  private static final String FINISH =
      ". The data is intact: start this node with a release that still has the migration. Deploy"
          + " this release again when 'paxos status' says that the migration's code may be deleted";

  private static final String AWAIT_THE_SNAPSHOTS =
      "Each member then takes a snapshot by itself, unless snapshot-bytes is 0. Deploy this release"
          + " again when all have one; of a migration, 'paxos status' says when its code may be"
          + " deleted";

  private final NodeId self;
  private final int oldest;
  private final int newest;
  private final @Nullable MigrationState tables;
  private MemberNames checkedNames = MemberNames.NONE;
  private @Nullable Need need;
  private boolean isUnneeded;

  /** The highest command version at which the state may have been changed. */
  private volatile int usedVersion;

  /** The migrations of the release that wrote the restored snapshot, if its names are known. */
  private volatile @Nullable Set<MigrationName> ofSnapshot;

  /**
   * The code for lack of which a release has stopped.
   *
   * @param isGivenUp whether {@code oldestCommandVersion()} declares that it is deleted
   */
  public record Need(String what, boolean isGivenUp) {}

  public DeletedCode(NodeSettings<?, ?> settings) {
    this.self = settings.self();
    this.oldest = settings.oldestCommandVersion();
    this.newest = settings.supported().commands();
    this.tables = settings.tables().map(MachineParts.Tables::migrations).orElse(null);
  }

  /** Returns why this release has stopped, if this class has stopped it. */
  public Optional<Need> need() {
    return Optional.ofNullable(need);
  }

  /** Says whether commands bypass the application, as only the check of a saved release does. */
  public void setUnneeded(boolean isUnneeded) {
    this.isUnneeded = isUnneeded;
  }

  /** Checks the state before a run of the application's commands. */
  @SuppressWarnings("ReferenceEquality") // the names are immutable, and replaced when they change
  public void beforeRun(MemberNames names, ClusterConfiguration members)
      throws StateMachineFailure {
    int version = members.versions().commands();
    if ((version != usedVersion || names != checkedNames) && !isUnneeded) {
      requireVersion(version, "the log has a command");
      boolean endsMigrations =
          LevelRules.of(members.versions()).hasReleaseChecks()
              && tables != null
              && tables.isEmpty();
      requireMigrations(listedByAll(names), version, endsMigrations);
      usedVersion = version;
      Optional<String> added = endsMigrations ? refusalOfAddition(names) : Optional.empty();
      if (added.isPresent()) { // The commands would write another form than they first did.
        throw new StateMachineFailure(added.get(), null);
      }
      checkedNames = names;
    }
  }

  /** Checks the library's part of a snapshot. Before the first command, a state has no rows. */
  public void beforeRestore(Checkpoint from) throws StateMachineFailure {
    int version = from.configuration().versions().commands();
    if (from.applied().highestOrigin() > 0) {
      requireVersion(version, "the snapshot of slot " + from.slot() + " has a state");
      usedVersion = version;
    }
  }

  /** Checks the migrations of a state that has just been restored. */
  void afterRestore(Checkpoint from) throws StateMachineFailure {
    Set<String> written = from.written().names();
    Set<MigrationName> ofWriter = MigrationName.listedIn(written);
    ofSnapshot = written.isEmpty() ? null : ofWriter;
    Set<MigrationName> listed = listedByAll(from.names());
    // A backup knows no members. With members, the writer may be the only one to declare it.
    listed.addAll(listsOf(from.names()).isEmpty() ? ofWriter : Set.of());
    requireMigrations(
        listed, from.configuration().versions().commands(), from.applied().highestOrigin() == 0);
  }

  private void requireVersion(int version, String place) throws StateMachineFailure {
    if (version < oldest) {
      need = new Need("command version " + version, /* isGivenUp= */ true);
      throw new StateMachineFailure(
          ("%s of command version %d, but this release has deleted the code of that version:"
                      + " oldestCommandVersion() returns %d. The data is intact: start this node with"
                      + " a release that still has that code, and let it finish its upgrade. ")
                  .formatted(place, version, oldest)
              + (tables == null ? ReleaseNames.CLEAR_THE_LOG : AWAIT_THE_SNAPSHOTS),
          null);
    }
  }

  private void requireMigrations(Set<MigrationName> listed, int version, boolean isEmpty)
      throws StateMachineFailure {
    SortedMap<MigrationName, Long> begun = begun();
    for (MigrationName name : lacking(listed, begun)) {
      if (name.version() <= version && !isOver(name, begun, isEmpty)) {
        need = new Need(name.toString(), name.version() <= oldest);
        throw new StateMachineFailure(
            "this release lacks "
                + name
                + ", which has not finished in this node's data"
                + FINISH
                + adviceOnOldest(name),
            null);
      }
    }
  }

  /**
   * Returns why a member that has applied the log must not go on with this release. Called by any
   * thread.
   */
  public Optional<String> refusal(NodeId member, MemberNames known) {
    SortedMap<NodeId, Set<MigrationName>> lists = listsOf(known);
    if (lists.size() > 1) { // A migration that only this member has had may be withdrawn.
      lists.remove(member);
    }
    return refusalOfAddition(known)
        .or(
            () ->
                refusalOfRemoval(
                    lists.isEmpty() ? listedAnywhere(known) : union(lists.values()), begun()));
  }

  private Optional<String> refusalOfAddition(MemberNames known) {
    if (ofSnapshot == null && listsOf(known).isEmpty()) {
      return Optional.empty();
    }
    Set<MigrationName> anywhere = listedAnywhere(known);
    // A version that the members reach before their announcements has had no command yet.
    return declared().stream()
        .filter(
            it ->
                it.version() <= usedVersion
                    && !anywhere.contains(it)
                    && !isKnownToState(it, begun(), known))
        .findFirst()
        .map(this::added);
  }

  private Set<MigrationName> listedAnywhere(MemberNames known) {
    Set<MigrationName> written = ofSnapshot;
    Set<MigrationName> anywhere = union(listsOf(known).values());
    anywhere.addAll(written == null ? Set.of() : written);
    return anywhere;
  }

  /**
   * Returns whether a migration that this release lacks has finished, or has nothing to do.
   *
   * @param isEmpty whether the state is empty, so that the next request ends the migration
   */
  private boolean isOver(MigrationName name, Map<MigrationName, Long> begun, boolean isEmpty) {
    Long finished = begun.get(name);
    if (finished != null) {
      return finished > 0;
    }
    return tables != null
        && name.version() <= oldest
        && (name.version() <= tables.emptyVersion() || isEmpty);
  }

  /**
   * Returns whether the state has taken account of a declared migration. An empty state passes for
   * any migration, so there a member must also have deleted code that this release still has.
   */
  private boolean isKnownToState(
      MigrationName name, Map<MigrationName, Long> begun, MemberNames known) {
    if (tables == null || (name.version() > tables.emptyVersion() && !tables.isEmpty())) {
      return begun.containsKey(name);
    }
    return oldest < name.version()
        && known.releases().values().stream()
            .anyMatch(it -> MigrationName.oldestIn(it.state()) >= name.version());
  }

  private String adviceOnOldest(MigrationName deleted) {
    return deleted.version() <= oldest
        ? ""
        : ". A release that deletes the migration must also override oldestCommandVersion(), and return "
            + deleted.version();
  }

  private String added(MigrationName name) {
    return ("this release adds %s, but the cluster has already used version %d without it. The data"
            + " is intact. If the migration is new, give it command version %d. If a later release"
            + " has deleted it, the rows already have the new form: start node %s with that release")
        .formatted(name, usedVersion, usedVersion + 1, self);
  }

  private Optional<String> refusalOfRemoval(
      Set<MigrationName> listed, Map<MigrationName, Long> begun) {
    // A release from before a migration keeps its version from becoming active.
    List<MigrationName> removed =
        lacking(listed, begun).stream().filter(it -> it.version() <= newest).toList();
    for (MigrationName name : removed) {
      if (!isOver(name, begun, tables != null && tables.isEmpty())) {
        return Optional.of(
            ("this release lacks %s, which the cluster has declared and has not finished%s. To"
                        + " withdraw a migration whose version is not active, first roll all members"
                        + " back to a release without that version")
                    .formatted(name, FINISH)
                + adviceOnOldest(name));
      }
    }
    return removed.stream()
        .filter(it -> it.version() > oldest)
        .max(MigrationName::compareTo)
        .map(
            it ->
                ("this release has deleted %s, so it would use an older backup without migrating"
                        + " its rows. The data is intact: override oldestCommandVersion() in the"
                        + " state machine, and return %d")
                    .formatted(it, it.version()));
  }

  private Set<MigrationName> lacking(Set<MigrationName> listed, Map<MigrationName, Long> begun) {
    Set<MigrationName> all = new TreeSet<>();
    if (tables != null) { // Another class is refused elsewhere, and a witness needs no code.
      all.addAll(listed);
      all.addAll(begun.keySet());
      declared().forEach(all::remove);
    }
    return all;
  }

  private List<MigrationName> declared() {
    return tables == null ? List.of() : tables.declared();
  }

  private SortedMap<MigrationName, Long> begun() {
    return tables == null ? new TreeMap<>() : tables.begun();
  }

  /** No step is proposed before all members declare its migration, so one cannot stop the rest. */
  private static Set<MigrationName> listedByAll(MemberNames names) {
    Collection<Set<MigrationName>> lists = listsOf(names).values();
    Set<MigrationName> common = union(lists);
    lists.forEach(common::retainAll);
    return common;
  }

  /** Returns the migrations of each member whose names of the state are known. */
  private static SortedMap<NodeId, Set<MigrationName>> listsOf(MemberNames names) {
    SortedMap<NodeId, Set<MigrationName>> lists = new TreeMap<>();
    names
        .releases()
        .forEach(
            (member, release) -> {
              if (!release.state().isEmpty()) {
                lists.put(member, MigrationName.listedIn(release.state()));
              }
            });
    return lists;
  }

  private static Set<MigrationName> union(Collection<Set<MigrationName>> lists) {
    Set<MigrationName> all = new TreeSet<>();
    lists.forEach(all::addAll);
    return all;
  }
}

package io.github.multipaxos.host.group;

import io.github.multipaxos.host.disk.GroupNote;
import io.github.multipaxos.host.disk.GroupNote.Origin;
import io.github.multipaxos.host.disk.HostDirectory;
import io.github.multipaxos.host.disk.Volumes;
import io.github.multipaxos.host.options.Fleet;
import io.github.multipaxos.host.options.HostOptions;
import io.github.multipaxos.host.options.ReplicaIds;
import io.github.multipaxos.log.FileLog;
import io.github.multipaxos.log.shared.SharedLogs;
import io.github.multipaxos.log.tool.StoredReplica;
import io.github.multipaxos.model.Epoch;
import io.github.multipaxos.model.Identity;
import io.github.multipaxos.model.Member;
import io.github.multipaxos.model.Members;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.node.identity.FoundingPermit;
import io.github.multipaxos.text.Settings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Says how the node of a group starts: on its directory, as the settings demand, or without a
 * replica until the other hosts have answered (rules F1, G2 and G3). Thread-safe.
 */
public final class Starts {

  /**
   * How to start a replica.
   *
   * @param isExisting whether its options, unlike those of a first start, found nothing by mistake
   * @param isDeferred whether the node waits for the inquiries; the other components mean nothing
   */
  public record Start(
      GroupNote note, Members members, boolean joins, boolean isExisting, boolean isDeferred) {
    Start(GroupNote note, Members members, boolean joins, boolean isExisting) {
      this(note, members, joins, isExisting, false);
    }
  }

  private final HostOptions options;
  private final HostDirectory directory;
  private final StoredGroups stored;
  private final Founders founders;

  public Starts(
      HostOptions options, HostDirectory directory, StoredGroups stored, Founders founders) {
    this.options = options;
    this.directory = directory;
    this.stored = stored;
    this.founders = founders;
  }

  /**
   * Returns how a group starts, or throws if it must not.
   *
   * @param hasStore whether its state machine has a store on disk, which only one replica can open
   */
  Start decide(String group, boolean hasStore) throws IOException {
    stored.requireSpelling(group);
    Path path = options.directoryOf(group);
    int told = finishExchange(group);
    Optional<GroupNote> note = directory.noteOf(group);
    Optional<SharedLogs.Owner> owner = SharedLogs.ownerOf(path);
    requireMoved(group, path, owner.isPresent());
    if (owner.isPresent()) {
      HostDirectory.requireOwn(options, group, owner.get());
      NodeId replica = owner.get().node();
      return options.fleet().isPresent()
          ? reopenIn(options.fleet().get(), group, replica, note)
          : reopen(group, replica, note);
    } else if (ReplicaIds.hostOf(new NodeId(told)) == options.id()) {
      return join(NodeId.of(told), options.joins() ? Origin.FIRST : Origin.ADDED);
    } else if (options.fleet().isPresent()
        || note.filter(it -> options.isLost(group, it.replica())).isPresent()) {
      return ask(group);
    }
    Start start = note.isPresent() ? replace(group, note.get()) : create(group, hasStore);
    if (start.isDeferred()) {
      Volumes.requireUsable(path);
    }
    return start;
  }

  /** Returns the start of a node that waits for the answers of the other hosts. */
  private Start ask(String group) throws IOException {
    Start any = join(options.self().id(), Origin.ADDED);
    // The log refuses to open on the remains of another, and says what to do.
    boolean isDeferred = !HostDirectory.hasLog(options.directoryOf(group));
    return new Start(any.note(), any.members(), true, false, isDeferred);
  }

  /** Clears away a log that the last run could not exchange. Returns the next id, or else 0. */
  private int finishExchange(String group) throws IOException {
    Path path = options.directoryOf(group);
    Volumes.finish(path);
    HostDirectory.Exchange exchange = directory.exchangeOf(group).orElse(null);
    if (exchange == null) {
      return 0;
    }
    if (HostDirectory.hasLog(path)) {
      Identity old = StoredReplica.in(path, false).identity();
      if (exchange.isOf(old) && !exchange.isRemoved()) {
        var _ = discardIfEmpty(group);
      } else if (exchange.isOf(old)
          && options.fleet().isEmpty()
          && (exchange.hadState() || StoredReplica.clusterIdIn(path).isEmpty())) {
        Volumes.retire(path, old);
      }
    }
    // Until the next log exists, only this note has its id.
    if (exchange.next() == 0 || HostDirectory.hasLog(path)) {
      directory.clearExchange(group);
    }
    return exchange.next();
  }

  /** Discards the note and then the log of a closed replica, unless that has content (rule F3). */
  public boolean discardIfEmpty(String group) throws IOException {
    Path path = options.directoryOf(group);
    if (!HostDirectory.hasLog(path) || !StoredReplica.in(path, false).isEmpty()) {
      return false;
    }
    directory.forget(group);
    Volumes.discard(path);
    return true;
  }

  /** Returns whether the hosts agree on the first members by asking, and no setting names them. */
  public boolean isAsked(String group) {
    Settings own = options.own(group);
    return options.fleet().isPresent()
        || !(HostOptions.isMain(group)
            || Stream.of("members", "join", "generation").anyMatch(own::has));
  }

  FoundingPermit permit() {
    return founders.permit();
  }

  /** Returns whether a refusal of a replica shows that its whole host has lost its data (G1). */
  boolean isRefusedWithHost(Start start) {
    return !start.note().isAdded() || !founders.isEstablished();
  }

  /** Returns the start of a first member, when all of these hosts have agreed (rule F3). */
  public Start foundWith(String group, List<Integer> hosts) throws IOException {
    if (options.fleet().isPresent()) {
      List<NodeId> ids = hosts.stream().map(NodeId::of).toList();
      Origin origin = HostOptions.isMain(group) ? Origin.FIRST : Origin.ADDED;
      return found(options.fleet().get().membersOf(ids), origin);
    }
    GroupNote next =
        founders
            .nextGroup()
            .filter(it -> it.hosts().equals(hosts))
            .orElseThrow(() -> new IOException("the members have just changed"));
    return foundAs(group, next);
  }

  private Start foundAs(String group, GroupNote next) throws IOException {
    List<NodeId> ids = next.hosts().stream().map(NodeId::of).toList();
    return found(
        withAddresses(group, ids, List.of(options.members(), next.members())), next.origin());
  }

  /** The first members are the recorded ones, whatever the size is now (rule N6). */
  private Start reopenIn(Fleet fleet, String group, NodeId replica, Optional<GroupNote> given) {
    Set<NodeId> voters = firstVotersOf(group);
    Members members = fleet.membersOf(voters.isEmpty() ? Set.of(replica) : voters);
    Origin origin = HostOptions.isMain(group) ? Origin.FIRST : Origin.ADDED;
    GroupNote note =
        given
            .filter(it -> it.replica().equals(replica))
            .orElse(new GroupNote(replica, members, origin));
    return new Start(note, members, voters.isEmpty(), fleet.neverBootstraps());
  }

  private Set<NodeId> firstVotersOf(String group) {
    return FileLog.in(options.directoryOf(group))
        .peekFirstEpoch()
        .<Set<NodeId>>map(Epoch::voters)
        .orElse(Set.of());
  }

  /** A group may have run in its usual directory, while a setting was missing or had no effect. */
  private void requireMoved(String group, Path path, boolean hasLog) throws IOException {
    Path usual = options.usualDirectoryOf(group);
    if (path.equals(usual) || !HostDirectory.hasLog(usual)) {
      return;
    }
    String setting = options.own(group).nameOf("data");
    if (!hasLog) {
      throw new IOException(
          "the log of the group '%s' is in %s, but %s names %s; move it there, or remove the setting"
              .formatted(group, usual, setting, path));
    } else if (lastStartIn(usual).compareTo(lastStartIn(path)) > 0) { // else a copy was left behind
      throw new IOException(
          ("the group '%s' has a log both in %s and in %s, which %s names. Keep both, and move the"
                  + " unwanted one away. If that is the second, also remove the setting")
              .formatted(group, usual, path, setting));
    }
  }

  private static FileTime lastStartIn(Path directory) throws IOException {
    Path identity = directory.resolve("identity");
    return Files.exists(identity) ? Files.getLastModifiedTime(identity) : FileTime.fromMillis(0);
  }

  private Start reopen(String group, NodeId replica, Optional<GroupNote> given) throws IOException {
    Optional<GroupNote> note = given.filter(it -> it.replica().equals(replica));
    boolean isExisting = options.neverFounds() || options.own(group).isOn("existing");
    Set<NodeId> voters = firstVotersOf(group);
    if (ReplicaIds.isRestored(replica, voters)) {
      requireAloneAfterRestore(group);
    }
    Members listed = options.firstMembersOf(group).orElse(options.members());
    boolean isAsListed = !options.joins() && ReplicaIds.generationOf(replica) == 0;
    boolean isAdded =
        !HostOptions.isMain(group) && !voters.isEmpty() && !voters.equals(Set.copyOf(listed.ids()));
    // A start that is cut short can leave the log of an added group without its note.
    Optional<GroupNote> unfinished =
        directory
            .founders()
            .filter(it -> given.isEmpty() && Set.copyOf(it.members().ids()).equals(voters));
    Optional<Origin> known = note.or(() -> unfinished).map(GroupNote::origin);
    Origin origin = known.orElse(isAdded ? Origin.ADDED : Origin.FIRST);
    // An added group that rule N13 has stopped listens again, and lets the others start (rule G1).
    isExisting |=
        origin != Origin.FIRST
            && !voters.isEmpty()
            && StoredReplica.in(options.directoryOf(group), true).peers().containsKey(replica);
    Members members;
    if (voters.isEmpty()) {
      members = membersToJoin(replica);
    } else if (origin == Origin.FIRST && isAsListed) {
      members = listed; // the node compares it with what it has recorded (rule N6)
    } else {
      List<Members> lists = new ArrayList<>(List.of(listed, options.members()));
      note.ifPresent(it -> lists.add(it.members()));
      directory.founders().ifPresent(it -> lists.add(it.members()));
      members = withAddresses(group, voters, lists);
    }
    return new Start(
        note.orElse(new GroupNote(replica, members, origin)),
        members,
        voters.isEmpty(),
        isExisting);
  }

  /**
   * Checks the first start of a host whose directory a restore or a recovery has written. Such a
   * directory is a whole cluster, so two hosts that were both restored would serve two histories.
   * Where one group was restored, the host asks the listed hosts instead (rule F10).
   */
  private void requireAloneAfterRestore(String group) throws IOException {
    boolean expectsOthers = options.joins() || options.hosts().size() > 1;
    if (expectsOthers && !stored.hadNotes() && !options.own(group).has("cluster")) {
      throw new IOException(
          ("%s was restored or recovered, so it holds a new cluster whose only member is this host,"
                  + " but the settings %s. Start only one host on restored data. If that is another"
                  + " host, give this one an empty data directory and join-as, and add it with 'paxos"
                  + " members --all add'. If it is this host, set members=%d=%s and existing=true,"
                  + " without join and join-as, and do not start it as a witness")
              .formatted(
                  options.directoryOf(group),
                  options.joins() ? "say that it joins a cluster" : "list other members",
                  options.id(),
                  options.self().address()));
    }
  }

  /** Returns the addresses of the hosts that a restored replica asks (rule F10). */
  public SortedMap<Integer, String> listedBeside(String group) {
    SortedMap<Integer, String> others = new TreeMap<>();
    options.hosts().forEach(host -> options.addressOf(host).ifPresent(it -> others.put(host, it)));
    // The note knows the hosts that join-as does not list, and those of the groups that go on.
    Optional<Members> present =
        directory
            .founders()
            .filter(it -> options.joins() || options.own(group).has("cluster"))
            .map(GroupNote::members);
    for (Members list :
        Stream.concat(options.firstMembersOf(group).stream(), present.stream()).toList()) {
      list.ids()
          .forEach(it -> others.putIfAbsent(it.value(), list.get(it).orElseThrow().address()));
    }
    others.remove(options.id());
    return others;
  }

  private Start replace(String group, GroupNote lost) throws IOException {
    NodeId next = ReplicaIds.of(options.generationOf(group), options.id());
    // The generation with which a host has joined says nothing about the groups added since.
    boolean isMeant = !lost.isAdded() || options.own(group).has("generation");
    if (!isMeant || next.compareTo(lost.replica()) <= 0) {
      throw new IOException(
          ("%s has no identity file, but this host has run the group '%s' before. Check the path, the"
                  + " group's setting data, and that the volume is mounted. If the directory is lost,"
                  + " set %s=%s, and the leader replaces that replica. Only if the group is to begin"
                  + " anew, delete its directory and %s on every host")
              .formatted(
                  options.directoryOf(group),
                  group,
                  options.own(group).nameOf("lost"),
                  lost.replica(),
                  directory.fileOf(group)));
    }
    return join(next, Origin.ADDED);
  }

  private Start create(String group, boolean hasStore) throws IOException {
    Settings own = options.own(group);
    if (own.isOn("existing")) {
      throw new IOException(
          "%s contains no log, but %s says that it does; check the path, and that the volume is mounted"
              .formatted(options.directoryOf(group), own.nameOf("existing")));
    }
    NodeId joining = ReplicaIds.of(options.generationOf(group), options.id());
    boolean isNewHost = founders.isNewHost();
    if (own.isOn("join") || (own.has("generation") && options.generationOf(group) > 0)) {
      return join(joining, Origin.ADDED);
    } else if (options.joins() && isNewHost) {
      // A store could get no other id without a restart, so its id is not guessed.
      boolean awaitsId = hasStore && options.generationOf(group) == 0;
      return awaitsId ? ask(group) : join(joining, Origin.FIRST);
    } else if (directory.isElsewhere(group)) {
      return ask(group);
    }
    requireMayFound(group, isNewHost);
    Optional<Members> given = options.firstMembersOf(group);
    if (given.isPresent() || (isNewHost && HostOptions.isMain(group))) {
      return found(given.orElse(options.members()), isNewHost ? Origin.FIRST : Origin.ADDED);
    }
    // This is read only once, because it is briefly unknown while the main group elects its first
    // leader.
    Optional<GroupNote> alone =
        founders.nextGroup().filter(it -> it.hosts().equals(List.of(options.id())));
    return alone.isPresent() ? foundAs(group, alone.get()) : ask(group);
  }

  private void requireMayFound(String group, boolean isNewHost) throws IOException {
    Optional<String> lacked = stored.lackedByRestore(group).filter(it -> stored.isRestored());
    if (lacked.isPresent()) {
      throw new IOException(lacked.get());
    } else if (isNewHost && options.isExisting()) {
      throw new IOException(
          "cannot add the group '"
              + group
              + "': this host was told to use an existing data directory, and none of its groups has"
              + " ever had a leader. Check that the right volume is mounted, and start the other"
              + " groups first");
    }
    Optional<String> other = directory.notes().keySet().stream().findFirst();
    if (other.isPresent() && founders.source().isEmpty()) { // no start has checked the cluster
      Optional<SharedLogs.Owner> owner = SharedLogs.ownerOf(options.directoryOf(other.get()));
      if (owner.isPresent()) {
        HostDirectory.requireOwn(options, other.get(), owner.get());
      }
    }
  }

  private Start found(Members members, Origin origin) {
    return new Start(
        new GroupNote(options.self().id(), members, origin), members, false, options.neverFounds());
  }

  public Start join(NodeId replica, Origin origin) {
    Members members = membersToJoin(replica);
    return new Start(new GroupNote(replica, members, origin), members, true, false);
  }

  /** The listed ids are those of the peers only in the first generation. */
  private Members membersToJoin(NodeId replica) {
    return ReplicaIds.generationOf(replica) == 0 && options.fleet().isEmpty()
        ? options.members()
        : Members.of(List.of(Member.parse(replica, options.self().address())));
  }

  private Members withAddresses(String group, Collection<NodeId> ids, List<Members> lists)
      throws IOException {
    List<Member> members = new ArrayList<>();
    for (NodeId id : ids) {
      int host = ReplicaIds.hostOf(id);
      Optional<String> address = ReplicaIds.addressIn(lists, host);
      if (address.isEmpty() || address.get().isEmpty()) {
        throw new IOException(
            "the address of host %d, a first member of the group '%s', is not known; list %s in groups.%s.members"
                .formatted(host, group, ids, group));
      }
      members.add(Member.parse(id, address.get()));
    }
    return Members.of(members);
  }
}

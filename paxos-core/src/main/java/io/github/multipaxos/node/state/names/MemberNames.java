package io.github.multipaxos.node.state.names;

import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.CommandId;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.protocol.step.LevelRules;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The names that the members have {@linkplain Announcement announced}, and the fences against
 * commands that were checked before a member announced less (rules C7 and C8). Part of the
 * replicated state: it depends on the log alone, and never on a codec. Immutable.
 */
public final class MemberNames {

  public static final MemberNames NONE = new MemberNames(new TreeMap<>(), ReleaseHistory.NONE);

  private final SortedMap<NodeId, Entry> entries;
  private final ReleaseHistory history;
  private final boolean hasFences;

  /** A place among the commands, or among the announcements, of one member. */
  private record Place(long boot, long sequence) {
    static final Place FIRST = new Place(0, 0);

    boolean isAfter(Place other) {
      return boot != other.boot ? boot > other.boot : sequence > other.sequence;
    }

    Place max(Place other) {
      return isAfter(other) ? this : other;
    }
  }

  /**
   * What is known of one member.
   *
   * @param answers its {@link AnswerNames}, which are never presumed
   * @param announced its latest announcement; {@link Place#FIRST} if the names are presumed
   * @param fenceSlot the slot since which all its commands are dropped; 0 if they are not
   * @param dropped its commands up to here are dropped for good, because it proposes them again
   */
  private record Entry(
      ReleaseNames release, Set<String> answers, Place announced, long fenceSlot, Place dropped) {
    static Entry presumed(ReleaseNames release) {
      return new Entry(release, Set.of(), Place.FIRST, 0, Place.FIRST);
    }

    Set<String> names() {
      return release.commands();
    }

    Entry fenced(long slot, Place through) {
      return new Entry(release, answers, announced, slot, dropped.max(through));
    }
  }

  private MemberNames(SortedMap<NodeId, Entry> entries, ReleaseHistory history) {
    this.entries = entries;
    this.history = history;
    this.hasFences =
        entries.values().stream().anyMatch(it -> it.fenceSlot > 0 || it.dropped.boot > 0);
  }

  public boolean isEmpty() {
    return entries.isEmpty();
  }

  /** Returns the names of a member; empty if none are known, and it counts as reading all. */
  public Set<String> of(NodeId member) {
    return releaseOf(member).commands();
  }

  /** Returns all names of a member, as far as they are known. */
  public ReleaseNames releaseOf(NodeId member) {
    Entry entry = entries.get(member);
    return entry == null ? ReleaseNames.NONE : entry.release;
  }

  /** Returns the names of a member's results and events; empty if it has announced none. */
  public Set<String> answersOf(NodeId member) {
    Entry entry = entries.get(member);
    return entry == null ? Set.of() : entry.answers;
  }

  /** Returns whether a member has lately announced these names of results and events. */
  boolean hasHadAnswers(Set<String> answers) {
    return history.hasAnswers(answers);
  }

  /** Returns a new map of all that is known of the members. */
  public SortedMap<NodeId, ReleaseNames> releases() {
    SortedMap<NodeId, ReleaseNames> all = new TreeMap<>();
    entries.forEach((member, entry) -> all.put(member, entry.release));
    return all;
  }

  /** Returns whether the names of a member are its own word, and not presumed. */
  boolean hasSpoken(NodeId member) {
    Entry entry = entries.get(member);
    return entry != null && entry.announced.isAfter(Place.FIRST);
  }

  /** Returns whether a member runs this release, or has run it lately. */
  boolean hasHad(ReleaseNames release) {
    return releases().containsValue(release) || history.find(release).isPresent();
  }

  /**
   * Returns whether the cluster has had this release, and since then only commands that it reads.
   */
  public boolean hasStayedWithin(ReleaseNames release) {
    return history.find(release).filter(it -> !it.isOutgrown()).isPresent();
  }

  /** Returns what a cluster keeps that is restored from a backup, and has other members. */
  public MemberNames withoutMembers() {
    return new MemberNames(new TreeMap<>(), history);
  }

  /** Returns the members that have names, with these. */
  public SortedMap<NodeId, Set<String>> all() {
    SortedMap<NodeId, Set<String>> all = new TreeMap<>();
    entries.forEach((member, entry) -> all.put(member, entry.names()));
    all.values().removeIf(Set::isEmpty);
    return all;
  }

  /** Returns the slot since which the commands of a member are dropped; 0 if they are not. */
  public long fenceSlot(NodeId member) {
    Entry entry = entries.get(member);
    return entry == null ? 0 : entry.fenceSlot;
  }

  /** Returns whether any command is dropped, now or when it is chosen late. */
  public boolean hasFences() {
    return hasFences;
  }

  /** Returns whether a command must not be applied. */
  public boolean drops(NodeId origin, long boot, long sequence) {
    Entry entry = entries.get(origin);
    return entry != null
        && (entry.fenceSlot > 0 || !new Place(boot, sequence).isAfter(entry.dropped));
  }

  /** Returns the state in which a second copy of a dropped command is dropped too. */
  public MemberNames afterDropping(CommandId id) {
    SortedMap<NodeId, Entry> next = new TreeMap<>(entries);
    next.computeIfPresent(
        id.origin(), (node, it) -> it.fenced(it.fenceSlot, new Place(id.boot(), id.sequence())));
    return new MemberNames(next, history);
  }

  /** Returns the state after an announcement. One that is overtaken changes nothing. */
  public MemberNames after(
      CommandId id, Announcement said, long slot, ClusterConfiguration members) {
    Place place = new Place(-id.boot(), id.sequence());
    Entry before = entries.getOrDefault(id.origin(), Entry.presumed(ReleaseNames.NONE));
    if (!members.members().containsKey(id.origin()) || !place.isAfter(before.announced)) {
      return this;
    }
    // If members of both classes announce at once, the first decides and only the others stop.
    if (entries.values().stream()
        .anyMatch(it -> StateNames.differInTables(it.release.state(), said.state()))) {
      return this;
    }
    SortedMap<NodeId, Entry> next = new TreeMap<>(entries);
    ReleaseNames release = new ReleaseNames(said.names(), said.state());
    // The first word on the state is no change of the release.
    boolean isOther =
        !before.names().equals(said.names())
            || (!before.release.state().isEmpty() && !before.release.equals(release));
    if (!before.names().isEmpty() && isOther) {
      // A member that has never spoken may run the release that this one leaves behind.
      members
          .members()
          .forEach(
              (node, member) -> {
                if (!member.isWitness()) {
                  next.putIfAbsent(node, Entry.presumed(before.release));
                }
              });
    }
    Entry after = new Entry(release, said.answers(), place, before.fenceSlot, before.dropped);
    boolean isLifted = before.fenceSlot > 0 && said.fenceSlot() == before.fenceSlot;
    next.put(
        id.origin(),
        isLifted ? after.fenced(0, new Place(place.boot, said.lastSequence())) : after);
    if (isNarrowedBy(said.names())) {
      next.replaceAll((node, it) -> it.names().isEmpty() ? it : it.fenced(slot, Place.FIRST));
    }
    return with(next, history.withAnswers(said.answers()), members);
  }

  private static MemberNames with(
      SortedMap<NodeId, Entry> next, ReleaseHistory history, ClusterConfiguration members) {
    return new MemberNames(
        next,
        LevelRules.of(members.versions()).hasStateChecks()
            ? history.with(next.values().stream().map(Entry::release).toList())
            : history);
  }

  /** The commands on their way suit every member, and so whoever knows all names of one member. */
  private boolean isNarrowedBy(Set<String> names) {
    SortedMap<NodeId, Set<String>> all = all();
    return !names.isEmpty()
        && !all.isEmpty()
        && all.values().stream().noneMatch(names::containsAll);
  }

  /** Returns the state without the nodes that are no members. */
  public MemberNames within(ClusterConfiguration members) {
    SortedMap<NodeId, Entry> next = new TreeMap<>(entries);
    boolean isChanged = next.keySet().retainAll(members.members().keySet());
    return isChanged || (!next.isEmpty() && !hasHistory()) ? with(next, history, members) : this;
  }

  public void writeTo(DataOutputStream out) throws IOException {
    out.writeInt(entries.size());
    for (var member : entries.entrySet()) {
      Entry entry = member.getValue();
      out.writeInt(member.getKey().value());
      Announcement.write(entry.names(), out);
      out.writeLong(entry.announced.boot);
      out.writeLong(entry.announced.sequence);
      out.writeLong(entry.fenceSlot);
      out.writeLong(entry.dropped.boot);
      out.writeLong(entry.dropped.sequence);
    }
  }

  public static MemberNames readFrom(DataInputStream in) throws IOException {
    SortedMap<NodeId, Entry> entries = new TreeMap<>();
    for (int left = in.readInt(); left > 0; left--) {
      entries.put(
          NodeId.of(in.readInt()),
          new Entry(
              new ReleaseNames(Announcement.read(in), Set.of()),
              Set.of(),
              new Place(in.readLong(), in.readLong()),
              in.readLong(),
              new Place(in.readLong(), in.readLong())));
    }
    return new MemberNames(entries, ReleaseHistory.NONE);
  }

  /** Returns whether there is anything for {@link #writeReleases}. */
  public boolean hasHistory() {
    return !history.releases().isEmpty();
  }

  /** Writes what level 7 has added to {@link #writeTo}. */
  public void writeReleases(DataOutputStream out) throws IOException {
    for (Entry entry : entries.values()) {
      Announcement.write(entry.release.state(), out);
    }
    history.writeTo(out);
  }

  /** Returns these names with what {@link #writeReleases} has written. */
  public MemberNames readReleases(DataInputStream in) throws IOException {
    SortedMap<NodeId, Entry> next = new TreeMap<>();
    for (var member : entries.entrySet()) {
      Entry it = member.getValue();
      ReleaseNames release = new ReleaseNames(it.names(), Announcement.read(in));
      next.put(
          member.getKey(), new Entry(release, it.answers, it.announced, it.fenceSlot, it.dropped));
    }
    return new MemberNames(next, ReleaseHistory.readFrom(in));
  }

  /** Writes what level 15 has added. */
  public void writeAnswers(DataOutputStream out) throws IOException {
    for (Entry entry : entries.values()) {
      Announcement.write(entry.answers, out);
    }
    history.writeAnswers(out);
  }

  /** Returns these names with what {@link #writeAnswers} has written. */
  public MemberNames readAnswers(DataInputStream in) throws IOException {
    SortedMap<NodeId, Entry> next = new TreeMap<>();
    for (var member : entries.entrySet()) {
      Entry it = member.getValue();
      Set<String> answers = Announcement.read(in);
      next.put(
          member.getKey(), new Entry(it.release, answers, it.announced, it.fenceSlot, it.dropped));
    }
    return new MemberNames(next, history.readAnswers(in));
  }
}

package io.github.multipaxos.node.state;

import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.CommandId;
import io.github.multipaxos.model.NodeId;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The names that the members have {@linkplain Announcement announced}, and the fences against
 * commands that were checked before a member announced less (rules C7 and C8). Part of the
 * replicated state: it depends on the log alone, and never on a codec. Immutable.
 */
public final class MemberNames {

  public static final MemberNames NONE = new MemberNames(new TreeMap<>());

  private final SortedMap<NodeId, Entry> entries;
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
   * @param announced its latest announcement; {@link Place#FIRST} if the names are presumed
   * @param fenceSlot the slot since which all its commands are dropped; 0 if they are not
   * @param dropped its commands up to here are dropped for good, because it proposes them again
   */
  private record Entry(Set<String> names, Place announced, long fenceSlot, Place dropped) {
    static Entry presumed(Set<String> names) {
      return new Entry(names, Place.FIRST, 0, Place.FIRST);
    }

    Entry fenced(long slot, Place through) {
      return new Entry(names, announced, slot, dropped.max(through));
    }
  }

  private MemberNames(SortedMap<NodeId, Entry> entries) {
    this.entries = entries;
    this.hasFences =
        entries.values().stream().anyMatch(it -> it.fenceSlot > 0 || it.dropped.boot > 0);
  }

  boolean isEmpty() {
    return entries.isEmpty();
  }

  /** Returns the names of a member; empty if none are known, and it counts as reading all. */
  public Set<String> of(NodeId member) {
    Entry entry = entries.get(member);
    return entry == null ? Set.of() : entry.names;
  }

  /** Returns the members that have names, with these. */
  public SortedMap<NodeId, Set<String>> all() {
    SortedMap<NodeId, Set<String>> all = new TreeMap<>();
    entries.forEach((member, entry) -> all.put(member, entry.names));
    all.values().removeIf(Set::isEmpty);
    return all;
  }

  /** Returns the slot since which the commands of a member are dropped; 0 if they are not. */
  public long fenceSlot(NodeId member) {
    Entry entry = entries.get(member);
    return entry == null ? 0 : entry.fenceSlot;
  }

  /** Returns whether any command is dropped, now or when it is chosen late. */
  boolean hasFences() {
    return hasFences;
  }

  /** Returns whether a command must not be applied. */
  boolean drops(NodeId origin, long boot, long sequence) {
    Entry entry = entries.get(origin);
    return entry != null
        && (entry.fenceSlot > 0 || !new Place(boot, sequence).isAfter(entry.dropped));
  }

  /** Returns the state in which a second copy of a dropped command is dropped too. */
  MemberNames afterDropping(CommandId id) {
    SortedMap<NodeId, Entry> next = new TreeMap<>(entries);
    next.computeIfPresent(
        id.origin(), (node, it) -> it.fenced(it.fenceSlot, new Place(id.boot(), id.sequence())));
    return new MemberNames(next);
  }

  /** Returns the state after an announcement. One that is overtaken changes nothing. */
  MemberNames after(CommandId id, Announcement said, long slot, ClusterConfiguration members) {
    Place place = new Place(-id.boot(), id.sequence());
    Entry before = entries.getOrDefault(id.origin(), Entry.presumed(Set.of()));
    if (!members.members().containsKey(id.origin()) || !place.isAfter(before.announced)) {
      return this;
    }
    SortedMap<NodeId, Entry> next = new TreeMap<>(entries);
    if (!before.names.isEmpty() && !before.names.equals(said.names())) {
      // A member that has never spoken may run the release that this one leaves behind.
      members
          .members()
          .forEach(
              (node, member) -> {
                if (!member.isWitness()) {
                  next.putIfAbsent(node, Entry.presumed(before.names));
                }
              });
    }
    Entry after = new Entry(said.names(), place, before.fenceSlot, before.dropped);
    boolean isLifted = before.fenceSlot > 0 && said.fenceSlot() == before.fenceSlot;
    next.put(
        id.origin(),
        isLifted ? after.fenced(0, new Place(place.boot, said.lastSequence())) : after);
    if (isNarrowedBy(said.names())) {
      next.replaceAll((node, it) -> it.names.isEmpty() ? it : it.fenced(slot, Place.FIRST));
    }
    return new MemberNames(next);
  }

  /** The commands on their way suit every member, and so whoever knows all names of one member. */
  private boolean isNarrowedBy(Set<String> names) {
    SortedMap<NodeId, Set<String>> all = all();
    return !names.isEmpty()
        && !all.isEmpty()
        && all.values().stream().noneMatch(names::containsAll);
  }

  /** Returns the state without the nodes that are no members. */
  MemberNames within(ClusterConfiguration members) {
    SortedMap<NodeId, Entry> next = new TreeMap<>(entries);
    return next.keySet().retainAll(members.members().keySet()) ? new MemberNames(next) : this;
  }

  void writeTo(DataOutputStream out) throws IOException {
    out.writeInt(entries.size());
    for (var member : entries.entrySet()) {
      Entry entry = member.getValue();
      out.writeInt(member.getKey().value());
      Announcement.write(entry.names, out);
      out.writeLong(entry.announced.boot);
      out.writeLong(entry.announced.sequence);
      out.writeLong(entry.fenceSlot);
      out.writeLong(entry.dropped.boot);
      out.writeLong(entry.dropped.sequence);
    }
  }

  static MemberNames readFrom(DataInputStream in) throws IOException {
    SortedMap<NodeId, Entry> entries = new TreeMap<>();
    for (int left = in.readInt(); left > 0; left--) {
      entries.put(
          NodeId.of(in.readInt()),
          new Entry(
              Announcement.decodeNames(ByteBuffer.wrap(in.readNBytes(in.readInt()))),
              new Place(in.readLong(), in.readLong()),
              in.readLong(),
              new Place(in.readLong(), in.readLong())));
    }
    return new MemberNames(entries);
  }
}

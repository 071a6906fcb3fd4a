package io.github.multipaxos.model;

import io.github.multipaxos.collection.SortedMaps;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The members of a cluster and their addresses, in the order of their ids. Immutable. */
public final class Members {

  private final SortedMap<NodeId, Member> byId;

  private Members(SortedMap<NodeId, Member> byId) {
    this.byId = SortedMaps.readOnly(byId);
  }

  /**
   * Creates the member list.
   *
   * @throws IllegalArgumentException if the list is empty, or if an id or an address occurs twice
   */
  public static Members of(Collection<Member> members) {
    SortedMap<NodeId, Member> byId = new TreeMap<>();
    for (Member member : members) {
      for (Member other : byId.values()) {
        if (member.hasAddressOf(other) && !member.id().equals(other.id())) {
          throw new IllegalArgumentException(
              "two members have the same address: "
                  + other
                  + " and "
                  + member
                  + "; give each its own host or port");
        }
      }
      if (byId.put(member.id(), member) != null) {
        throw new IllegalArgumentException("member " + member.id() + " is listed twice");
      }
    }
    if (byId.isEmpty()) {
      throw new IllegalArgumentException("a cluster needs at least one member");
    }
    return new Members(byId);
  }

  /**
   * Parses a list such as {@code 1=host:port,2=host:port,…}. Write an IPv6 address in brackets:
   * {@code 1=[::1]:7001}. Commas, spaces or line breaks separate the members, and {@code #} begins
   * a comment.
   *
   * @throws IllegalArgumentException if the text is malformed; the message quotes the malformed
   *     entry
   */
  public static Members parse(String text) {
    String list =
        text.replaceAll("#[^\r\n]*", "")
            .replaceAll("[ \t\u00A0\u200B\uFEFF]+", " ")
            .replaceAll(" ?= ?", "=");
    List<Member> members = new ArrayList<>();
    for (String part : list.split("[, \r\n]", -1)) {
      if (!part.isBlank()) {
        members.add(parseMember(part.strip()));
      }
    }
    return of(members);
  }

  private static Member parseMember(String part) {
    int equals = part.indexOf('=');
    if (equals < 1 || part.lastIndexOf(':') < equals + 2 || part.indexOf('=', equals + 1) >= 0) {
      throw unreadable(part);
    }
    try {
      NodeId id = NodeId.of(Integer.parseInt(part.substring(0, equals)));
      return Member.parse(id, part.substring(equals + 1));
    } catch (NumberFormatException e) {
      throw unreadable(part);
    }
  }

  private static IllegalArgumentException unreadable(String part) {
    return new IllegalArgumentException(
        "cannot parse member '"
            + part
            + "'; write id=host:port, with commas between members, for instance"
            + " 1=10.0.0.1:7001,2=10.0.0.2:7001");
  }

  /** Returns the members in the order of their ids. */
  public Collection<Member> all() {
    return byId.values();
  }

  /** Returns the ids in order. */
  public Collection<NodeId> ids() {
    return byId.keySet();
  }

  /** Returns the member with the given id; empty if there is none. */
  public Optional<Member> get(NodeId id) {
    return Optional.ofNullable(byId.get(id));
  }

  /** Returns a copy of this list with the given member added. */
  public Members with(Member member) {
    List<Member> more = new ArrayList<>(byId.values());
    more.add(member);
    return of(more);
  }

  /** Returns a membership in which all members vote and a majority is a quorum. */
  public Membership majority() {
    return Membership.majorityOf(byId.keySet());
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Members that && byId.equals(that.byId);
  }

  @Override
  public int hashCode() {
    return byId.hashCode();
  }

  /** Returns the members as text that {@link #parse} accepts. */
  @Override
  public String toString() {
    return byId.values().stream().map(Member::toString).collect(Collectors.joining(","));
  }
}

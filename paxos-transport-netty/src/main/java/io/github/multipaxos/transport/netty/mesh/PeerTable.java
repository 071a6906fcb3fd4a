package io.github.multipaxos.transport.netty.mesh;

import io.github.multipaxos.model.Member;
import io.github.multipaxos.model.Members;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.transport.netty.handshake.Peer;
import java.util.Collection;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The peers of this node: the other members, and <em>guests</em>. A guest is a node of the same
 * cluster that has connected to this node but is not a member: it has not been added yet, or was
 * removed. This node connects back, so that the guest can learn the current members, and keeps the
 * guest in the table until the guest disconnects.
 *
 * <p>Any thread may call {@link #get}; the other methods are called by the event loop.
 */
final class PeerTable {

  /**
   * The maximum number of connected peers that are not members (guests). The limit bounds memory
   * use, and exceeds the number of members that are normally added or removed at a time.
   */
  static final int MAX_GUESTS = 16;

  private final NodeId self;
  private final Function<Member, PeerState> factory;
  private final SortedMap<NodeId, PeerState> states = new ConcurrentSkipListMap<>();
  private final Members configured;
  private Set<NodeId> members = Set.of();
  private int highestId; // in the lists that came from the log

  /**
   * Creates a table with an entry for each other member.
   *
   * @param factory creates the state for a peer, without connecting to it
   */
  PeerTable(NodeId self, Members members, Function<Member, PeerState> factory) {
    this.self = self;
    this.factory = factory;
    this.configured = members;
    this.members = new TreeSet<>(members.ids());
    for (Member member : members.all()) {
      if (!member.id().equals(self)) {
        states.put(member.id(), factory.apply(member));
      }
    }
  }

  /** Returns the queue, link and dialler of a peer; null if the node is not a peer. */
  @Nullable PeerState get(NodeId node) {
    return states.get(node);
  }

  /**
   * Returns the host of a member; empty if the node is not known to be one. Ids only grow, so a
   * higher id than the log knows may have been added while this node was away. Its host comes from
   * the settings, never from the peer: any certificate could claim to be that member.
   */
  Optional<String> hostOf(NodeId node) {
    if (node.value() > highestId) {
      return configured.get(node).map(Member::host);
    }
    PeerState state = members.contains(node) ? states.get(node) : null;
    return Optional.ofNullable(state).map(it -> it.member().host());
  }

  Collection<PeerState> all() {
    return states.values();
  }

  /**
   * Updates the member list, and connects to new members. Changed addresses apply to future
   * connections. A former member remains in the table, as a guest, while it is connected.
   */
  void setMembers(Members next) {
    members = new TreeSet<>(next.ids());
    members.forEach(id -> highestId = Math.max(highestId, id.value()));
    for (Member member : next.all()) {
      PeerState known = states.get(member.id());
      if (known != null) {
        known.dialler().setMember(member);
      } else if (!member.id().equals(self)) {
        add(member);
      }
    }
    states.values().forEach(this::removeDisconnectedGuest);
  }

  private PeerState add(Member member) {
    PeerState state = factory.apply(member);
    states.put(member.id(), state);
    state.dialler().dial();
    return state;
  }

  /**
   * Returns the state of a peer that has connected to this node, and adds an unknown peer as a
   * guest (a connected non-member). The result is empty if the peer is not a member and cannot be a
   * guest, because it has not sent its address or there are too many guests.
   */
  Optional<PeerState> getOrAddGuest(Peer peer) {
    Optional<Member> reported = addressOf(peer);
    PeerState known = states.get(peer.node());
    if (known != null) {
      reported.ifPresent(known.dialler()::setAdvertisedAddress);
      return Optional.of(known);
    }
    long guests = states.keySet().stream().filter(it -> !members.contains(it)).count();
    return guests < MAX_GUESTS ? reported.map(this::add) : Optional.empty();
  }

  private static Optional<Member> addressOf(Peer peer) {
    try {
      return Members.parse(peer.node() + "=" + peer.address()).get(peer.node());
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  /**
   * Called after an inbound connection has closed. Removes the peer if it is not a member and has
   * no other inbound connection.
   */
  void onInboundClosed(NodeId node) {
    PeerState state = states.get(node);
    if (state != null) {
      removeDisconnectedGuest(state);
    }
  }

  private void removeDisconnectedGuest(PeerState state) {
    NodeId node = state.member().id();
    if (!members.contains(node) && !state.link().hasAccepted()) {
      states.remove(node);
      state.close();
    }
  }
}

package io.github.multipaxos.node.identity;

import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.ConfiguredMember;
import io.github.multipaxos.model.KnownPeer;
import io.github.multipaxos.model.LogPosition;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Versions;
import io.github.multipaxos.node.state.MachineKind;
import io.github.multipaxos.spi.PeerMemory;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;

/**
 * Adds the data directories that the configuration names to those that this node has met (rule
 * N10). Every transport, and the relays, compare a peer with the {@link PeerMemory} that they are
 * given. With this one they refuse a voter with another directory than the named one, even at the
 * first meeting, and accept the named one, even if another was noted before. The handshake also
 * finds here the kind of this node, and leaves what each peer supports and whether its kind
 * differs. Thread-safe.
 */
public final class NamedDirectories implements PeerMemory {

  private final PeerMemory notes;
  private final MachineKind kind;
  private final Set<NodeId> ofOtherKind = ConcurrentHashMap.newKeySet();
  private final Map<NodeId, Versions> greetings = new ConcurrentHashMap<>();
  private final AtomicLong changes = new AtomicLong();
  private volatile ClusterConfiguration configuration = ClusterConfiguration.UNKNOWN;
  private volatile Set<NodeId> contradicted = Set.of();

  public NamedDirectories(PeerMemory notes, MachineKind kind) {
    this.notes = notes;
    this.kind = kind;
  }

  /** Returns the incarnation with which a member votes; 0 if the configuration names none. */
  public static long namedIn(ClusterConfiguration configuration, NodeId node) {
    ConfiguredMember member = configuration.members().get(node);
    return member != null && member.kind().votes() ? member.incarnation() : 0;
  }

  /** Uses the directories that this configuration names from now on. */
  public void onConfiguration(ClusterConfiguration next) {
    configuration = next;
    compareNotes();
  }

  /**
   * Returns whether the directory that was last admitted under this id is not the named one. Such a
   * peer connected before this node knew the configuration, and may still be connected.
   */
  public boolean isContradicted(NodeId peer) {
    return contradicted.contains(peer);
  }

  MachineKind kind() {
    return kind;
  }

  void onKind(NodeId peer, boolean isOther) {
    if (isOther) {
      ofOtherKind.add(peer);
    } else {
      ofOtherKind.remove(peer);
    }
  }

  /**
   * Returns whether the latest greeting of a peer stated another kind of state machine. Such a peer
   * has no connection to this node, but a witness accepts it and may relay its messages.
   */
  public boolean isOfOtherKind(NodeId peer) {
    return ofOtherKind.contains(peer);
  }

  void onGreeted(NodeId peer, Versions supported) {
    greetings.put(peer, supported);
  }

  /** Returns what a peer supports, according to its latest greeting (rule M12). */
  public Optional<Versions> greeting(NodeId peer) {
    return Optional.ofNullable(greetings.get(peer));
  }

  /** Takes no lock, because a store may run its callbacks while it holds a lock of its own. */
  private void compareNotes() {
    long seen;
    changes.incrementAndGet();
    do {
      seen = changes.get();
      contradicted = contradictedIn(configuration);
    } while (changes.get() != seen);
  }

  private Set<NodeId> contradictedIn(ClusterConfiguration now) {
    Set<NodeId> found = new TreeSet<>();
    for (NodeId member : now.members().keySet()) {
      long named = namedIn(now, member);
      if (named != 0 && notes.of(member).filter(it -> it.incarnation() != named).isPresent()) {
        found.add(member);
      }
    }
    return found;
  }

  /** Returns the note on a peer, or an entry without any boot for the directory that is named. */
  @Override
  public Optional<KnownPeer> of(NodeId peer) {
    long named = namedIn(configuration, peer);
    Optional<KnownPeer> noted = notes.of(peer);
    return named == 0
        ? noted
        : noted
            .filter(it -> it.incarnation() == named)
            .or(() -> Optional.of(new KnownPeer(peer, named, 0, 0, LogPosition.NONE)));
  }

  @Override
  public void put(KnownPeer recorded, Runnable whenDurable) {
    notes.put(
        recorded,
        () -> {
          compareNotes();
          whenDurable.run();
        });
  }

  @Override
  public void evict(Predicate<NodeId> isEvictable) {
    notes.evict(isEvictable);
  }

  @Override
  public boolean isAdmitted() {
    return notes.isAdmitted();
  }

  @Override
  public void admit(Runnable whenDurable) {
    notes.admit(whenDurable);
  }

  @Override
  public boolean isRejected() {
    return notes.isRejected();
  }

  @Override
  public void reject() {
    notes.reject();
  }
}

package io.github.multipaxos.node.tables;

import io.github.multipaxos.model.StateHash;
import io.github.multipaxos.node.state.hash.RollingHash;
import io.github.multipaxos.node.state.names.MemberNames;
import io.github.multipaxos.node.state.names.ReleaseNames;
import io.github.multipaxos.node.state.names.RemovedTables;
import io.github.multipaxos.protocol.epoch.HashPart;
import io.github.multipaxos.wrapper.TableKeys;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;

/**
 * Adds the keys of the tables to the hashes that replicas compare (rule RL4). Two releases may
 * rightly hash their rows differently, but they must have the same keys, except in the tables that
 * one of them discards. Used by the thread that applies, unless a method says otherwise.
 */
public final class KeyComparison {

  /** The hash of the majority arrives within a few heartbeats, so older ones are never wanted. */
  private static final int MAX_RECENT = 128;

  private final ReleaseNames own;
  private final Set<String> discarded;
  private final ConcurrentNavigableMap<Long, Hashed> recent = new ConcurrentSkipListMap<>();
  private MemberNames seen = MemberNames.NONE;
  private Set<String> discardedByMembers = Set.of();
  private volatile boolean wasWidespread;

  private record Hashed(StateHash hash, KeyCensus census) {}

  public KeyComparison(ReleaseNames own) {
    this.own = own;
    discarded = RemovedTables.discardedBy(own.state());
  }

  /** Returns the stored names of the tables that this release discards. Called by any thread. */
  public Set<String> discarded() {
    return discarded;
  }

  /**
   * Returns a hash with the keys of all tables that no member discards. The log says which those
   * are, so every replica leaves out the same ones. Until it says so of the tables that this
   * release discards, the hash has no keys.
   */
  @SuppressWarnings("ReferenceEquality") // the names are immutable, and replaced when they change
  public StateHash addTo(StateHash hash, KeyCensus census, MemberNames members) {
    if (members != seen) {
      seen = members;
      wasWidespread = wasWidespread || isWidespread(members);
      discardedByMembers = new HashSet<>();
      for (ReleaseNames release : members.releases().values()) {
        discardedByMembers.addAll(RemovedTables.discardedBy(release.state()));
      }
    }
    StateHash room = HashPart.withRoomForKeys(hash);
    if (!discardedByMembers.containsAll(discarded)) {
      return room;
    }
    long sum = 0;
    for (TableKeys keys : census.tables()) {
      sum += discardedByMembers.contains(keys.table()) ? 0 : keys.sum();
    }
    StateHash withKeys =
        HashPart.KEYS.addTo(room, 0, RollingHash.mix(RollingHash.mix(hash.slot()) ^ sum));
    recent.put(hash.slot(), new Hashed(withKeys, census));
    if (recent.size() > MAX_RECENT) {
      recent.pollFirstEntry();
    }
    return withKeys;
  }

  /**
   * Returns whether most replicas have run another release for as long as this process knows. The
   * keys of such a canary may be the wrong ones, so only those that a majority has confirmed may
   * bind the release to which it is rolled back. Called by any thread.
   */
  public boolean isCanary(MemberNames members) {
    return !wasWidespread && !releasesOf(members).isEmpty() && !isWidespread(members);
  }

  private boolean isWidespread(MemberNames members) {
    List<ReleaseNames> releases = releasesOf(members);
    return !releases.isEmpty() && 2 * Collections.frequency(releases, own) >= releases.size();
  }

  private static List<ReleaseNames> releasesOf(MemberNames members) {
    return members.releases().values().stream().filter(it -> !it.state().isEmpty()).toList();
  }

  /** Returns this replica's keys, if the hash of a majority has them. Called by any thread. */
  public Optional<KeyCensus> confirmedBy(StateHash agreed) {
    return Optional.ofNullable(recent.get(agreed.slot()))
        .filter(it -> HashPart.KEYS.isEqual(it.hash, agreed))
        .map(Hashed::census);
  }
}

package io.github.multipaxos.model;

import java.util.Optional;
import java.util.OptionalLong;

/**
 * The persistent record of a peer's identity and {@linkplain LogPosition log position}, used to
 * detect a peer that has lost data.
 *
 * @param node the id of the peer
 * @param incarnation the random id of the peer's data directory
 * @param boot the highest boot count seen from the peer
 * @param bootId the random id of that boot
 * @param reached the highest durable ballot and slot that the peer has reported
 */
public record KnownPeer(
    NodeId node, long incarnation, long boot, long bootId, LogPosition reached) {

  /** Returns the entry to persist for a peer with the given identity. */
  public static KnownPeer of(Identity presented) {
    return new KnownPeer(
        presented.node(),
        presented.incarnation(),
        presented.boot(),
        presented.boots().bootId(),
        presented.opened());
  }

  /** Returns a copy with the given {@linkplain LogPosition log position}. */
  public KnownPeer withPosition(LogPosition position) {
    return new KnownPeer(node, incarnation, boot, bootId, position);
  }

  /**
   * Returns whether both entries describe the same run of a peer: node id, directory id, boot count
   * and random boot id are all equal.
   */
  public boolean isSameProcess(KnownPeer other) {
    return node.equals(other.node)
        && incarnation == other.incarnation
        && boot == other.boot
        && bootId == other.bootId;
  }

  /**
   * Checks the data directory of a peer that connects with the identity {@code presented}, and
   * returns why the directory may lack promises or votes that the peer has made before (rule N3).
   * Returns empty if nothing is wrong.
   *
   * <p>Each start of a node increments the boot count in its data directory. If two processes
   * present the same boot count, one of them runs on a copy of the directory. A copy that has been
   * restarted several times may present a higher boot count than {@link #boot()}. A restarted copy
   * is still detected if, in its boot history, boot number {@link #boot()} has a random id other
   * than {@link #bootId()}. A boot history keeps only the latest boots, so this check misses a copy
   * that has been restarted so often that its history no longer contains boot number {@link
   * #boot()}.
   */
  public Optional<Amnesia> amnesiaOf(Identity presented) {
    if (presented.incarnation() != incarnation) {
      return Optional.of(Amnesia.OTHER_DIRECTORY);
    }
    if (presented.boot() < boot) {
      return Optional.of(Amnesia.OLDER_DIRECTORY);
    }
    if (presented.boot() == boot && presented.boots().bootId() != bootId) {
      return Optional.of(Amnesia.COPIED_DIRECTORY);
    }
    OptionalLong then = presented.boots().bootIdOf(boot);
    if (then.isPresent() && then.getAsLong() != bootId) {
      return Optional.of(Amnesia.DIVERGED_DIRECTORY);
    }
    return presented.boot() > boot && presented.opened().isBehind(reached)
        ? Optional.of(Amnesia.SHORTER_LOG)
        : Optional.empty();
  }
}

package io.github.multipaxos.model;

import java.util.Optional;
import java.util.OptionalLong;

/**
 * What a node remembers about a peer that it has connected to.
 *
 * @param node the id of the peer
 * @param incarnation the incarnation of the peer's data directory
 * @param boot the highest boot count seen from the peer
 * @param process the random id of the process that had this boot count
 * @param reached the position up to which the peer's log was known to be durable at that time
 */
public record KnownPeer(
    NodeId node, long incarnation, long boot, long process, LogPosition reached) {

  /** Returns the entry to remember for a peer with the given identity. */
  public static KnownPeer of(Identity presented) {
    return new KnownPeer(
        presented.node(),
        presented.incarnation(),
        presented.boot(),
        presented.boots().process(),
        presented.opened());
  }

  /** Returns a copy with the given log position. */
  public KnownPeer withPosition(LogPosition position) {
    return new KnownPeer(node, incarnation, boot, process, position);
  }

  /** Returns whether both entries describe the same process. */
  public boolean isSameProcess(KnownPeer other) {
    return node.equals(other.node)
        && incarnation == other.incarnation
        && boot == other.boot
        && process == other.process;
  }

  /**
   * Checks the data directory of a peer that connects with the identity {@code presented}, and
   * returns why the directory may lack promises or votes that the peer has made before (rule N3).
   * Returns empty if nothing is wrong.
   *
   * <p>A boot count belongs to one process. If two processes have the same boot count, each has a
   * directory of its own, and one of them is a copy. A copy that has been opened often enough has a
   * higher boot count than this entry, but its boot history does not contain the process of this
   * entry. If that boot is older than the history, the check cannot tell: a healthy node that
   * restarted that many times without connecting to this node looks the same.
   */
  public Optional<Amnesia> amnesiaOf(Identity presented) {
    if (presented.incarnation() != incarnation) {
      return Optional.of(Amnesia.OTHER_DIRECTORY);
    }
    if (presented.boot() < boot) {
      return Optional.of(Amnesia.OLDER_DIRECTORY);
    }
    if (presented.boot() == boot && presented.boots().process() != process) {
      return Optional.of(Amnesia.COPIED_DIRECTORY);
    }
    OptionalLong then = presented.boots().processOf(boot);
    if (then.isPresent() && then.getAsLong() != process) {
      return Optional.of(Amnesia.DIVERGED_DIRECTORY);
    }
    return presented.boot() > boot && presented.opened().isBehind(reached)
        ? Optional.of(Amnesia.SHORTER_LOG)
        : Optional.empty();
  }
}

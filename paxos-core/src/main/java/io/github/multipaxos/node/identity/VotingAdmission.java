package io.github.multipaxos.node.identity;

import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.ConfiguredMember;
import io.github.multipaxos.model.Identity;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.node.base.StartRefusedException;
import io.github.multipaxos.node.base.Stop;
import io.github.multipaxos.spi.PeerMemory;
import java.io.IOException;
import java.util.Collections;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.slf4j.Logger;

/**
 * Tracks which peers must still confirm this node's new data directory before the node may vote
 * (rule N4). Requiring these confirmations prevents a node that has lost its disk from voting again
 * under its old id. With its confirmation, a peer states that it has never seen another directory
 * under this node's id. When all peers have confirmed, the node records this durably, and never
 * asks for confirmations again.
 */
public final class VotingAdmission {

  private static final Logger LOG = AsyncLogger.of("io.github.multipaxos.node");

  private final Identity self;
  private final PeerMemory memory;
  private final boolean isAdmitted;
  private final SortedSet<NodeId> awaited = new TreeSet<>();
  private volatile SortedSet<NodeId> view = Collections.emptySortedSet();
  private volatile boolean isRecorded; // in a configuration, so that no peer has to confirm it

  /**
   * Creates the tracker for a node that has just started.
   *
   * @param firstMembers the initial members that the data directory records. The options of this
   *     start do not count, because they may change after the first epoch. Empty if the node joined
   *     later: it may vote once a membership change records its data directory
   */
  public VotingAdmission(Identity self, Set<NodeId> firstMembers, PeerMemory memory) {
    this.self = self;
    this.memory = memory;
    this.isAdmitted = memory.isAdmitted() || firstMembers.size() == 1;
    if (!isAdmitted && !firstMembers.isEmpty()) {
      awaited.addAll(firstMembers);
      awaited.remove(self.node());
      publish();
      LOG.info(
          "waiting for peers to confirm the new data directory before voting missing={}", view);
    }
  }

  /**
   * Checks that no peer has permanently rejected the data directory. Peers recognize an outdated
   * copy of a directory by its low boot count. Each start increases the boot count, so without this
   * check, a node that is restarted often enough on an outdated copy could be accepted by its peers
   * again.
   *
   * @throws IOException if a peer has rejected it
   */
  public static void requireNotRejected(NodeId self, PeerMemory memory) throws IOException {
    if (memory.isRejected()) {
      throw new StartRefusedException(
          new Stop(
              Stop.Kind.REJECTED,
              "the data directory of node "
                  + self
                  + " was permanently rejected by a peer, because it is a copy or an older version;"
                  + " start the node with its own latest directory, or leave it stopped and replace"
                  + " it by a new member. The replacement needs a quorum of the other members; if"
                  + " that is permanently lost, see 'paxos recover'"));
    }
  }

  /** Returns whether the node already had the right to vote when it started. */
  public boolean isAdmitted() {
    return isAdmitted;
  }

  /**
   * Returns why the node stops if a configuration names another data directory for this node's id
   * (rule N10). This directory can then never vote, whatever its peers have confirmed.
   */
  public Optional<Stop> otherDirectoryIn(ClusterConfiguration configuration) {
    long named = NamedDirectories.namedIn(configuration, self.node());
    if (named == 0 || named == self.incarnation()) {
      return Optional.empty();
    }
    return Optional.of(
        new Stop(
            Stop.Kind.OTHER_DIRECTORY,
            "the cluster knows another data directory of node "
                + self.node()
                + " (incarnation "
                + Long.toHexString(named)
                + ") than this one (incarnation "
                + Long.toHexString(self.incarnation())
                + "), which lacks its promises and votes; check that the right volume is mounted"
                + " and start the node with its own directory, or leave it stopped and replace it"
                + " by a new member"));
  }

  /**
   * Stops waiting for confirmations if a new configuration lists this node with its current data
   * directory. Returns true in that case: the node's directory no longer prevents it from voting.
   */
  public boolean onConfiguration(ClusterConfiguration configuration) {
    ConfiguredMember member = configuration.members().get(self.node());
    boolean isNamed = member != null && member.incarnation() == self.incarnation();
    if (isNamed) {
      isRecorded = true;
    }
    return isNamed;
  }

  /**
   * Records that a peer has confirmed this node's data directory. Once all peers have done so,
   * persists this node's right to vote, and then runs {@code whenAdmitted}.
   */
  public synchronized void confirmed(NodeId peer, Runnable whenAdmitted) {
    if (!awaited.remove(peer)) {
      return;
    }
    if (!awaited.isEmpty()) {
      publish();
      LOG.debug("new data directory confirmed by={} still missing={}", peer, view);
      return;
    }
    memory.admit(
        () -> {
          publish();
          LOG.info("new data directory confirmed by every other member");
          whenAdmitted.run();
        });
  }

  private synchronized void publish() {
    view = Collections.unmodifiableSortedSet(new TreeSet<>(awaited));
  }

  /** Returns the peers that must still confirm the data directory. Called by any thread. */
  public SortedSet<NodeId> awaited() {
    return isRecorded ? Collections.emptySortedSet() : view;
  }
}

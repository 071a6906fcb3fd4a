package io.github.multipaxos.node.identity;

import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.Epoch;
import io.github.multipaxos.model.Identity;
import io.github.multipaxos.model.LogPosition;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.node.base.NodeSettings;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import org.slf4j.Logger;

/** Enforces the option that never founds a cluster, and warns where it is missing (rule N14). */
public final class FoundingOptions {

  private static final Logger LOG = AsyncLogger.of("io.github.multipaxos.node");

  private static final String REMEDY =
      ", but this node was told to use an existing data directory. Check the path, and that the"
          + " volume is mounted. If the directory is lost, leave the node stopped and replace it by"
          + " a new member. Only for the first start of a new cluster or a new member, leave out"
          + " existing(), --existing and the setting existing (PAXOS_EXISTING), and do not set bootstrap (PAXOS_BOOTSTRAP, for kv-server KV_BOOTSTRAP) to false";

  private FoundingOptions() {}

  /**
   * Checks, without a write, that the log exists if the settings demand it.
   *
   * @throws IOException if it does not
   */
  public static void checkBeforeOpening(NodeSettings<?, ?> settings) throws IOException {
    if (settings.isExisting()) {
      String absence = settings.log().absence().orElse(null);
      if (absence != null) {
        throw new IOException(absence + REMEDY);
      }
    }
  }

  /**
   * Returns the first voters with which to open the log. A list of this node and later members only
   * supplies their addresses, which a node needs if certificates name hosts and it has missed their
   * arrival. The voters stay the recorded ones (rule N6).
   */
  public static SortedSet<NodeId> firstVoters(NodeSettings<?, ?> settings) {
    SortedSet<NodeId> listed = settings.firstVoters();
    if (listed.size() < 2 || !listed.first().equals(settings.self())) {
      return listed;
    }
    NodeId next = List.copyOf(listed).get(1);
    return settings
        .log()
        .peekFirstEpoch()
        .map(Epoch::voters)
        .filter(recorded -> recorded.size() > 1 && recorded.last().compareTo(next) < 0)
        .orElse(listed);
  }

  /**
   * Checks that the log was in use before, if the settings demand it. An earlier start may have
   * created it on an empty mount point, and so has this one if the log cannot report its absence.
   *
   * @throws IOException if the log is new, or is an empty one with which a cluster would be
   *     founded, or has recorded other first members and met none of them
   */
  public static void checkOpened(NodeSettings<?, ?> settings, Identity identity)
      throws IOException {
    Epoch first = settings.log().firstEpoch();
    Optional<String> mismatch = first.mismatchWith(settings.firstVoters());
    if (mismatch.isPresent()
        && first.voters().size() > 1
        && identity.opened().ballot().epoch() == 0
        && first.voters().stream().allMatch(it -> settings.log().peers().of(it).isEmpty())) {
      // No cluster has formed with a first member that has met no other (rule N4).
      throw new IOException("the log of node " + settings.self() + " " + mismatch.get());
    }
    boolean isFirstMember = !first.voters().isEmpty();
    boolean isEmpty = identity.opened().equals(LogPosition.NONE);
    if (settings.isExisting() && isEmpty && (isFirstMember || identity.boot() == 1)) {
      throw new IOException("the log of node " + settings.self() + " is empty" + REMEDY);
    }
    if (isFirstMember) {
      logLaterIds(settings.firstVoters(), first.voters());
    }
  }

  /**
   * Tells an operator who has appended an id to the member list that this adds no member. It is no
   * warning, because the id may belong to a member that was added in the right way.
   */
  private static void logLaterIds(SortedSet<NodeId> listed, SortedSet<NodeId> firstVoters) {
    SortedSet<NodeId> later = new TreeSet<>(listed);
    later.removeAll(firstVoters);
    if (!later.isEmpty()) {
      LOG.info(
          "the member list supplies only the addresses of ids={}, which are not among the first"
              + " members; if they are not members yet, add them with 'paxos members' or"
              + " changeMembers",
          later);
    }
  }

  /** Returns a warning if the cluster has grown, for a node that founds one without a permit. */
  public static List<String> warnings(NodeSettings<?, ?> settings, ClusterConfiguration now) {
    boolean hasGrown = !settings.log().firstEpoch().voters().containsAll(now.members().keySet());
    return hasGrown && !settings.isJoining()
        ? List.of(
            "this node runs with options that found a cluster, and its cluster has gained members:"
                + " on an empty directory it could found a second one. Restart it with the setting"
                + " existing (existing() or --existing)")
        : List.of();
  }
}

package io.github.multipaxos.node.identity;

import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.Identity;
import io.github.multipaxos.model.LogPosition;
import io.github.multipaxos.node.base.NodeSettings;
import java.io.IOException;
import java.util.List;

/** Enforces the option that never founds a cluster, and warns where it is missing (rule N14). */
public final class FoundingOptions {

  private static final String REMEDY =
      ", but this node was told to use an existing data directory. Check the path, and that the"
          + " volume is mounted. If the directory is lost, leave the node stopped and replace it by"
          + " a new member. Only for the first start of a new cluster or a new member, leave out"
          + " existing() or --existing";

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
   * Checks that the log was in use before, if the settings demand it. An earlier start may have
   * created it on an empty mount point, and so has this one if the log cannot report its absence.
   *
   * @throws IOException if the log is new, or is an empty one with which a cluster would be founded
   */
  public static void checkOpened(NodeSettings<?, ?> settings, Identity identity)
      throws IOException {
    boolean isFirstMember = !settings.log().firstEpoch().voters().isEmpty();
    boolean isEmpty = identity.opened().equals(LogPosition.NONE);
    if (settings.isExisting() && isEmpty && (isFirstMember || identity.boot() == 1)) {
      throw new IOException("the log of node " + settings.self() + " is empty" + REMEDY);
    }
  }

  /** Returns a warning if the cluster has grown, and these settings could found another one. */
  public static List<String> warnings(NodeSettings<?, ?> settings, ClusterConfiguration now) {
    boolean hasGrown = !settings.log().firstEpoch().voters().containsAll(now.members().keySet());
    return hasGrown && !settings.isExisting() && !settings.isJoining()
        ? List.of(
            "this node runs with options that found a cluster, and its cluster has gained members:"
                + " on an empty directory it could found a second one. Restart it with existing()"
                + " or --existing")
        : List.of();
  }
}

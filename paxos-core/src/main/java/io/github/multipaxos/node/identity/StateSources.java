package io.github.multipaxos.node.identity;

import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.message.Decrees;
import io.github.multipaxos.message.Message;
import io.github.multipaxos.message.ReadIndexResponse;
import io.github.multipaxos.message.SnapshotPart;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.node.guard.HistoryCheck;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import org.slf4j.Logger;

/**
 * Decides from which peers this node takes decrees and snapshots (rule N12). A peer that is not
 * known to belong to this cluster must first show that its history continues this node's. If it
 * shows another history, it is ignored, and this node does not stop. Thread-safe.
 */
public final class StateSources {

  private static final Logger LOG = AsyncLogger.of("io.github.multipaxos.node");

  private final KnownCluster cluster;
  private final HistoryCheck history;
  private final Map<NodeId, HistoryCheck.Verdict> verdicts = new ConcurrentHashMap<>();

  /** Where the latest decrees ended, if they were admitted by a comparison of histories. */
  private final AtomicReference<Sequel> sequel = new AtomicReference<>();

  private record Sequel(NodeId peer, long firstSlot) {}

  public StateSources(KnownCluster cluster, HistoryCheck history) {
    this.cluster = cluster;
    this.history = history;
  }

  /** Returns whether the protocol may see the message. */
  public boolean admits(NodeId from, Message message) {
    if (message instanceof Decrees decrees) {
      return admitsDecrees(from, decrees);
    }
    // The read index of another cluster says nothing about what this one has acknowledged.
    if (message instanceof SnapshotPart || message instanceof ReadIndexResponse) {
      return cluster.trust(from, KnownCluster.STATE)
          || verdicts.get(from) == HistoryCheck.Verdict.SAME;
    }
    if (message instanceof Message.Heartbeat heartbeat
        && cluster.isIn(heartbeat.ballot().epoch())
        && !cluster.knows(from)) {
      return false; // an answer would make the leader of another cluster promote this node
    }
    return verdicts.isEmpty()
        || verdicts.get(from) != HistoryCheck.Verdict.DIFFERENT
        || cluster.trust(from, KnownCluster.STATE);
  }

  private boolean admitsDecrees(NodeId from, Decrees decrees) {
    if (cluster.id() == 0
        && !cluster.knows(from)
        && HistoryCheck.coversOnlyNoops(decrees.prefix())) {
      cluster.onFirstNoops(from, decrees.prefix().slot());
    }
    if (cluster.trust(from, noopsThrough(decrees))) {
      if (!decrees.decrees().isEmpty()) {
        sequel.set(null);
      }
      return history.isContinuedBy(from, decrees);
    }
    // A peer that is known, but not trusted, waits for the id to become durable.
    return offersNothing(decrees) || (!cluster.knows(from) && verify(from, decrees));
  }

  private static long noopsThrough(Decrees decrees) {
    if (decrees.decrees().isEmpty()) {
      return 0;
    }
    boolean areNoops = decrees.decrees().stream().allMatch(Decree.Noop.class::isInstance);
    return areNoops ? endOf(decrees) - 1 : KnownCluster.STATE;
  }

  private static long endOf(Decrees decrees) {
    return decrees.firstSlot() + decrees.decrees().size();
  }

  /**
   * Returns whether an answer was sent ahead, and begins where the peer's admitted one ends. The
   * two are then as good as one longer answer. An earlier verdict alone would not do: the peer may
   * share only the beginning of this node's history.
   */
  private boolean isSequel(NodeId from, Decrees decrees) {
    return !decrees.decrees().isEmpty()
        && history.isAhead(decrees.prefix())
        && new Sequel(from, decrees.firstSlot()).equals(sequel.get());
  }

  private static boolean offersNothing(Decrees decrees) {
    return decrees.chosenThrough() < decrees.firstSlot();
  }

  private boolean verify(NodeId from, Decrees decrees) {
    HistoryCheck.Verdict before = verdicts.get(from);
    if (before == HistoryCheck.Verdict.DIFFERENT) {
      return false;
    }
    HistoryCheck.Verdict now =
        isSequel(from, decrees) ? HistoryCheck.Verdict.SAME : history.judge(decrees.prefix());
    if (now == HistoryCheck.Verdict.DIFFERENT) {
      LOG.error(
          "ignores peer={}: it has another history than this node, and is not a voter here. If it is"
              + " a new member that has reached another cluster, remove it, and start a node with a"
              + " new id and an empty data directory",
          from);
    } else if (now == HistoryCheck.Verdict.UNKNOWN && before == null) {
      LOG.warn(
          "takes no state from peer={}: it is not a voter here, and the histories cannot be"
              + " compared. If it is a new member that has reached another cluster, remove it. If"
              + " this node does not catch up, restart it. If it is still behind then, remove this"
              + " node from the cluster, and add one with a new id and an empty data directory",
          from);
    }
    if (before == null || now != HistoryCheck.Verdict.UNKNOWN) {
      verdicts.put(from, now);
    }
    if (now == HistoryCheck.Verdict.SAME) {
      sequel.set(new Sequel(from, endOf(decrees)));
    }
    return now == HistoryCheck.Verdict.SAME;
  }
}

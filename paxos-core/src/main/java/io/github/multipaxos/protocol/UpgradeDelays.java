package io.github.multipaxos.protocol;

import io.github.multipaxos.model.NodeId;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Reports the members that block a cluster upgrade (rule M11). Reports the same members only once,
 * and not before the upgrade delay has passed: in a rolling upgrade, some members always run an
 * older release for a while.
 */
final class UpgradeDelays {

  private final UpgradeTerms terms;
  private final Outbox outbox;
  private SortedSet<NodeId> members = new TreeSet<>();
  private long sinceTick;
  private boolean isReported;

  UpgradeDelays(UpgradeTerms terms, Outbox outbox) {
    this.terms = terms;
    this.outbox = outbox;
  }

  /** Records which members currently block the upgrade. */
  void onTick(SortedSet<NodeId> now, long tick) {
    if (!now.equals(members)) {
      members = now;
      sinceTick = tick;
      isReported = false;
    }
    boolean isLong = terms.delayTicks() > 0 && tick - sinceTick >= terms.delayTicks();
    if (isLong && !isReported && !members.isEmpty()) {
      isReported = true;
      outbox.notice(new AwaitsUpgrade(members));
    }
  }
}

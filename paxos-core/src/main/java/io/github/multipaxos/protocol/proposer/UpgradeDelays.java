package io.github.multipaxos.protocol.proposer;

import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.protocol.step.AwaitsUpgrade;
import io.github.multipaxos.protocol.step.Notice;
import io.github.multipaxos.protocol.step.Outbox;
import io.github.multipaxos.protocol.step.UpgradeTerms;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Reports the members that block a cluster upgrade (rule M11). Emits one {@linkplain Notice notice}
 * when the same members have blocked the upgrade for the configured upgrade delay. Shorter waits
 * are normal in a rolling upgrade.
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

  /**
   * Records which members currently block the upgrade, and reports them if the delay has passed.
   */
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

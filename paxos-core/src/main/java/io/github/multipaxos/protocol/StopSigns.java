package io.github.multipaxos.protocol;

import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.Decree.StopSign;
import io.github.multipaxos.model.NodeId;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Finds the stop signs in the chosen prefix, even if their decrees are only in the log. They
 * determine which epoch this node has reached (rule M2).
 */
final class StopSigns {

  /** The stop signs found in the log, by slot. Only the latest record of a slot counts. */
  private final TreeMap<Long, StopSign> inLog;

  private @Nullable EpochEnd end;

  /**
   * The end of an epoch.
   *
   * @param slot the last slot of the epoch
   * @param sign its decree
   */
  record EpochEnd(long slot, StopSign sign) {}

  StopSigns() {
    this(new TreeMap<>());
  }

  private StopSigns(TreeMap<Long, StopSign> inLog) {
    this.inLog = inLog;
  }

  /** Returns a copy with the stop signs up to this slot. */
  StopSigns copyThrough(long slot) {
    return new StopSigns(new TreeMap<>(inLog.headMap(slot, true)));
  }

  /** Handles a replayed log record, which supersedes earlier records of its slot. */
  void onRecord(long slot, Decree decree) {
    if (decree instanceof StopSign sign) {
      inLog.put(slot, sign);
    } else if (!inLog.isEmpty()) {
      inLog.remove(slot);
    }
  }

  /** Returns the members after the last stop sign in these slots; empty if there is none. */
  Optional<ClusterConfiguration> configuration(long firstSlot, long throughSlot) {
    var last = firstSlot > throughSlot ? null : inLog.floorEntry(throughSlot);
    return last == null || last.getKey() < firstSlot
        ? Optional.empty()
        : Optional.of(last.getValue().next());
  }

  /** Records that a decree has joined the prefix. */
  void onChosen(long slot, Decree decree) {
    if (decree instanceof StopSign sign) {
      end = new EpochEnd(slot, sign);
    }
  }

  /** Records that the prefix was extended over slots whose decrees are only on disk. */
  void onResumed(long firstSlot, long throughSlot) {
    inLog.subMap(firstSlot, throughSlot + 1).forEach(this::onChosen);
  }

  /** Records that a snapshot has replaced the prefix. It may contain stop signs. */
  void onInstalled(long slot, ClusterConfiguration configuration) {
    end = new EpochEnd(slot, new StopSign(configuration, NodeId.NOBODY));
  }

  /** Removes and returns the latest epoch boundary that the chosen prefix has reached, or null. */
  @Nullable EpochEnd takeEnd() {
    EpochEnd taken = end;
    end = null;
    return taken;
  }
}

package io.github.multipaxos.protocol.slots;

import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.Decree.StopSign;
import io.github.multipaxos.model.NodeId;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Finds the committed configuration changes (stop signs), including those that are only on disk.
 * The latest one determines this node's current configuration (rule M2).
 */
public final class StopSigns {

  /**
   * The configuration changes found in the log, by slot. A later log record for the same slot
   * replaces the map entry, or removes it if the new decree is not a configuration change.
   */
  private final TreeMap<Long, StopSign> inLog;

  private @Nullable EpochEnd end;

  /**
   * A committed configuration change, which ends an epoch.
   *
   * @param slot the last slot of the epoch
   * @param sign the configuration change in that slot
   */
  public record EpochEnd(long slot, StopSign sign) {}

  StopSigns() {
    this(new TreeMap<>());
  }

  private StopSigns(TreeMap<Long, StopSign> inLog) {
    this.inLog = inLog;
  }

  /** Returns a copy with the configuration changes up to {@code slot}. */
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

  /** Returns the last configuration in the given range of slots; empty if there is none. */
  Optional<ClusterConfiguration> configuration(long firstSlot, long throughSlot) {
    var last = firstSlot > throughSlot ? null : inLog.floorEntry(throughSlot);
    return last == null || last.getKey() < firstSlot
        ? Optional.empty()
        : Optional.of(last.getValue().next());
  }

  /** Returns the last configuration up to a slot, of those whose slots pass the test. */
  Optional<ClusterConfiguration> lastConfiguration(long throughSlot, LongPredicate isIntact) {
    return inLog.headMap(throughSlot, true).descendingMap().entrySet().stream()
        .filter(sign -> isIntact.test(sign.getKey()))
        .findFirst()
        .map(sign -> sign.getValue().next());
  }

  /** Inspects a newly committed decree, and records it if it is a configuration change. */
  void onChosen(long slot, Decree decree) {
    if (decree instanceof StopSign sign) {
      end = new EpochEnd(slot, sign);
    }
  }

  /**
   * Records the configuration changes in a newly committed range of slots whose decrees are only on
   * disk.
   */
  void onResumed(long firstSlot, long throughSlot) {
    inLog.subMap(firstSlot, throughSlot + 1).forEach(this::onChosen);
  }

  /**
   * Records the configuration of an installed snapshot, which may cover configuration changes that
   * this node has missed.
   */
  void onInstalled(long slot, ClusterConfiguration configuration) {
    end = new EpochEnd(slot, new StopSign(configuration, NodeId.NOBODY));
  }

  /**
   * Returns and clears the latest configuration change committed since the previous call; null if
   * there is none.
   */
  public @Nullable EpochEnd takeEnd() {
    EpochEnd taken = end;
    end = null;
    return taken;
  }
}

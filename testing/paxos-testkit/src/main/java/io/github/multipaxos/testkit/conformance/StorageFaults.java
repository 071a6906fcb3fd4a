package io.github.multipaxos.testkit.conformance;

/**
 * Injects faults into a simulated disk. The checks that need it are skipped for implementations
 * that run on real files only.
 */
public interface StorageFaults {

  /**
   * Returns a new storage with the state that this one would have after a power cut now: all synced
   * data and nothing else. The open log must not be disturbed.
   */
  LogStorage afterPowerCut() throws Exception;

  /** Blocks every sync of an open log, until {@link #resumeSyncs}. */
  void stallSyncs();

  /** Continues the blocked syncs. */
  void resumeSyncs();

  /** Makes the next sync of an open log fail. */
  void failNextSync();
}

package io.github.multipaxos.testkit.conformance;

/**
 * Checks the {@link io.github.multipaxos.spi.SnapshotStore} of a log. Implement it in a test class
 * in the same way as {@link DurableLogConformance}, or together with it.
 *
 * <p>The suite does not check that a damaged snapshot is not opened, because it cannot damage the
 * stored bytes.
 */
public interface SnapshotStoreConformance
    extends SnapshotTakingConformance, SnapshotReadingConformance, SnapshotAssemblyConformance {}

package io.github.multipaxos.message;

/**
 * Asks a peer for part of a snapshot (rule L9).
 *
 * @param slot the slot of the snapshot; 0 for the newest
 * @param offset the offset of the part, in bytes
 */
public record SnapshotRequest(long slot, long offset) implements Message.CatchUpMessage {}

package io.github.multipaxos.message;

/**
 * Asks a peer for part of a snapshot (rule L9).
 *
 * @param slot the last slot that the requested snapshot covers; 0 for the peer's newest snapshot
 * @param offset the offset of the part, in bytes
 */
public record SnapshotRequest(long slot, long offset) implements Message.CatchUpMessage {}

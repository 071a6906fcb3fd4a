package io.github.multipaxos.message;

/**
 * Requests committed log entries (chosen decrees) from a peer, which need not be the leader (rule
 * L5).
 *
 * @param firstSlot the first slot requested
 * @param throughSlot the last slot requested
 */
public record Fetch(long firstSlot, long throughSlot) implements Message.CatchUpMessage {}

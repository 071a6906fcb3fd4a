package io.github.multipaxos.message;

/**
 * Asks any peer for chosen decrees (rule L5).
 *
 * @param firstSlot the first slot requested
 * @param throughSlot the last slot requested
 */
public record Fetch(long firstSlot, long throughSlot) implements Message.CatchUpMessage {}

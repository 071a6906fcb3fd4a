package io.github.multipaxos.coordination;

/**
 * The leader of an election.
 *
 * @param value what it campaigned with, usually its address
 * @param token its fencing token
 */
public record Leader(String value, long token) {}

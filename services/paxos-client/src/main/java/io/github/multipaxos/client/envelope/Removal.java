package io.github.multipaxos.client.envelope;

/**
 * Removes the delivered rows of an outbox (rule SV10). It never reaches the application.
 *
 * @param table the stored name of the outbox
 */
public record Removal(String table, long lastKey) {}

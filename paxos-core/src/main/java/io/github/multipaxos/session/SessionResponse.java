package io.github.multipaxos.session;

/**
 * The result of a {@link SessionRequest}.
 *
 * @param <R> the application's result type
 * @param slot the slot of this attempt; a retried command took effect in this slot or before
 * @param reply the reply
 */
public record SessionResponse<R>(long slot, SessionReply<R> reply) {}

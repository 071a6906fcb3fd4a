package io.github.multipaxos.transport.netty.wire;

import io.github.multipaxos.node.identity.RefusalReason;

/**
 * A frame that refuses a connection. The sender closes the connection afterwards.
 *
 * @param reason the machine-readable reason
 * @param detail the reason for an operator: what is wrong, and what to check
 */
public record Refusal(RefusalReason reason, String detail) implements Frame {}

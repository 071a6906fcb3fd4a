/**
 * The value types for the messages that nodes exchange.
 *
 * <p>Read {@link io.github.multipaxos.message.Message}: first the four messages of Paxos (prepare,
 * promise, accept, accepted), then those that make it efficient (chosen, heartbeat). The messages
 * for clients, catch-up, routing and membership have files of their own.
 *
 * <p>The rules that this package cites are in {@code docs/internals/protocol.md} and {@code
 * docs/internals/releases.md}.
 */
@NullMarked
package io.github.multipaxos.message;

import org.jspecify.annotations.NullMarked;

/**
 * The operations of callers while they are pending: their limits, deadlines and futures.
 *
 * <p>The rules that this package cites are in {@code docs/internals/protocol.md}, {@code
 * docs/internals/identity.md} and {@code docs/internals/releases.md}.
 */
@NullMarked
package io.github.multipaxos.node.client;

import org.jspecify.annotations.NullMarked;

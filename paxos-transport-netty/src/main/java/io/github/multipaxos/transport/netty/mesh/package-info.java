/**
 * The implementation of {@code NettyTransport}: ports, connections and their queues.
 * docs/internals/wire.md describes it.
 *
 * <p>The rules that this package cites are in {@code docs/internals/identity.md} and {@code
 * docs/internals/protocol.md}.
 */
@NullMarked
package io.github.multipaxos.transport.netty.mesh;

import org.jspecify.annotations.NullMarked;

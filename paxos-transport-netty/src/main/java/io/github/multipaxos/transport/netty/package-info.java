/**
 * A {@link io.github.multipaxos.spi.Transport} over Netty.
 *
 * <p>Each node connects to every other node. It sends on the connections that it opened, and
 * receives on those that it accepted. One thread, the event loop, owns all connections, so they
 * need no locks. Other threads put messages into the bounded {@code SendQueue} of a peer, and wake
 * the event loop once per flush. {@code docs/internals/wire.md} describes the wire format.
 *
 * <p>Read {@link io.github.multipaxos.transport.netty.NettyTransport} first, then {@code
 * Connection}.
 *
 * <p>The rules that this package cites are in {@code docs/internals/protocol.md#membership} and
 * {@code docs/internals/identity.md}.
 */
@NullMarked
package io.github.multipaxos.transport.netty;

import org.jspecify.annotations.NullMarked;

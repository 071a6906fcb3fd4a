/**
 * The handshake: the two nodes identify themselves at the start of each connection. A node refuses
 * a peer with which it must not exchange messages, and sends it the reason, with advice for the
 * operator.
 *
 * <p>This package takes frames and returns frames. It uses no sockets or threads, and reads the
 * clock only to check certificate expiry, so the simulator runs the same handshake over simulated
 * connections.
 *
 * <p>Read {@link io.github.multipaxos.transport.netty.handshake.Handshake} first.
 */
@NullMarked
package io.github.multipaxos.transport.netty.handshake;

import org.jspecify.annotations.NullMarked;

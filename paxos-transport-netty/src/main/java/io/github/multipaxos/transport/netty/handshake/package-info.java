/**
 * The handshake on the wire: the greetings of the core as frames, protocol versions and
 * certificates.
 *
 * <p>This package takes frames and returns frames. It uses no sockets or threads, and reads the
 * clock only to check certificate expiry, so the simulator runs the same handshake over simulated
 * connections.
 *
 * <p>Read {@link io.github.multipaxos.transport.netty.handshake.WireHandshake} first.
 */
@NullMarked
package io.github.multipaxos.transport.netty.handshake;

import org.jspecify.annotations.NullMarked;

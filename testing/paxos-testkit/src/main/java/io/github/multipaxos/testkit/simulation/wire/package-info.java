/**
 * A network of byte streams, with the real codec and the real handshake at both ends.
 *
 * <p>Lost data is retransmitted, as by TCP, or breaks the stream. Bytes arrive in order, in pieces
 * of any size. The checksum must detect a flipped bit.
 */
@NullMarked
package io.github.multipaxos.testkit.simulation.wire;

import org.jspecify.annotations.NullMarked;

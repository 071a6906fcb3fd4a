/**
 * Encodes and decodes frames, as {@code wire.proto} defines them. There is one encoder and one
 * decoder; tests compare them with the classes that protobuf generates.
 *
 * <p>Any input results in a frame or in a {@link
 * io.github.multipaxos.transport.netty.wire.MalformedFrameException}, and decoding uses at most a
 * fixed multiple of the maximum frame size in memory. This package does not depend on Netty, so the
 * simulator runs the same code.
 *
 * <p>Read {@link io.github.multipaxos.transport.netty.wire.Frame} first, then {@link
 * io.github.multipaxos.transport.netty.wire.FrameReader}.
 */
@NullMarked
package io.github.multipaxos.transport.netty.wire;

import org.jspecify.annotations.NullMarked;

/**
 * Encodes and decodes frames, as {@code wire.proto} defines them. The classes that protobuf
 * generates read and write the bytes; {@code ToProtobuf} and {@code FromProtobuf} map them to the
 * model.
 *
 * <p>For any input, the decoder either returns a frame or throws a {@link
 * io.github.multipaxos.transport.netty.wire.MalformedFrameException}. Its memory use is at most a
 * fixed multiple of the maximum frame size. This package does not depend on Netty, so the simulator
 * runs the same code.
 *
 * <p>Read {@link io.github.multipaxos.transport.netty.wire.Frame} first, then {@link
 * io.github.multipaxos.transport.netty.wire.FrameReader}.
 */
@NullMarked
package io.github.multipaxos.transport.netty.wire;

import org.jspecify.annotations.NullMarked;

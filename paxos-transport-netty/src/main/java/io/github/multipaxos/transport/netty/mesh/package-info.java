/**
 * The implementation of {@code NettyTransport}: ports, connections and their queues.
 * docs/internals/wire.md describes it.
 */
@NullMarked
package io.github.multipaxos.transport.netty.mesh;

import org.jspecify.annotations.NullMarked;

/**
 * The reference system. It shows the throughput that disk and network allow without a consensus
 * protocol: no elections, no checks, and no recovery.
 *
 * <p>The leader sends batches to its followers. Every replica appends them to a file and syncs it.
 * An operation is complete when a majority has synced it. Each replica uses one thread, with
 * Netty's native epoll transport if available, and allocates no memory per operation.
 */
@NullMarked
package io.github.multipaxos.benchmarks.limit;

import org.jspecify.annotations.NullMarked;

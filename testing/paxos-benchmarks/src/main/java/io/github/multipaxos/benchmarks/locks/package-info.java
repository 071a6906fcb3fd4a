/**
 * The command {@code locks}. It starts a {@code LockCluster}, whose servers and clients are
 * processes of {@code LockProcess}.
 */
@NullMarked
package io.github.multipaxos.benchmarks.locks;

import org.jspecify.annotations.NullMarked;

/**
 * The adapters for Aeron Cluster, one with idle threads that yield and one with idle threads that
 * back off.
 */
@NullMarked
package io.github.multipaxos.benchmarks.aeron;

import org.jspecify.annotations.NullMarked;

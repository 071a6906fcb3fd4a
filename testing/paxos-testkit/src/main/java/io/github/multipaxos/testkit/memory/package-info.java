/**
 * Provides a log and a network in memory, for tests and for experiments in one process.
 *
 * <p>Both implement their interfaces completely, as the conformance suites check, and add what
 * tests need: a {@link io.github.multipaxos.testkit.memory.MemoryDisk} can lose power, stall and
 * fail; a {@link io.github.multipaxos.testkit.memory.MemoryNetwork} can be cut and can drop
 * messages. Each exists in two variants: <em>threaded</em> works on its own threads, like a real
 * log or network; <em>stepped</em> works only when the test calls it, on the calling thread.
 *
 * <p>Start with {@link io.github.multipaxos.testkit.memory.MemoryDisk}, which describes which
 * records survive a crash.
 *
 * <p>The rules that this package cites are in {@code docs/internals/protocol.md#durability} and
 * {@code docs/internals/identity.md}.
 */
@NullMarked
package io.github.multipaxos.testkit.memory;

import org.jspecify.annotations.NullMarked;

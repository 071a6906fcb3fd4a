/**
 * The way in: extend {@link io.github.multipaxos.replica.TableMachine}, start a {@link
 * io.github.multipaxos.replica.Replica} on each machine, and test with a {@link
 * io.github.multipaxos.replica.TestCluster}.
 *
 * <p>The packages below this one are internal. {@code docs/internals/architecture.md} says what
 * each of them owns.
 *
 * <p>The rules that this package cites are in {@code docs/internals/releases.md}.
 */
@NullMarked
package io.github.multipaxos.replica;

import org.jspecify.annotations.NullMarked;

/**
 * Serves the status page, health probes and metrics of a running node.
 *
 * <p>The data is read from {@link io.github.multipaxos.PaxosNode#details()} when a client asks for
 * it. Read {@link io.github.multipaxos.operations.OperationsServer} first.
 *
 * <p>The rules that this package cites are in {@code docs/internals/tables.md}.
 */
@NullMarked
package io.github.multipaxos.operations;

import org.jspecify.annotations.NullMarked;

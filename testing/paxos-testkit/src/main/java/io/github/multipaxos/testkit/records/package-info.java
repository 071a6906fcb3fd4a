/**
 * Stores the records of all logs in memory: those of in-memory clusters, of the simulator and of
 * scenarios. Not API.
 *
 * <p>The rules that this package cites are in {@code docs/internals/protocol.md}.
 */
@NullMarked
package io.github.multipaxos.testkit.records;

import org.jspecify.annotations.NullMarked;

/**
 * Bounds what one call of the application can do to a replica. {@code BoundedCalls} undoes a call
 * that throws, runs one that overflows its stack a second time, and tells errors of the process
 * from failures of the call.
 *
 * <p>The rules that this package cites are in {@code docs/internals/bounds.md}.
 */
@NullMarked
package io.github.multipaxos.replica.bounds;

import org.jspecify.annotations.NullMarked;

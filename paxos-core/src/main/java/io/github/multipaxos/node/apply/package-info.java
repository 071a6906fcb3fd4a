/**
 * Applies chosen decrees in order, and runs the reads that wait for them.
 *
 * <p>The rules that this package cites are in {@code docs/internals/protocol.md}, {@code
 * docs/internals/bounds.md} and {@code docs/internals/releases.md}.
 */
@NullMarked
package io.github.multipaxos.node.apply;

import org.jspecify.annotations.NullMarked;

/**
 * Applies decrees to the state machine and its guards, and restores both. Read {@code
 * ReplicatedState} first.
 *
 * <p>The rules that this package cites are in {@code docs/internals/bounds.md}, {@code
 * docs/internals/releases.md}, {@code docs/internals/protocol.md} and {@code
 * docs/internals/tables.md}.
 */
@NullMarked
package io.github.multipaxos.node.replicated;

import org.jspecify.annotations.NullMarked;

/**
 * The replicated state of the guards, which protect a state from faults that Paxos does not cover.
 * Read {@code Guards} first.
 *
 * <p>The rules that this package cites are in {@code docs/internals/bounds.md}, {@code
 * docs/internals/releases.md}, {@code docs/internals/identity.md} and {@code
 * docs/internals/protocol.md}.
 */
@NullMarked
package io.github.multipaxos.node.guard;

import org.jspecify.annotations.NullMarked;

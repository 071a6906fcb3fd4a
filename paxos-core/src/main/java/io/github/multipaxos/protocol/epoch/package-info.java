/**
 * The configuration that is in force, the right to vote in it, and what its members report:
 * versions, clocks and state hashes.
 *
 * <p>The rules that this package cites are in {@code docs/internals/protocol.md}, {@code
 * docs/internals/identity.md}, {@code docs/internals/tables.md} and {@code
 * docs/internals/releases.md}.
 */
@NullMarked
package io.github.multipaxos.protocol.epoch;

import org.jspecify.annotations.NullMarked;

/**
 * The hashes of commands, results and states by which replicas compare themselves (rule L10).
 *
 * <p>The rules that this package cites are in {@code docs/internals/protocol.md}, {@code
 * docs/internals/tables.md} and {@code docs/internals/releases.md}.
 */
@NullMarked
package io.github.multipaxos.node.state.hash;

import org.jspecify.annotations.NullMarked;

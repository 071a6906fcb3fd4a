/**
 * What the release of each member can read, as the members have announced it (rules C7 and C8).
 *
 * <p>The rules that this package cites are in {@code docs/internals/tables.md}, {@code
 * docs/internals/bounds.md} and {@code docs/internals/releases.md}.
 */
@NullMarked
package io.github.multipaxos.node.state.names;

import org.jspecify.annotations.NullMarked;

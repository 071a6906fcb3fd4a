/**
 * What the node knows of the wrappers that the library puts around the state machine of an
 * application. Internal: the exported wrappers mention none of these types.
 *
 * <p>The rules that this package cites are in {@code docs/internals/protocol.md}, {@code
 * docs/internals/tables.md}, {@code docs/internals/bounds.md} and {@code
 * docs/internals/releases.md}.
 */
@NullMarked
package io.github.multipaxos.wrapper;

import org.jspecify.annotations.NullMarked;

/**
 * The commands that the library adds to those of a {@code TableMachine}. Internal.
 *
 * <p>The rules that this package cites are in {@code docs/internals/tables.md} and {@code
 * docs/internals/releases.md}.
 */
@NullMarked
package io.github.multipaxos.client.envelope;

import org.jspecify.annotations.NullMarked;

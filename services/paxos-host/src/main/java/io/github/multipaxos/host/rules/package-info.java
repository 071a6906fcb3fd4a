/**
 * Decides what a host does about a group. Nothing here does I/O or reads a clock.
 *
 * <p>The rules that this package cites are in {@code docs/internals/protocol.md#membership}, {@code
 * docs/internals/identity.md} and {@code docs/internals/hosts.md}.
 */
@NullMarked
package io.github.multipaxos.host.rules;

import org.jspecify.annotations.NullMarked;

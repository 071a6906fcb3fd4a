/**
 * What every part of a node uses: its settings, time, the inbox, the scheduler that the host hands
 * in, and the stop on a failure.
 *
 * <p>The rules that this package cites are in {@code docs/internals/protocol.md}, {@code
 * docs/internals/identity.md}, {@code docs/internals/tables.md}, {@code docs/internals/bounds.md},
 * {@code docs/internals/hosts.md} and {@code docs/internals/releases.md}.
 */
@NullMarked
package io.github.multipaxos.node.base;

import org.jspecify.annotations.NullMarked;

/**
 * What goes into a step of the protocol and what comes out: events, effects, notices and the
 * settings.
 *
 * <p>The rules that this package cites are in {@code docs/internals/protocol.md}, {@code
 * docs/internals/identity.md}, {@code docs/internals/releases.md} and {@code
 * docs/internals/bounds.md}.
 */
@NullMarked
package io.github.multipaxos.protocol.step;

import org.jspecify.annotations.NullMarked;

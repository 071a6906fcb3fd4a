/**
 * A deterministic simulator, which runs whole clusters of real nodes in virtual time and draws
 * every fault from one seed.
 *
 * <p>No code in this package reads a clock, starts a thread or draws a number that the seed does
 * not determine.
 *
 * <p>The rules that this package cites are in {@code docs/internals/protocol.md} and {@code
 * docs/internals/identity.md}.
 */
@NullMarked
package io.github.multipaxos.testkit.simulation;

import org.jspecify.annotations.NullMarked;

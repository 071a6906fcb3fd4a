/**
 * The values used everywhere: nodes, ballots, slots, votes, decrees and commands.
 *
 * <p>All are immutable, and any validation happens on creation. No class in this package depends on
 * network messages, disks or threads. A slot is a {@code long} that counts from 1, so a range
 * "through slot 0" is empty.
 *
 * <p>Read {@link io.github.multipaxos.model.Ballot} first, then {@link
 * io.github.multipaxos.model.Decree}.
 *
 * <p>The rules that this package cites are in {@code docs/internals/protocol.md}, {@code
 * docs/internals/identity.md} and {@code docs/internals/releases.md}.
 */
@NullMarked
package io.github.multipaxos.model;

import org.jspecify.annotations.NullMarked;

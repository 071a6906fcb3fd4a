/**
 * The proposer with its four states, {@code Follower}, {@code PreVote}, {@code Preparation} and
 * {@code Leadership}, and what a leader does: replicating, confirming reads, changing the members
 * and handing over.
 *
 * <p>The rules that this package cites are in {@code docs/internals/protocol.md}, {@code
 * docs/internals/identity.md} and {@code docs/internals/releases.md}.
 */
@NullMarked
package io.github.multipaxos.protocol.proposer;

import org.jspecify.annotations.NullMarked;

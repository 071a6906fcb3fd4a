/**
 * The proposer with its four states, {@code Follower}, {@code PreVote}, {@code Preparation} and
 * {@code Leadership}, and what a leader does: replicating, confirming reads, changing the members
 * and handing over.
 */
@NullMarked
package io.github.multipaxos.protocol.proposer;

import org.jspecify.annotations.NullMarked;

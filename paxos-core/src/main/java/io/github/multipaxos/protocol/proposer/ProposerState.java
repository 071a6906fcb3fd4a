package io.github.multipaxos.protocol.proposer;

/**
 * The state of a proposer. The type is sealed, so a proposer is always in exactly one of these
 * states.
 */
sealed interface ProposerState permits Follower, PreVote, Preparation, Leadership {}

package io.github.multipaxos.protocol.proposer;

/** The state of a proposer that neither leads nor campaigns. */
public record Follower() implements ProposerState {
  static final Follower INSTANCE = new Follower();
}

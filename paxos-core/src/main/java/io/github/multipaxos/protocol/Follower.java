package io.github.multipaxos.protocol;

/** The state of a proposer that neither leads nor campaigns. */
record Follower() implements ProposerState {
  static final Follower INSTANCE = new Follower();
}

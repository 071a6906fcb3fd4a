package io.github.multipaxos.protocol.proposer;

/** The reason for a pre-vote, which decides who must grant it and how often it is repeated. */
public enum PreVoteCause {
  /** The election timeout has expired (rule E3). */
  TIMEOUT,

  /** The leader's process seems to have ended (rule E9). */
  LEADER_GONE,

  /** The leader is unusually silent (rule E12). This node still follows it. */
  LEADER_SILENT,

  /** This node has restarted or is new, and needs the grant of every voter (rule E10). */
  RESTART
}

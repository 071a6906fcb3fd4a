package io.github.multipaxos.protocol.step;

/**
 * The intervals and timeouts of a protocol core, in ticks (see {@link Event.Tick}).
 *
 * @param heartbeatTicks the interval between two heartbeats of a leader
 * @param electionTicks the election timeout: the minimum time that a follower waits without a
 *     leader before it campaigns; also how long a leader continues without hearing from a quorum
 * @param retransmitTicks the timeout after which an unanswered message is retransmitted
 * @param lease the duration of leases, or {@link LeaseTerms#OFF}
 * @param suspicionTicks the shortest silence of a leader that can be a hint that it has frozen; 0
 *     if silence is no hint (rule E12)
 */
public record ProtocolTiming(
    int heartbeatTicks,
    int electionTicks,
    int retransmitTicks,
    LeaseTerms lease,
    int suspicionTicks) {

  /** Creates a timing in which only the election timeout ends the wait for a silent leader. */
  public ProtocolTiming(
      int heartbeatTicks, int electionTicks, int retransmitTicks, LeaseTerms lease) {
    this(heartbeatTicks, electionTicks, retransmitTicks, lease, 0);
  }

  /**
   * Checks that every interval is at least one tick, and that the election timeout exceeds the
   * heartbeat interval.
   */
  public ProtocolTiming {
    ProtocolConfig.require(
        heartbeatTicks >= 1, "heartbeatTicks must be at least 1, was " + heartbeatTicks);
    ProtocolConfig.require(
        electionTicks > heartbeatTicks,
        "electionTicks must exceed heartbeatTicks, was " + electionTicks);
    ProtocolConfig.require(
        retransmitTicks >= 1, "retransmitTicks must be at least 1, was " + retransmitTicks);
  }

  /**
   * Returns how long a slow line takes for this many bytes: one that carries 512 KiB in an election
   * timeout. A message is not taken for lost before that time (rule P11).
   */
  public long slowLineTicks(long bytes) {
    return bytes * electionTicks / (512 << 10);
  }
}

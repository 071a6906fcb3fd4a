package io.github.multipaxos.message;

/**
 * Asks the leader for the read index: the slot up to which a node must have applied the log before
 * it serves a linearizable read (rule R1).
 *
 * @param boot the sender's boot count, so that it can ignore responses to requests from before a
 *     restart
 * @param requestId a sequence number that begins again each time the sender starts. One request
 *     serves all reads that were waiting when it was sent
 * @param mayLease whether a leader that holds a lease may respond without asking a quorum (rule
 *     R4). The sender keeps two {@code requestId} counters, one for each value of {@code mayLease}
 */
public record ReadIndexRequest(long boot, long requestId, boolean mayLease)
    implements Message.Client {
  /** Creates a request for which the leader must confirm its leadership with a quorum. */
  public ReadIndexRequest(long boot, long requestId) {
    this(boot, requestId, false);
  }
}

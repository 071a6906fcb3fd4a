package io.github.multipaxos.message;

/**
 * Response to a {@link ReadIndexRequest}: the reads that wait for the request may run once {@code
 * slot} is applied.
 *
 * @param boot the boot count of the request
 * @param requestId the number of the request
 * @param slot the leader's commit index when the request arrived, confirmed since then by a quorum
 *     or by a lease
 * @param mayLease whether the request allowed a lease to confirm it
 */
public record ReadIndexResponse(long boot, long requestId, long slot, boolean mayLease)
    implements Message.Client {
  /** Creates a response to a request that did not allow the use of a lease. */
  public ReadIndexResponse(long boot, long requestId, long slot) {
    this(boot, requestId, slot, false);
  }
}

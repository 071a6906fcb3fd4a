package io.github.multipaxos.message;

/**
 * Response to a {@link ReadIndexRequest}: the reads that wait for the request may run once {@code
 * slot} is applied.
 *
 * @param boot the requester's boot count, copied from the request
 * @param requestId the sequence number, copied from the request
 * @param slot the read index: the leader's commit index at or after the arrival of the request. A
 *     quorum or a lease has confirmed that the sender was still the leader after the request
 *     arrived
 * @param mayLease whether the request allowed the leader to rely on its lease
 */
public record ReadIndexResponse(long boot, long requestId, long slot, boolean mayLease)
    implements Message.Client {
  /** Creates a response to a request that did not allow the use of a lease. */
  public ReadIndexResponse(long boot, long requestId, long slot) {
    this(boot, requestId, slot, false);
  }
}

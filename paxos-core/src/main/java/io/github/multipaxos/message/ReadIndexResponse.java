package io.github.multipaxos.message;

/**
 * Response to a {@link ReadIndexRequest}: the reads of that request may run once {@code slot} is
 * applied.
 *
 * @param boot the boot count of the request
 * @param requestId the number of the request
 * @param slot the leader's chosen prefix when the request arrived, confirmed since then by a quorum
 *     or by a lease
 * @param mayLease whether the request allowed a lease to confirm it
 */
public record ReadIndexResponse(long boot, long requestId, long slot, boolean mayLease)
    implements Message.Client {
  /** Creates a response that a quorum has confirmed. */
  public ReadIndexResponse(long boot, long requestId, long slot) {
    this(boot, requestId, slot, false);
  }
}

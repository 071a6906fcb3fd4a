package io.github.multipaxos.node.peers;

/**
 * How a member's state machine gets on, as that member says in its echoes (rule C11).
 *
 * @param commands how many commands it has applied since its process started
 * @param behindNanos how long ago it knew of no chosen slot that it has not applied by now
 * @param hasCaughtUp whether it has been up to date since its process started
 * @param snapshotSlot the slot of its newest snapshot; 0 for none
 * @param possibleRate how many commands it would apply in a second if it never lacked work; 0 if it
 *     has had no work lately, or if its release does not say
 * @param release the id of the release that it runs (rule L21); 0 if it does not say
 */
public record Progress(
    long commands,
    long behindNanos,
    boolean hasCaughtUp,
    long snapshotSlot,
    double possibleRate,
    int release) {

  /**
   * The progress of one process at one time.
   *
   * @param nanos when it was reported, by the monotonic clock of that process
   */
  public record Report(long bootId, long nanos, Progress progress) {}
}

package io.github.multipaxos.protocol.slots;

import io.github.multipaxos.message.Message.Promise;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.protocol.step.ProtocolTiming;

/**
 * Keeps an acceptor from repeating a large page of a promise that may still be on a slow line (rule
 * P11). The candidate repeats its prepare without knowing how large the answer is, and the copies
 * would delay the next page.
 */
final class PagesInTransit {

  private final ProtocolTiming timing;
  private Ballot ballot = Ballot.NONE;
  private long firstSlot;
  private long arrivalTick;

  PagesInTransit(ProtocolTiming timing) {
    this.timing = timing;
  }

  /** Records a page and returns true, unless it repeats one that may not have arrived yet. */
  boolean add(Promise page, long tick) {
    if (page.ballot().equals(ballot) && page.firstSlot() == firstSlot && tick < arrivalTick) {
      return false;
    }
    long ticks = Math.min(timing.slowLineTicks(page.bytes()), 2L * timing.electionTicks());
    if (ticks > 0) {
      ballot = page.ballot();
      firstSlot = page.firstSlot();
      arrivalTick = tick + ticks;
    }
    return true;
  }
}
